package ranks

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
)

func TestControllersOrderComesBeforeTheNames(t *testing.T) {
	var jobSet agent.Group
	if err := json.Unmarshal([]byte(`{"members": [
		{"name": "client-10", "address": "c10:1", "rankOrder": 1000001, "self": true},
		{"name": "client-9", "address": "c9:1", "rankOrder": 1000001},
		{"name": "server-0", "address": "s:1", "rankOrder": 1}]}`), &jobSet); err != nil {
		t.Fatal(err)
	}
	world, err := WorldOf(jobSet)
	if err != nil || !world.ByController || world.Rank != 2 || !slices.Equal(world.Hosts, []string{"s", "c9", "c10"}) {
		t.Errorf("%+v, %v", world, err)
	}
}

func TestControllersPortAndSizeAreKeptOnlyWithItsRanks(t *testing.T) {
	for _, c := range []struct {
		byController, portChosen bool
		given, want              string
	}{
		{true, false, "", "MASTER_PORT=29500 PET_MASTER_PORT=29500 WORLD_SIZE=2"},
		{true, false, "MASTER_PORT=23456", "MASTER_PORT=23456 PET_MASTER_PORT=23456"},
		{true, false, "PET_MASTER_PORT=29400", "MASTER_PORT=29400 PET_MASTER_PORT=29400"},
		{true, false, "MASTER_PORT=1 PET_MASTER_PORT=2", "MASTER_PORT=1 PET_MASTER_PORT=2"},
		{true, false, "MASTER_PORT=tcp://10.0.0.1:80", "MASTER_PORT=29500"},
		{true, false, "MASTER_PORT=0 PET_MASTER_PORT=65536", "MASTER_PORT=29500 PET_MASTER_PORT=29500"},
		{true, false, "PET_NNODES=2 WORLD_SIZE=16 PET_NPROC_PER_NODE=8", "WORLD_SIZE=16 PET_NPROC_PER_NODE=8"},
		{true, false, "PET_NNODES=3 WORLD_SIZE=24", "PET_NNODES=2 WORLD_SIZE=2"},
		{true, true, "MASTER_PORT=23456", "MASTER_PORT=29500"},
		{false, false, "MASTER_PORT=23456 PET_NNODES=2 WORLD_SIZE=16", "MASTER_PORT=29500 WORLD_SIZE=2"},
	} {
		world := World{Hosts: []string{"a", "b"}, ByController: c.byController}
		conventions := Conventions{Torch: true, MasterPort: 29500, MasterPortChosen: c.portChosen}
		got := world.Environment(strings.Fields(c.given), conventions)
		for variable := range strings.FieldsSeq(c.want) {
			if !slices.Contains(got, variable) {
				t.Errorf("%+v: got %q", c, got)
			}
		}
	}
}
