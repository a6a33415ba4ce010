package live

import (
	"cmp"
	"hash/crc32"
	"slices"

	"fusebox.dev/plugin/internal/facts"
)

// maxAgents bounds the agents that are polled, over all open pages.
const maxAgents = 64

// share divides maxAgents evenly among groups with these numbers of agents. A small group leaves its rest to the others.
func share(agents []int) []int {
	shares, left := make([]int, len(agents)), maxAgents
	for round := range maxAgents {
		for group, wanted := range agents {
			if round < wanted && left > 0 {
				shares[group]++
				left--
			}
		}
	}
	return shares
}

// choose returns the agents whose views tell the most, up to the limit.
//
// Blamed members come first, because only their own view has their role. They get at most a quarter, since many do
// not answer. Their witnesses fill up to three quarters. The rest is spread over the nodes.
func choose(group *facts.Group, agents []facts.Pod, limit int) []facts.Pod {
	rest, chosen := spread(agents), []facts.Pod{}
	take := func(namesOrUIDs []string, upTo int) {
		for _, id := range namesOrUIDs {
			at := slices.IndexFunc(rest, func(pod facts.Pod) bool { return pod.Name == id || pod.UID == id })
			if at >= 0 && len(chosen) < upTo {
				chosen = append(chosen, rest[at])
				rest = slices.Delete(rest, at, at+1)
			}
		}
	}
	take(group.Blamed, limit/4)
	take(group.Witnesses, limit*3/4)
	return append(chosen, rest[:min(len(rest), limit-len(chosen))]...)
}

// spread puts one pod of every node before the second of any. Nodes are ordered by a hash, because neighbours by name
// often share a rack. The order of two nodes does not depend on the others, so the choice is stable while pods change.
func spread(pods []facts.Pod) []facts.Pod {
	place, onNode := map[string]uint64{}, map[string]uint64{}
	for _, pod := range pods {
		place[pod.Name] = onNode[pod.Node]<<32 | uint64(crc32.ChecksumIEEE([]byte(pod.Node)))
		onNode[pod.Node]++
	}
	return slices.SortedStableFunc(slices.Values(pods), func(a, b facts.Pod) int {
		return cmp.Compare(place[a.Name], place[b.Name])
	})
}
