package ranks

import (
	"strings"
	"testing"
)

func TestReplacementsNameOnlyGivenValuesThatChange(t *testing.T) {
	world := World{Rank: 2, Hosts: []string{"10.0.0.1", "10.0.0.2", "10.0.0.3"}}
	torch, lightning := Conventions{Torch: true, MasterPort: 29500}, Conventions{Lightning: true, MasterPort: 29500}
	for _, c := range []struct {
		given       string
		conventions Conventions
		want        string
	}{
		{"RANK=", torch, ""},
		{"RANK=2 PET_NNODES=3 MASTER_PORT=29500 MASTER_ADDR=master-0", torch, ""},
		{"RANK=0 MASTER_PORT=1", Conventions{}, ""},
		{"RANK=0 PET_NODE_RANK=0", torch, "RANK=0 by RANK=2, PET_NODE_RANK=0 by PET_NODE_RANK=2"},
		{"PET_NNODES=2:4 PET_MASTER_PORT=1", torch,
			"PET_NNODES=2:4 by PET_NNODES=3; PET_MASTER_PORT=1 by PET_MASTER_PORT=29500"},
		{"RANK=2 PET_NODE_RANK=0", lightning, ""},
		{"RANK=0", lightning, "RANK=0 by NODE_RANK=2"},
		{"OMPI_COMM_WORLD_RANK=1", Conventions{OpenMPI: true}, "OMPI_COMM_WORLD_RANK=1 by OMPI_COMM_WORLD_RANK=2"},
	} {
		var changes []string
		for _, line := range world.Replacements(strings.Fields(c.given), c.conventions) {
			change, _, _ := strings.Cut(strings.TrimPrefix(line, "replacing "), ": ")
			changes = append(changes, change)
		}
		if got := strings.Join(changes, "; "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.given, got, c.want)
		}
	}
}
