package supervise

import (
	"slices"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func TestAFailureIsReportedWithTheTimeAtWhichItBegan(t *testing.T) {
	fails, burns := []lifetime{{5 * time.Second, 3}}, []time.Duration{5 * time.Second}
	for name, story := range map[string]struct {
		world    world
		restarts int
		expected []agent.Failure
	}{
		"an exit":            {world{lives: fails}, 1, []agent.Failure{{Epoch: 1, ExitCode: 3, ErrorLines: "last lines", AgeMilliseconds: 50, BurntFuse: true}}},
		"the last exit":      {world{lives: fails}, 0, []agent.Failure{{Epoch: 1, ExitCode: 3, ErrorLines: "last lines", AgeMilliseconds: 50, BurntFuse: true}}},
		"a late exit":        {world{lives: fails, second: true, traceback: 3 * time.Second}, 1, []agent.Failure{{Epoch: 1, ExitCode: 3, ErrorLines: "traceback", AgeMilliseconds: 2000}}},
		"a burn before it":   {world{burns: burns, traceback: 4 * time.Second}, 1, []agent.Failure{{Epoch: 1, ErrorLines: "traceback", AgeMilliseconds: 1000}}},
		"a burn without any": {world{burns: burns}, 1, nil},
	} {
		if story.world.play(t, story.restarts); !slices.Equal(story.world.reports, story.expected) {
			t.Errorf("%s: %+v", name, story.world.reports)
		}
	}
}

func TestASurvivorLogsTheFirstError(t *testing.T) {
	w := world{burns: []time.Duration{time.Second}, first: agent.FirstError{Epoch: 1, Pod: "b", ExitCode: 1, ErrorLines: "x\nValueError", GivenUp: true}}
	code := w.play(t, 1)
	if code != 143 || !slices.Contains(w.log, "epoch 1 ended because b failed first, with exit code 1; its last error lines:\n  | x\n  | ValueError") {
		t.Errorf("%d, %q", code, w.log)
	}
}

func TestAJobThatIsGivenUpLeavesAndEnds(t *testing.T) {
	w := world{burns: []time.Duration{time.Second}, giveUpAfter: 3, first: agent.FirstError{Pod: "b", GivenUp: true}}
	w.check(t, 5, ExitGivenUp, "0 start 1; 1 restarting; 1 end; 1 restarted; 1 leave; 1 release")
}
