package supervise

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func TestFailureIsReportedWithTheTimeAtWhichItBegan(t *testing.T) {
	fails := []run{{lasts: 5 * s, code: 3}}
	exit := []agent.Failure{{
		Epoch: 1, ExitCode: 3, ErrorLines: "last lines", DecisiveLine: "last lines", AgeMilliseconds: 50, BurntFuse: true,
		Symptom: agent.Exited,
	}}
	for name, c := range map[string]struct {
		scene
		want []agent.Failure
	}{
		"an exit":       {scene{runs: fails, restarts: 1, code: 143}, exit},
		"the last exit": {scene{runs: fails, code: 3}, exit},
		"an exit that follows a traceback": {
			scene{runs: fails, restarts: 1, otherFailedFirst: true, tracebackAt: 3 * s, code: 143},
			[]agent.Failure{{
				Epoch: 1, ExitCode: 3, ErrorLines: "traceback", DecisiveLine: "traceback", AgeMilliseconds: 2000,
				Symptom: agent.Exited,
			}},
		},
		"a burn that follows a traceback": {
			scene{epochEnds: burnAt(5 * s), tracebackAt: 4 * s, code: 143},
			[]agent.Failure{{
				Epoch: 1, ErrorLines: "traceback", DecisiveLine: "traceback", AgeMilliseconds: 1000, Symptom: agent.Printed,
			}},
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

func TestSlowReportOfAVictimDelaysItsNextStartButNotItsSIGTERM(t *testing.T) {
	p := play(t, scene{
		epochEnds: burnAt(s), tracebackAt: ms, traceback: peerClosed, agentAwayUntil: 1500 * ms, code: 143,
		story: "0 start 1; 1 SIGTERM; 1.5 start 2",
	})

	if len(p.reports) != 1 || p.reports[0].Symptom != agent.LostPeer {
		t.Errorf("%+v", p.reports)
	}
}

func TestSurvivorLogsTheFirstErrorWhenTheNextEpochBegins(t *testing.T) {
	play(t, scene{
		epochEnds: burnAt(s), code: 143,
		firstError: agent.FirstError{Epoch: 1, Pod: "b", ExitCode: 1, ErrorLines: "x\nValueError", GivenUp: true},
		logs: "epoch 1 ended because b failed first, with exit code 1; " +
			"its error:\n  | x\n  | ValueError",
	})
}

func TestSupervisorLeavesAndExitsWith123WhenTheJobIsGivenUp(t *testing.T) {
	play(t, scene{
		epochEnds: burnAt(s), giveUpAfter: 3, firstError: agent.FirstError{Pod: "b", GivenUp: true},
		code: ExitGivenUp, story: "0 start 1; 1 SIGTERM; 1 leave; 1 close",
	})
}

// Each command of these scenes ends after a second, and the fourth is done. A pod that is charged has no restart left.
func TestOnlyTheCauseIsChargedARestart(t *testing.T) {
	exits := func(code int) []run { return append(slices.Repeat([]run{{lasts: s, code: code}}, 3), run{lasts: s}) }
	ended, burns := []run{{}, {}, {}, {lasts: s}}, burnAt(s, 2*s, 3*s)
	byVictim := []epochEndAt{{s, agent.EpochEnd{Reason: "Signal b", ByVictim: true}}}
	other, own := &agent.Blame{}, &agent.Blame{Charged: true}
	spared := "0 start 1; 1 start 2; 2 start 3; 3 start 4; 4 leave; 4 close"
	sparedAtBurns := "0 start 1; 1 SIGTERM; 1 start 2; 2 SIGTERM; 2 start 3; 3 SIGTERM; 3 start 4; 4 leave; 4 close"
	playAll(t, map[string]scene{
		"a victim that burns the fuse": {runs: exits(1), lastLines: peerClosed, blame: other, story: spared},
		"a victim that ends after the burn": {
			runs: exits(1), otherFailedFirst: true, blame: other, story: spared,
		},
		"a victim with an unknown error is refunded": {
			runs: exits(1), restarts: 1, blame: other, story: spared, logs: "epoch 3 does not count",
		},
		"a bystander with a traceback": {
			runs: ended, epochEnds: burns, tracebackAt: ms, traceback: harmless, blame: other, story: sparedAtBurns,
		},
		"a cause that burns the fuse": {
			runs: exits(1), lastLines: ownError, blame: own, code: 1, story: "0 start 1; 1 close",
		},
		"a cause that ends after its victim": {
			runs: exits(137), otherFailedFirst: true, blame: own, code: 137, story: "0 start 1; 1 close",
			logs: "after 0 restarts: giving up",
		},
		"a cause whose launcher had to be ended": {
			runs: ended, epochEnds: burns, restarts: 1, blame: own, code: 143,
			story: "0 start 1; 1 SIGTERM; 1 start 2; 2 SIGTERM; 2 close", logs: "the end of epoch 1: restart 1 of 1",
		},
		"without an operator, a victim that ends after the burn": {runs: exits(1), otherFailedFirst: true, story: spared},
		"without an operator, a victim that burns the fuse": {
			runs: exits(1), lastLines: peerClosed, logs: "after it lost a peer: it starts again",
		},
		"without an operator, a bystander with a traceback": {
			runs: []run{{}, {lasts: s}}, epochEnds: byVictim, tracebackAt: ms, traceback: harmless,
			story: "0 start 1; 1 SIGTERM; 1 start 2; 2 leave; 2 close",
		},
		"without an operator, a cause whose victim burns the fuse": {
			runs: ended, epochEnds: byVictim, lastLines: workerDied, code: 143, story: "0 start 1; 1 SIGTERM; 1 close",
		},
	})
}

func TestVictimSaysInItsBurnThatItLostAPeer(t *testing.T) {
	p := play(t, scene{runs: []run{{lasts: s, code: 1}, {lasts: s}}, lastLines: peerClosed})

	if p.burnReason != agent.CommandLostPeer {
		t.Error(p.burnReason)
	}
}

func TestJobWithoutAKnownCauseIsGivenUpInTheEnd(t *testing.T) {
	fails := slices.Repeat([]run{{lasts: s, code: 1}}, 99)
	unclear := &agent.Blame{Unsettled: true, Unclear: true, Cause: "Unclear (a; b)"}
	var burns []time.Duration
	for i := range 99 {
		burns = append(burns, time.Duration(i+1)*s)
	}
	for name, c := range map[string]scene{
		"by a victim":                 {runs: fails, lastLines: peerClosed, blame: unclear, code: 1},
		"by a bystander":              {epochEnds: burnAt(burns...), blame: unclear, code: 143},
		"without an operator":         {runs: fails, lastLines: peerClosed, code: 1},
		"although no fuse ever burns": {runs: fails, lastLines: peerClosed, fateNone: true, code: 1},
	} {
		t.Run(name, func(t *testing.T) {
			c.restarts, c.logs = 2, "the job has failed 8 times, and no pod is known to be the cause: giving up"
			if starts := play(t, c).starts; starts != 8 {
				t.Errorf("%d starts", starts)
			}
		})
	}
}

// hangs ends 20 epochs, in each of which the job works and then hangs for those times.
func hangs(works, hungFor time.Duration) (ends []epochEndAt) {
	for i := range time.Duration(20) {
		ends = append(ends, epochEndAt{(i + 1) * (works + hungFor), agent.EpochEnd{ByHang: true, HungFor: hungFor}})
	}
	return ends
}

func TestJobThatAlwaysHangsIsGivenUpWithoutPausesAfterRestartsPlusFive(t *testing.T) {
	p := play(t, scene{
		epochEnds: hangs(s, s), restarts: 2, code: 143,
		logs: "the job has hung or failed 8 times without ten minutes of work in between: giving up",
	})

	if p.starts != 8 || slices.ContainsFunc(p.told, func(line string) bool { return strings.HasSuffix(line, "pause") }) {
		t.Error(p.told)
	}
}

func TestOnlyTheTimeBeforeAHangResetsTheCountOfHangs(t *testing.T) {
	for name, c := range map[string]struct {
		sixthHangsFor time.Duration
		starts        int
	}{
		"a long hang after little work": {19 * time.Minute, 6},
		"a short hang after long work":  {time.Minute, 7},
	} {
		t.Run(name, func(t *testing.T) {
			sixth := epochEndAt{20 * time.Minute, agent.EpochEnd{ByHang: true, HungFor: c.sixthHangsFor}}

			if p := play(t, scene{epochEnds: append(hangs(s, s)[:5], sixth), code: 143}); p.starts != c.starts {
				t.Error(p.told)
			}
		})
	}
}

func TestLogSaysWhenTheCauseIsUnclear(t *testing.T) {
	play(t, scene{
		epochEnds: burnAt(s), code: 143, firstError: agent.FirstError{Epoch: 1, Pod: "b"},
		blame: &agent.Blame{Unclear: true, Cause: "Unclear (b; c)"},
		logs:  "the cause of the end of epoch 1: Unclear (b; c)\nepoch 1 may have ended because b failed first",
	})
}
