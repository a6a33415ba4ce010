package live

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
)

// nodesApart answers requests for nodes from a second fake, so that they can fail alone.
type nodesApart struct {
	*fakeAPI
	nodeAPI *fakeAPI
}

func (n nodesApart) nodes() collection { return n.nodeAPI.nodes() }

// withNodes runs a test in virtual time, with one group and a thousand nodes, of which n0 has a record.
func withNodes(t *testing.T, test func(t *testing.T, nodeAPI *fakeAPI, feed *Feed)) {
	synctest.Test(t, func(t *testing.T) {
		fake := func(key string, objects ...runtime.Object) *fakeAPI {
			return &fakeAPI{objects: map[string][]runtime.Object{key: objects}, watches: map[string]*watch.RaceFreeFakeWatcher{}}
		}
		nodes := []runtime.Object{nodeObject("n0", map[string]string{"fusebox.dev/record": "[]"})}
		for i := 1; i < 1000; i++ {
			nodes = append(nodes, nodeObject(fmt.Sprint("n", i), nil))
		}
		api := nodesApart{fake("", groupObject("a")), fake("nodes", nodes...)}
		feed := newFeed(api, "test", cluster.Scope{All: true})
		go feed.Run(t.Context())
		synctest.Wait()
		test(t, api.nodeAPI, feed)
	})
}

func nodeObject(name string, annotations map[string]string) *corev1.Node {
	return &corev1.Node{Name: name, Annotations: annotations}
}

func TestOverviewGetsOnlyNodesWithARecordAndThenOnlyTheirChanges(t *testing.T) {
	withNodes(t, func(t *testing.T, api *fakeAPI, feed *Feed) {
		reader := feed.Open("")
		expect(t, "nodes", len(reader.Next().Nodes), 1)
		expect(t, "nodes for the page of a group", len(feed.Open("ml/a").Next().Nodes), 0)

		api.watches["nodes"].Modify(nodeObject("n1", nil))
		api.advance(time.Minute)
		expect(t, "news after a change of another node", reader.Next().HasNews(), false)
		expect(t, "lists in a minute", api.lists, 0)

		api.watches["nodes"].Modify(nodeObject("n0", nil))
		api.advance(0)
		message := reader.Next()
		node, named := message.Nodes["n0"]
		expect(t, "n0 is gone", message.HasNews() && named && node == nil, true)
	})
}

func TestRefusedListOfNodesGivesNoNoticeAndIsRarelyRepeated(t *testing.T) {
	withNodes(t, func(t *testing.T, api *fakeAPI, feed *Feed) {
		api.listError = apierrors.NewForbidden(corev1.Resource("nodes"), "", errors.New("no role"))
		api.watchError = api.listError
		api.advance(10 * time.Minute)
		message := feed.Open("").Next()
		expect(t, "groups, nodes and notices", [3]int{len(message.Groups), len(message.Nodes), len(message.Notices)}, [3]int{1, 0, 0})
		expect(t, "at most one list a minute", api.lists <= 10, true)
	})
}

func TestFailedListOfNodesIsReportedAndKeepsTheLastRecords(t *testing.T) {
	withNodes(t, func(t *testing.T, api *fakeAPI, feed *Feed) {
		api.silent = true
		api.advance(time.Minute)
		now, _ := feed.state("")
		expect(t, "the notice", now.notice.Code, facts.NodesUnreadable)
		expect(t, "nodes", len(now.nodes), 1)
	})
}
