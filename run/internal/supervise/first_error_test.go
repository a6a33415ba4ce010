package supervise

import (
	"slices"
	"testing"

	"fusebox.dev/run/internal/agent"
)

func TestFailureIsReportedWithTheTimeAtWhichItBegan(t *testing.T) {
	fails := []run{{lasts: 5 * s, code: 3}}
	exit := []agent.Failure{{Epoch: 1, ExitCode: 3, ErrorLines: "last lines", AgeMilliseconds: 50, BurntFuse: true}}
	for name, c := range map[string]struct {
		scene
		want []agent.Failure
	}{
		"an exit":       {scene{runs: fails, restarts: 1, code: 143}, exit},
		"the last exit": {scene{runs: fails, code: 3}, exit},
		"an exit that follows a traceback": {
			scene{runs: fails, restarts: 1, otherFailedFirst: true, tracebackAt: 3 * s, code: 143},
			[]agent.Failure{{Epoch: 1, ExitCode: 3, ErrorLines: "traceback", AgeMilliseconds: 2000}},
		},
		"a burn that follows a traceback": {
			scene{epochEnds: burnAt(5 * s), tracebackAt: 4 * s, code: 143},
			[]agent.Failure{{Epoch: 1, ErrorLines: "traceback", AgeMilliseconds: 1000}},
		},
		"a burn without a traceback": {scene{epochEnds: burnAt(5 * s), code: 143}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			if got := play(t, c.scene).reports; !slices.Equal(got, c.want) {
				t.Errorf("%+v", got)
			}
		})
	}
}

func TestSurvivorLogsTheFirstErrorWhenTheNextEpochBegins(t *testing.T) {
	play(t, scene{
		epochEnds: burnAt(s), code: 143,
		firstError: agent.FirstError{Epoch: 1, Pod: "b", ExitCode: 1, ErrorLines: "x\nValueError", GivenUp: true},
		logs: "epoch 1 ended because b failed first, with exit code 1; " +
			"its last error lines:\n  | x\n  | ValueError",
	})
}

func TestSupervisorLeavesAndExitsWith123WhenTheJobIsGivenUp(t *testing.T) {
	play(t, scene{
		epochEnds: burnAt(s), giveUpAfter: 3, firstError: agent.FirstError{Pod: "b", GivenUp: true},
		code: ExitGivenUp, story: "0 start 1; 1 SIGTERM; 1 leave; 1 close",
	})
}
