package rankwatch

import (
	"reflect"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/vitals"
)

// testingKernel has one process, whose main thread wakes at a steady rate.
type testingKernel struct{ second, wakeRate, readings int64 }

func (k *testingKernel) read(ranks map[int]vitals.Rank, _ []vitals.Store, _ bool) vitals.Snapshot {
	k.readings++
	process := vitals.Process{Role: ranks[0].Role}
	if process.Role == vitals.Worker {
		process.Wakes = k.second * k.wakeRate
	}
	return vitals.Snapshot{At: time.Unix(k.second, 0), Processes: map[int]vitals.Process{0: process}}
}

func TestLifelessTimeAfterAMinuteFollowsFromTheProbeAndTheKernel(t *testing.T) {
	for name, c := range map[string]struct {
		state        string
		excuse, sign vitals.Sign
		pollsLock    bool
		wakeRate     int64
		wanted       time.Duration
	}{
		"blocked":              {state: "working", wanted: time.Minute},
		"wakes":                {state: "working", wakeRate: 10, sign: vitals.Wakes},
		"wakes in a wait":      {state: "waiting", wakeRate: 10, wanted: time.Minute},
		"polls the store":      {state: "joining", wakeRate: 10, wanted: time.Minute},
		"polls a lock file":    {state: "working", pollsLock: true, wakeRate: 10, wanted: time.Minute},
		"saves with the GIL":   {state: "silent", excuse: vitals.Save, sign: vitals.Save},
		"waits in a save":      {state: "waiting", excuse: vitals.Save, wanted: time.Minute},
		"waits in a debugger":  {state: "waiting", excuse: vitals.Debugger, sign: vitals.Debugger},
		"is stopped in a save": {state: "stopped", excuse: vitals.Save, wanted: time.Minute},
	} {
		kernel := &testingKernel{wakeRate: c.wakeRate}
		clock, got := lifeClock{read: kernel.read}, time.Duration(0)
		last := report{State: c.state, Excuse: c.excuse, PollsLock: c.pollsLock, at: time.Unix(0, 0)}
		for ; kernel.second <= 60; kernel.second++ {
			got = clock.lifeless([]report{last}, nil, time.Unix(kernel.second, 0))
		}
		if got != c.wanted || kernel.readings > 30 || got == 0 && clock.sign != c.sign {
			t.Errorf("%s: lifeless for %v after %d readings, with the sign %q", name, got, kernel.readings, clock.sign)
		}
	}
}

func TestOneMovingRankKeepsThePodAliveWithoutAReading(t *testing.T) {
	now := time.Unix(100, 0)
	if got := new(lifeClock).lifeless([]report{{QuietMilliseconds: 50_000, at: now}, {at: now}}, nil, now); got != 0 {
		t.Error(got)
	}
}

func TestTimeWithoutReadingsIsNotLifeless(t *testing.T) {
	clock := lifeClock{read: new(testingKernel).read}
	clock.lifeless(nil, nil, time.Unix(0, 0))
	if got := clock.lifeless(nil, nil, time.Unix(600, 0)); got > 2*time.Second {
		t.Error(got)
	}
}

func TestRankThatHasLeftGivesWayToANewProcessOfThatRank(t *testing.T) {
	table, now := newTable(nil, nil), time.Unix(0, 0)
	table.put(1, report{WorldSize: 2, PID: 1, HasLeft: true}, now)
	table.put(2, report{WorldSize: 2, PID: 2}, now)
	if got := table.current(now); len(got) != 1 || got[0].PID != 2 {
		t.Error(got)
	}
}

func TestOnlyADescendantThatRepeatsItsAncestorsRankIsAHelper(t *testing.T) {
	of := func(pid, rank int, ancestors ...int) report {
		return report{Rank: agent.Rank{Rank: rank, WorldSize: 4, PID: pid}, ancestors: ancestors}
	}
	launcher := report{PID: 1, State: "joining"}
	kept := []report{launcher, of(2, 0, 1), of(3, 1, 2, 1), of(4, 1, 1)}
	if got := withoutHelpers(append(kept, of(6, 0, 5, 2, 1))); !reflect.DeepEqual(got, kept) {
		t.Errorf("%+v", got)
	}
}
