package rankwatch

import (
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/vitals"
)

// testingKernel has one process, whose main thread wakes at a steady rate.
type testingKernel struct{ second, wakeRate, readings int64 }

func (k *testingKernel) read(ranks map[int]vitals.Rank, _ bool) vitals.Snapshot {
	k.readings++
	process := vitals.Process{Role: ranks[0].Role}
	if process.Role == vitals.Worker {
		process.Wakes = k.second * k.wakeRate
	}
	return vitals.Snapshot{At: time.Unix(k.second, 0), Processes: map[int]vitals.Process{0: process}}
}

func TestLifelessTimeAfterAMinuteFollowsFromTheProbeAndTheKernel(t *testing.T) {
	for name, c := range map[string]struct {
		state              string
		excused, pollsLock bool
		wakeRate           int64
		wanted             time.Duration
	}{
		"blocked":              {state: "working", wanted: time.Minute},
		"wakes":                {state: "working", wakeRate: 10},
		"wakes in a wait":      {state: "waiting", wakeRate: 10, wanted: time.Minute},
		"polls the store":      {state: "joining", wakeRate: 10, wanted: time.Minute},
		"polls a lock file":    {state: "working", pollsLock: true, wakeRate: 10, wanted: time.Minute},
		"saves with the GIL":   {state: "silent", excused: true},
		"is stopped in a save": {state: "stopped", excused: true, wanted: time.Minute},
	} {
		kernel := &testingKernel{wakeRate: c.wakeRate}
		clock, got := lifeClock{read: kernel.read}, time.Duration(0)
		last := report{Rank: agent.Rank{State: c.state}, Excused: c.excused, PollsLock: c.pollsLock, at: time.Unix(0, 0)}
		for ; kernel.second <= 60; kernel.second++ {
			got = clock.lifeless([]report{last}, time.Unix(kernel.second, 0))
		}
		if got != c.wanted || kernel.readings > 30 {
			t.Errorf("%s: lifeless for %v after %d readings", name, got, kernel.readings)
		}
	}
}

func TestOneMovingRankKeepsThePodAliveWithoutAReading(t *testing.T) {
	now := time.Unix(100, 0)
	if got := new(lifeClock).lifeless([]report{{QuietMilliseconds: 50_000, at: now}, {at: now}}, now); got != 0 {
		t.Error(got)
	}
}

func TestTimeWithoutReadingsIsNotLifeless(t *testing.T) {
	clock := lifeClock{read: new(testingKernel).read}
	clock.lifeless(nil, time.Unix(0, 0))
	if got := clock.lifeless(nil, time.Unix(600, 0)); got > 2*time.Second {
		t.Error(got)
	}
}

func TestRankThatHasLeftGivesWayToANewProcessOfThatRank(t *testing.T) {
	table, now := newTable(nil, nil), time.Unix(0, 0)
	table.put(1, report{Rank: agent.Rank{WorldSize: 2, PID: 1}, HasLeft: true}, now)
	table.put(2, report{Rank: agent.Rank{WorldSize: 2, PID: 2}}, now)
	if got := table.current(now); len(got) != 1 || got[0].PID != 2 {
		t.Error(got)
	}
}
