package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/rendezvous"
)

func TestServersExitWith0IsAFailureUnlessItsPodAskedForIt(t *testing.T) {
	exits, noHook := []run{{lasts: 10 * s}}, func() bool { return false }
	playAll(t, map[string]scene{
		"unasked":           {runs: exits, hookRuns: noHook, restarts: 1, story: "0 start 1; 11 start 2", code: 143, logs: "exit code 0: restart 1"},
		"a hook still runs": {runs: exits, hookRuns: func() bool { return true }, story: "0 start 1; 11 leave; 11 close"},
		"SIGTERM follows": {
			runs: exits, hookRuns: noHook, restarts: 1, signals: []signalAt{{10*s + 200*ms, syscall.SIGTERM}},
			story: "0 start 1; 10.2 forward terminated; 11.2 close",
		},
		"the pod terminates": {
			runs: exits, hookRuns: noHook, story: "0 start 1; 11 leave; 11 close",
			agent: func(at time.Duration) (agent.Answer, bool) {
				answer := allIsWell
				answer.Terminating = at > 10*s
				return answer, true
			},
		},
	})
}

func TestSecondSignalInARowIsFollowedByAPause(t *testing.T) {
	signal := agent.EpochEnd{Reason: "Signal", Requested: true}
	playAll(t, map[string]scene{
		"soon": {epochEnds: []epochEndAt{{s, signal}, {2 * s, signal}}, code: 143, logs: "2 restarts in a row: pausing"},
		"after a steady run": {
			epochEnds: []epochEndAt{{s, signal}, {700 * s, signal}}, code: 143,
			story: "0 start 1; 1 SIGTERM; 1 start 2; 700 SIGTERM; 700 start 3",
		},
	})
}

func TestVictimHandsOverWithTheAdvisedCodeAndNotWithItsOwn(t *testing.T) {
	play(t, scene{runs: []run{{lasts: s, code: 42}}, otherFailedFirst: true, meetError: rendezvous.HandOverError{Code: 125}, code: 125})
}

func TestCommandThatIsDoneDoesNotRunAgainWhenItsGroupStepsAside(t *testing.T) {
	aside := rendezvous.AsideError{}
	playAll(t, map[string]scene{
		"done": {
			runs: []run{{lasts: s}}, waitForAll: true, othersDoneAt: forever, epochEnds: burnAt(5 * s), meetError: aside,
			logs: "the command is done, so it does not start again",
		},
		"interrupted": {
			waitForAll: true, epochEnds: burnAt(5 * s), meetError: aside, code: ExitOwn, logs: "runs as without the labels",
		},
	})
}

func TestEvictedRankOfALabelledJobReportsNoSuccess(t *testing.T) {
	saves, evicted := []run{{saves: s, exitsWith0AfterSave: true}}, []signalAt{{10 * s, syscall.SIGTERM}}
	playAll(t, map[string]scene{
		"labelled":     {runs: saves, signals: evicted, labelledJob: true, code: 143},
		"hand-written": {runs: saves, signals: evicted, code: 0},
	})
}
