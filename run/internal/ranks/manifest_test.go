package ranks

import (
	"slices"
	"strings"
	"testing"
)

func TestWrappedCommandKeepsTheManifestsWorldOnlyWhereThatIsConsistent(t *testing.T) {
	for name, c := range map[string]struct {
		line, given, want string
		mayShrink         bool
	}{
		"beside a driver":      {"train", "RANK=0 MASTER_ADDR=w-b-0-0.w", "RANK=0 MASTER_ADDR=w-b-0-0.w", false},
		"rank as an option":    {"torchrun --node-rank=0", "MASTER_ADDR=w-b-0-0.w", "MASTER_ADDR=w-b-0-0.w", false},
		"master outside":       {"train", "RANK=2 WORLD_SIZE=3 MASTER_ADDR=m", "RANK=2 WORLD_SIZE=3", false},
		"master starts first":  {"torchrun --node-rank=2", "MASTER_ADDR=w-m-0-0.w", "MASTER_ADDR=w-m-0-0.w", false},
		"master of a copy":     {"torchrun --node-rank=1", "MASTER_ADDR=old-a-0-0.old", "MASTER_ADDR=a", false},
		"Service of rank 0":    {"torchrun --node-rank=1", "MASTER_ADDR=w-master", "MASTER_ADDR=a", false},
		"master lost":          {"train", "RANK=2 WORLD_SIZE=4 MASTER_ADDR=m", "RANK=1 WORLD_SIZE=2", true},
		"written by hand":      {"", "RANK=0 WORLD_SIZE=16 MASTER_ADDR=w-b-0-0.w", "RANK=1 WORLD_SIZE=2", false},
		"defaults of an image": {"train", "RANK=0 WORLD_SIZE=1 MASTER_ADDR=localhost", "RANK=1 WORLD_SIZE=2 MASTER_ADDR=a", false},
		"devices":              {"start.sh", "WORLD_SIZE=16", "RANK=1 WORLD_SIZE=16 PET_NNODES=2", false},
		"Python, then script":  {"python -V; bash start.sh", "WORLD_SIZE=16", "WORLD_SIZE=16", false},
		"script, then Python":  {"bash set-up.sh; python train.py", "WORLD_SIZE=16", "WORLD_SIZE=2", false},
		"one process in a pod": {"python train.py", "WORLD_SIZE=16", "WORLD_SIZE=2", false},
	} {
		world := World{
			Rank: 1, Hosts: []string{"a", "b"}, ByController: true, MayShrink: c.mayShrink,
			names: []string{"w-a-0-0-xyz", "w-b-0-0-xyz"}, spansJobs: true,
		}
		got := world.Environment(strings.Fields(c.given), Conventions{Torch: true, WrappedLine: c.line})
		for variable := range strings.FieldsSeq(c.want) {
			if !slices.Contains(got, variable) {
				t.Errorf("%s: %s is not among %q", name, variable, got)
			}
		}
	}
}
