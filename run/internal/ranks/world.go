// Package ranks orders the members of a group, the same way at every member, and turns that order into environment
// variables.
package ranks

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"

	"fusebox.dev/run/internal/agent"
)

// World is the members of one epoch, ordered by rank.
type World struct {
	Group string
	Epoch int64
	// Rank is this member's index in Hosts.
	Rank int
	// Hosts are the members' addresses, without a port, by rank.
	Hosts []string
	// AgentPorts are the distinct ports of the members' agents.
	AgentPorts []int
	// ByController is whether the ranks are those of the job's controller.
	ByController bool
	// MayShrink is whether the epoch may have fewer pods than the workload.
	MayShrink bool
	// FailWithRank is whether the group's profile sets --fail-with-rank.
	FailWithRank bool
	// names are those of the members' pods, by rank.
	names []string
	// spansJobs is whether the members belong to several Jobs of a JobSet.
	spansJobs bool
}

// Alone returns the world of a command that runs without a group.
func Alone() World {
	return World{Hosts: []string{"127.0.0.1"}}
}

// WorldOf orders the members by name, and compares numbers in names by value. So a pod of a StatefulSet or an Indexed
// Job has its index as rank, and a replacement gets the rank of the pod that it replaces. Members without names are
// ordered by id. The controller's order, if the group has one, comes before all that.
func WorldOf(group agent.Group) (World, error) {
	members := slices.Clone(group.Members)
	slices.SortFunc(members, func(a, b agent.Member) int {
		return cmp.Or(cmp.Compare(a.RankOrder, b.RankOrder), compareNatural(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	world := World{Group: group.Name, Epoch: group.Epoch, Rank: -1}
	for rank, member := range members {
		host, port, err := net.SplitHostPort(member.Address)
		if err != nil {
			return World{}, fmt.Errorf("member %s of group %s has no address: %q", member.ID, group.Name,
				member.Address)
		}
		world.Hosts = append(world.Hosts, host)
		if number, _ := strconv.Atoi(port); !slices.Contains(world.AgentPorts, number) {
			world.AgentPorts = append(world.AgentPorts, number)
		}
		if member.RankOrder > 0 {
			world.names = append(world.names, member.Name)
			world.spansJobs = member.RankOrder/ordersPerJob != members[0].RankOrder/ordersPerJob
		}
		if member.Self {
			world.Rank, world.ByController = rank, member.RankOrder > 0
		}
	}
	if world.Rank < 0 {
		return World{}, fmt.Errorf("this pod is not among the %d members of group %s", len(members), group.Name)
	}
	return world, nil
}

// compareNatural compares runs of digits by their value: "job-2-x" comes before "job-10-a".
func compareNatural(a, b string) int {
	for a != "" && b != "" {
		digitsA, digitsB := leadingDigits(a), leadingDigits(b)
		if digitsA == 0 || digitsB == 0 {
			if a[0] != b[0] {
				return cmp.Compare(a[0], b[0])
			}
			a, b = a[1:], b[1:]
			continue
		}
		numberA, numberB := trimZeros(a[:digitsA]), trimZeros(b[:digitsB])
		if order := cmp.Or(cmp.Compare(len(numberA), len(numberB)), cmp.Compare(numberA, numberB)); order != 0 {
			return order
		}
		a, b = a[digitsA:], b[digitsB:]
	}
	return cmp.Compare(len(a), len(b))
}

func leadingDigits(text string) int {
	n := 0
	for n < len(text) && text[n] >= '0' && text[n] <= '9' {
		n++
	}
	return n
}

func trimZeros(number string) string {
	for len(number) > 1 && number[0] == '0' {
		number = number[1:]
	}
	return number
}
