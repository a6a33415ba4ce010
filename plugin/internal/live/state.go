package live

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/noderecord"
	"fusebox.dev/plugin/internal/summary"
)

// state is all that one page shows at one time.
type state struct {
	source facts.Source
	groups map[string]*facts.Group
	nodes  map[string]*noderecord.Node
	pods   []facts.Pod
	views  []json.RawMessage
	texts  []summary.Text
	// notice has only the first obstacle: without groups there are no pods, and without pods no views.
	notice facts.Notice
}

// state is for a page that has this group open. It is not known before the first list has succeeded or failed.
func (f *Feed) state(key string) (now state, known bool) {
	var groupsErr, podsErr, nodesErr error
	now.groups, groupsErr = f.groups.snapshot()
	now.source = facts.Source{Kind: "cluster", Context: f.kubeContext, Namespace: *f.namespace.Load(), Report: true}
	if key == "" && f.nodes != nil {
		now.nodes, nodesErr = f.nodes.Snapshot()
	}
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if members := f.members[key]; members != nil {
		now.pods, podsErr = members.pods()
		now.views, now.notice.Code = members.views(now.pods)
		if group := now.groups[key]; group != nil {
			now.texts = members.texts(group)
		}
	}
	switch {
	case apierrors.IsNotFound(groupsErr):
		now.notice = facts.Notice{Code: facts.NoCRD}
	case groupsErr != nil:
		now.notice = noticeOf(groupsErr, facts.GroupsForbidden)
	case f.operator.IsMissing():
		now.notice = facts.Notice{Code: facts.NoOperator}
	case podsErr != nil:
		now.notice = noticeOf(podsErr, facts.PodsForbidden)
	case nodesErr != nil:
		now.notice = facts.Notice{Code: facts.NodesUnreadable, Detail: fmt.Sprintf("%.500s", nodesErr)}
	}
	return now, now.groups != nil || groupsErr != nil
}

// Report saves what a page shows of a group. It makes no request, so it also works while the cluster is unreachable.
func (f *Feed) Report(key, incident string) (facts.Report, error) {
	now, _ := f.state(key)
	if now.groups[key] == nil {
		return facts.Report{}, fmt.Errorf("there is no FailureGroup %s; it may have been deleted", key)
	}
	var notices []facts.Notice
	switch now.notice.Code {
	case facts.PodsForbidden, facts.ClusterUnreachable, facts.Unauthorized, facts.NoOperator:
		// The detail would name the sender's account or API server.
		notices = []facts.Notice{{Code: now.notice.Code}}
	}
	return facts.NewReport(f.kubeContext, now.groups[key], incident, now.pods, notices)
}

func noticeOf(err error, forbidden facts.Code) facts.Notice {
	if request, ok := errors.AsType[*url.Error](err); ok {
		err = request.Err
	}
	notice := facts.Notice{Code: facts.ClusterUnreachable, Detail: fmt.Sprintf("%.500s", err)}
	switch {
	case apierrors.IsForbidden(err):
		notice.Code = forbidden
	// client-go has no error type for a login program that fails.
	case apierrors.IsUnauthorized(err), strings.HasPrefix(err.Error(), "getting credentials"):
		notice.Code = facts.Unauthorized
	}
	return notice
}
