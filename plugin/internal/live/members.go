package live

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
)

// members follows the pods, agents and texts of a group that is open in some page. The Feed's mutex guards it.
type members struct {
	selector    string
	mirror      *mirror[*corev1.Pod, facts.Pod]
	stopPods    context.CancelFunc
	pollers     map[agentID]*poller
	textReaders map[summary.Text]*textReader
	// sampled is true if the group has more agents than its share.
	sampled bool
}

type agentID struct{ name, uid string }

func idOf(pod facts.Pod) agentID { return agentID{pod.Name, pod.UID} }

func followMembers(ctx context.Context, cluster api, group *facts.Group) *members {
	ctx, stop := context.WithCancel(ctx)
	pods := &mirror[*corev1.Pod, facts.Pod]{
		source: cluster.pods(group.Namespace, group.Selector), trim: facts.NewPod, disconnect: cluster.disconnect,
	}
	go pods.run(ctx)
	return &members{
		selector: group.Selector, mirror: pods, stopPods: stop, pollers: map[agentID]*poller{},
		textReaders: map[summary.Text]*textReader{},
	}
}

func (m *members) stop() {
	m.stopPods()
	m.keepPollers(nil)
	m.keepTextReaders(nil)
}

// pods are sorted by name, and nil while they are unknown.
func (m *members) pods() ([]facts.Pod, error) {
	byName, err := m.mirror.snapshot()
	if byName == nil {
		return nil, err
	}
	pods := slices.AppendSeq([]facts.Pod{}, maps.Values(byName))
	slices.SortFunc(pods, func(a, b facts.Pod) int { return strings.Compare(a.Name, b.Name) })
	return pods, err
}

// agents are the pods that can be polled. An account without the right asks only one, to learn when it gets it.
func (m *members) agents() []facts.Pod {
	pods, _ := m.pods()
	pods = slices.DeleteFunc(pods, func(pod facts.Pod) bool { return pod.HealthPort == 0 })
	for _, pod := range pods {
		if latest := m.latest(pod); latest != nil && latest.problem == facts.ViewsForbidden {
			return []facts.Pod{pod}
		}
	}
	return pods
}

func (m *members) latest(pod facts.Pod) *answer {
	if poller := m.pollers[idOf(pod)]; poller != nil {
		return poller.latest.Load()
	}
	return nil
}

// keepPollers stops the pollers of all other pods.
func (m *members) keepPollers(pods []facts.Pod) {
	for id, poller := range m.pollers {
		if !slices.ContainsFunc(pods, func(pod facts.Pod) bool { return idOf(pod) == id }) {
			poller.stop()
			delete(m.pollers, id)
		}
	}
}

// views returns the latest view of each of these pods that has one, and why views are missing.
func (m *members) views(pods []facts.Pod) ([]json.RawMessage, facts.Code) {
	views, problems := []json.RawMessage{}, map[facts.Code]int{}
	for _, pod := range pods {
		if latest := m.latest(pod); latest != nil && latest.view != nil {
			views = append(views, latest.view)
		} else if latest != nil {
			problems[latest.problem]++
		}
	}
	switch {
	case problems[facts.ViewsForbidden] > 0:
		return views, facts.ViewsForbidden
	case len(m.pollers) > 0 && problems[facts.ViewsUnreachable] == len(m.pollers):
		return views, facts.ViewsUnreachable
	case m.sampled:
		return views, facts.ViewsSampled
	}
	return views, ""
}
