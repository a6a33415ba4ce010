package supervise

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/rendezvous"
)

func TestSupervisorStartsTheCommandAgainUntilItsWorkIsDone(t *testing.T) {
	failsThenSucceeds := []run{{lasts: 5 * s, code: 3}, {lasts: 5 * s}}
	playAll(t, map[string]scene{
		"a command that exits with 0 leaves the group": {
			runs: []run{{lasts: 5 * s}}, story: "0 start 1; 5 leave; 5 close",
		},
		"a finished command's background process is ended before the lifeline closes": {
			runs:  []run{{lasts: 5 * s, behindShell: true, saves: 2 * s}},
			story: "0 start 1; 5 leave; 5 SIGTERM; 7 close", logs: "keep the command in the foreground",
		},
		"each burn ends the command, and the next epoch starts it": {
			epochEnds: burnAt(7*s, 9*s), code: 143, story: "0 start 1; 7 SIGTERM; 7 start 2; 9 SIGTERM; 9 start 3",
		},
		"a command that exits with 0 on SIGTERM has not finished": {
			runs: []run{{exitsWith0AfterSave: true}}, epochEnds: burnAt(7 * s), code: 143,
			story: "0 start 1; 7 SIGTERM; 7 start 2",
		},
		"the first failure is followed by no pause": {
			restarts: 3, runs: failsThenSucceeds, story: "0 start 1; 5 start 2; 10 leave; 10 close",
		},
		"under fate None a failed command starts again in the same epoch": {
			restarts: 3, fateNone: true, runs: failsThenSucceeds, story: "0 start 1; 5 start 1; 10 leave; 10 close",
		},
		"the last allowed failure gives the command's exit code": {
			restarts: 1, runs: slices.Repeat([]run{{lasts: s, code: 42}}, 9), code: 42,
			story: "0 start 1; 1 start 2; 2 close", logs: "after 1 restarts: giving up",
		},
		"a failure that follows another member's is not counted": {
			restarts: 1, otherFailedFirst: true, runs: append(slices.Repeat([]run{{lasts: s,
				code: 1}}, 3), run{lasts: s}),
			story: "0 start 1; 1 start 2; 2 start 3; 3 start 4; 4 leave; 4 close",
		},
		"ten minutes without a failure reset the count": {
			restarts: 1, runs: append(slices.Repeat([]run{{lasts: steadyTime, code: 1}}, 3), run{lasts: s, code: 1}),
			code: 1, story: "0 start 1; 600 start 2; 1200 start 3; 1800 start 4; 1801 close",
		},
		"a removed pod may rejoin the same epoch": {
			epochEnds: []epochEndAt{{7 * s, agent.EpochEnd{Reason: "NotSelected", Removed: true}}}, code: 143,
			story: "0 start 1; 7 SIGTERM; 7 start 1",
		},
		"a signal ends the wait for the group": {
			neverIntact: true, signals: []signalAt{{s, syscall.SIGUSR1}, {2 * s, syscall.SIGINT}}, code: 130,
			story: "2 close",
		},
		"a command that is not executable is not tried again": {
			restarts: 3, startError: process.StartError{Code: 126, Reason: "x"}, code: 126, story: "0 close",
		},
		"any other error at the start gives 125": {
			restarts: 3, startError: errors.New("x"), code: ExitOwn, story: "0 close",
		},
	})
}

func TestRepeatedFailuresAreFollowedByGrowingPauses(t *testing.T) {
	p := play(t, scene{restarts: 4, runs: slices.Repeat([]run{{lasts: s, code: 1}}, 9), code: 1})

	pauses := strings.Count(strings.Join(p.told, " "), "pause")
	var closedAt float64
	fmt.Sscan(p.told[len(p.told)-1], &closedAt)
	// Five runs of a second, and pauses of 1, 2 and 4 s with a jitter of a fifth.
	if pauses != 3 || closedAt < 5+0.8*7-0.1 || closedAt > 5+1.2*7+0.1 {
		t.Errorf("%q", p.told)
	}
}

func TestSupervisorEndsWhenFinishedMembersLeaveTooFewForAnEpoch(t *testing.T) {
	playAll(t, map[string]scene{
		"with the exit code of its failed command": {
			restarts: 3, runs: []run{{lasts: s, code: 7}}, meetError: rendezvous.ErrTooManyFinished, code: 7,
			logs: "no epoch can have minMembers",
		},
		"with the exit code of the command that it has ended": {
			epochEnds: burnAt(s), meetError: rendezvous.ErrTooManyFinished, code: 143,
			story: "0 start 1; 1 SIGTERM; 1 close",
		},
		"never with 0, because the work is not done": {
			runs: []run{{exitsWith0AfterSave: true}}, epochEnds: burnAt(s), meetError: rendezvous.ErrTooManyFinished,
			code: ExitOwn,
		},
	})
}

func TestFinishedMemberWaitsForTheOthersWithWaitForAll(t *testing.T) {
	scenes := map[string]scene{
		"until all 512 are done": {othersDoneAt: 20 * s, story: "20 close", logs: "waiting up to 1m0s"},
		"until --wait has passed": {
			othersDoneAt: 90 * s, story: "65 close", logs: "not done after 1m0s: b, c, d and 2 more",
		},
		"until SIGTERM": {othersDoneAt: 50 * s, signals: []signalAt{{9 * s, syscall.SIGTERM}}, story: "9 close"},
		"and starts its command again after a burn": {
			othersDoneAt: 20 * s, epochEnds: burnAt(9 * s), logs: "before all were done",
			story: "9 start 2; 14 leave; 14 pause; 20 close",
		},
		"unless its own leave burns the fuse": {
			othersDoneAt: 20 * s, epochEnds: []epochEndAt{{6 * s, agent.EpochEnd{Reason: "Left", ByLeave: true}}},
			story: "6 close", logs: "onLeave: Continue",
		},
		"until it is removed from the group": {
			othersDoneAt: 20 * s, epochEnds: []epochEndAt{{6 * s, agent.EpochEnd{Reason: "x", Removed: true}}},
			story: "6 close",
		},
	}
	for name, c := range scenes {
		c.waitForAll, c.wait, c.runs = true, 60*s, []run{{lasts: 5 * s}, {lasts: 5 * s}}
		c.story = "0 start 1; 5 leave; 5 pause; " + c.story
		scenes[name] = c
	}
	playAll(t, scenes)
}
