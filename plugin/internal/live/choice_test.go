package live

import (
	"fmt"
	"slices"
	"testing"

	"fusebox.dev/plugin/internal/facts"
)

// thousandPods has eight on each node.
func thousandPods() []facts.Pod {
	pods := make([]facts.Pod, 1000)
	for i := range pods {
		pods[i] = facts.Pod{Name: fmt.Sprint("pod-", i), UID: fmt.Sprint("uid-", i), Node: fmt.Sprint("node-", i/8)}
	}
	return pods
}

func TestCalmGroupIsPolledOnAsManyNodesAsPossible(t *testing.T) {
	nodes := map[string]bool{}
	for _, pod := range choose(&facts.Group{}, thousandPods(), 64) {
		nodes[pod.Node] = true
	}
	expect(t, "nodes", len(nodes), 64)
}

func TestManyBlamedMembersLeaveRoomForTheirWitnesses(t *testing.T) {
	pods, group := thousandPods(), &facts.Group{Witnesses: []string{"uid-999", "cannot", "pod-998", "pod-999"}}
	for _, pod := range pods[100:200] {
		group.Blamed = append(group.Blamed, pod.Name)
	}
	chosen := choose(group, pods, 64)
	expect(t, "agents", len(chosen), 64)
	expect(t, "the blamed come first", slices.Equal(chosen[:16], pods[100:116]), true)
	expect(t, "the witnesses follow", [2]facts.Pod(chosen[16:]), [2]facts.Pod{pods[999], pods[998]})
}

func TestLostNodeChangesOneChosenAgent(t *testing.T) {
	before := choose(&facts.Group{}, thousandPods(), 64)
	rest := slices.DeleteFunc(thousandPods(), func(pod facts.Pod) bool { return pod.Node == before[0].Node })
	expect(t, "the others stay", slices.Equal(choose(&facts.Group{}, rest, 64)[:63], before[1:]), true)
}
