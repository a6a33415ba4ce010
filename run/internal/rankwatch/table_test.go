package rankwatch

import (
	"context"
	"errors"
	"reflect"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/vitals"
)

func rank(state, location string, stillMilliseconds int64) []agent.Rank {
	groups := []agent.ProcessGroup{{Name: "0", StillMilliseconds: stillMilliseconds}}
	work := agent.Work{Collectives: 7, StillMilliseconds: stillMilliseconds, Samples: 5, Outside: 3, InBackward: 2}
	return []agent.Rank{{Rank: 3, WorldSize: 4, PID: 9, State: state, Location: location, Groups: groups, Work: work}}
}

func TestProcessWithoutNewReportsAgesAndThenIsSilentStoppedOrForgotten(t *testing.T) {
	for _, c := range []struct {
		age            time.Duration
		alive, stopped bool
		wanted         []agent.Rank
	}{
		{time.Second, true, false, rank("waiting", "a.py:1", 1100)},
		{2 * time.Second, true, false, rank("silent", "", 2100)},
		{2 * time.Second, true, true, rank("stopped", "", 2100)},
		{2 * time.Second, false, false, nil},
	} {
		table, at := newTable(func(int) (bool, bool) { return c.alive, c.stopped }, nil), time.Unix(0, 0)
		table.put(1, report{Rank: rank("waiting", "a.py:1", 100)[0]}, at)
		for range 2 {
			if got := ranksOf(table.current(at.Add(c.age))); !reflect.DeepEqual(got, c.wanted) {
				t.Errorf("%+v: got %+v", c, got)
			}
		}
	}
}

func TestReportsAndLogLinesInAMinuteDependOnTheProcessesAndTheAgent(t *testing.T) {
	for name, c := range map[string]struct {
		processes      int
		answer         error
		reports, lines int32
	}{
		"no probe":           {0, nil, 59, 0},
		"eight probes":       {8, nil, 60, 0},
		"absent agent":       {8, errors.New("connection refused"), 60, 0},
		"refusing agent":     {8, agent.StatusError{Status: 400}, 2, 1},
		"too many processes": {33, nil, 0, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			var reports, lines atomic.Int32
			table := newTable(func(int) (bool, bool) { return true, false }, func(string) { lines.Add(1) })
			for id := range c.processes {
				table.put(id, report{State: "moving"}, time.Now())
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute-time.Millisecond)
			defer cancel()
			table.Forward(ctx, false, new(testingKernel).read, func(context.Context, agent.RankReport) error {
				reports.Add(1)
				return c.answer
			})
			if reports.Load() != c.reports || lines.Load() != c.lines {
				t.Errorf("%s: %d reports and %d lines", name, reports.Load(), lines.Load())
			}
		})
	}
}

func TestTimesOfAReportIncludeASlowReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := newTable(func(int) (bool, bool) { return true, false }, nil)
		table.put(1, report{Rank: rank("waiting", "", 5000)[0], QuietMilliseconds: 5000}, time.Now())
		ctx, cancel := context.WithCancel(t.Context())
		table.Forward(ctx, false, func(map[int]vitals.Rank, []vitals.Store, bool) vitals.Snapshot {
			time.Sleep(time.Second)
			return vitals.Snapshot{}
		}, func(_ context.Context, got agent.RankReport) error {
			if cancel(); !reflect.DeepEqual(got.Processes, rank("waiting", "", 6000)) {
				t.Errorf("%+v", got)
			}
			return nil
		})
	})
}
