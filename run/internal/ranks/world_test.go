package ranks

import (
	"slices"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
)

func group(self string, names ...string) agent.Group {
	group := agent.Group{Name: "team/trainer", Epoch: 7}
	for i, name := range names {
		host := string(rune('a'+i)) + ".example"
		group.Members = append(group.Members, agent.Member{ID: host, Name: name, Address: host + ":7946",
			Self: name == self})
	}
	return group
}

func TestRanksFollowTheNumericOrderOfPodNames(t *testing.T) {
	for name, order := range map[string][]string{
		"of a StatefulSet":            {"t-0", "t-1", "t-2", "t-10"},
		"of an Indexed Job":           {"t-0-zzzzz", "t-1-aaaaa", "t-2-mmmmm", "t-10-bbbbb"},
		"of a LeaderWorkerSet":        {"t-0", "t-0-1", "t-0-2", "t-0-11"},
		"with leading zeros":          {"t-08", "t-9", "t-010"},
		"with numbers beyond 64 bits": {"t-2", "t-99999999999999999999999", "t-100000000000000000000000"},
	} {
		t.Run(name, func(t *testing.T) {
			mixed := slices.Clone(order)
			slices.Reverse(mixed)
			for rank, self := range order {
				world, err := WorldOf(group(self, mixed...))
				if err != nil || world.Rank != rank || world.Hosts[0] != string(rune('a'+len(order)-1))+".example" {
					t.Errorf("%s: %+v, %v", self, world, err)
				}
			}
		})
	}
}

func TestRanksFollowMemberIDsWhenMembersHaveNoNames(t *testing.T) {
	nameless := group("", "", "")
	nameless.Members[0].Self, nameless.Members[1].Self = true, false
	slices.Reverse(nameless.Members)

	world, err := WorldOf(nameless)

	if err != nil || world.Rank != 0 || !slices.Equal(world.Hosts, []string{"a.example", "b.example"}) {
		t.Fatalf("%+v, %v", world, err)
	}
}

func TestRankingFailsWhenThisPodIsMissingOrAnAddressHasNoPort(t *testing.T) {
	if _, err := WorldOf(group("", "t-0", "t-1")); err == nil {
		t.Error("a group without this pod was accepted")
	}
	broken := group("t-0", "t-0")
	broken.Members[0].Address = "nowhere"
	if _, err := WorldOf(broken); err == nil {
		t.Error("an address without a port was accepted")
	}
}

func TestEnvironmentSetsRankVariablesAndReplacesInheritedOnesOfTheSameName(t *testing.T) {
	world := World{Group: "team/trainer", Epoch: 7, Rank: 1, Hosts: []string{"10.0.0.1", "fd00::2", "10.0.0.3"}}
	given := []string{"PATH=/bin", "RANK=9", "FUSEBOX_RANK=9", "RANKING=1"}

	own := []string{
		"FUSEBOX_GROUP=team/trainer", "FUSEBOX_EPOCH=7", "FUSEBOX_RANK=1", "FUSEBOX_WORLD_SIZE=3",
		"FUSEBOX_MEMBERS=10.0.0.1,fd00::2,10.0.0.3", "FUSEBOX_LEADER_ADDRESS=10.0.0.1",
	}
	all := world.Environment(given, Conventions{})
	if !slices.Equal(all, append([]string{"PATH=/bin", "RANK=9", "RANKING=1"}, own...)) {
		t.Errorf("%q", all)
	}
	both := world.Environment(given, Conventions{Torch: true, MasterPort: 1234, OpenMPI: true})
	for _, want := range []string{
		"RANK=1", "WORLD_SIZE=3", "MASTER_ADDR=10.0.0.1", "MASTER_PORT=1234", "NODE_RANK=1", "GROUP_RANK=1",
		"PET_NODE_RANK=1", "PET_NNODES=3",
		"OMPI_COMM_WORLD_RANK=1", "OMPI_COMM_WORLD_SIZE=3", "RANKING=1",
	} {
		if !slices.Contains(both, want) {
			t.Errorf("no %s in %q", want, both)
		}
	}
	if slices.Contains(both, "RANK=9") {
		t.Error("two ranks")
	}
}

func TestEnvironmentForLightningHasThePodsRankAndNoRankOfAProcess(t *testing.T) {
	world := World{Group: "team/trainer", Epoch: 7, Rank: 1, Hosts: []string{"10.0.0.1", "10.0.0.2"}}
	given := []string{"LOCAL_RANK=0", "RANK=9", "NODE_RANK=9", "RANKING=1"}

	all := world.Environment(given, Conventions{Lightning: true, MasterPort: 1234})

	others := slices.DeleteFunc(all, func(variable string) bool { return strings.HasPrefix(variable, "FUSEBOX_") })
	if !slices.Equal(others, []string{"RANKING=1", "NODE_RANK=1", "MASTER_ADDR=10.0.0.1", "MASTER_PORT=1234"}) {
		t.Errorf("%q", others)
	}
}
