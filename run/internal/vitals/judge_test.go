package vitals

import (
	"testing"
	"time"
)

// lifelessSeconds returns the longest time without a sign of life in two minutes.
func lifelessSeconds(at func(second int64) Snapshot) (longest int64) {
	var judge Judge
	for second, aliveAt := int64(0), int64(0); second <= 120; second++ {
		snapshot := at(second)
		if snapshot.At = time.Unix(second, 0); judge.SignOfLife(snapshot) != "" {
			aliveAt = second
		}
		longest = max(longest, second-aliveAt)
	}
	return longest
}

func only(process Process) Snapshot { return Snapshot{Processes: map[int]Process{1: process}} }

func thread(state byte, ranMillis, queuedMillis, turns int64) Snapshot {
	ran, queued := time.Duration(ranMillis)*time.Millisecond, time.Duration(queuedMillis)*time.Millisecond
	return only(Process{Threads: map[int]Thread{1: {state, ran, queued, turns}}})
}

func TestWorkShowsLifeWithinSeconds(t *testing.T) {
	for name, at := range map[string]func(int64) Snapshot{
		"writes":                 func(s int64) Snapshot { return only(Process{Bytes: s * 150_000}) },
		"uploads":                func(s int64) Snapshot { return Snapshot{NetworkBytes: s * 150_000} },
		"wakes twice a second":   func(s int64) Snapshot { return only(Process{Wakes: 2 * s}) },
		"runs short processes":   func(s int64) Snapshot { return only(Process{Role: Waiter, ChildFaults: s}) },
		"starts processes":       func(s int64) Snapshot { return Snapshot{Processes: map[int]Process{int(s): {Role: Helper}}} },
		"runs short threads":     func(s int64) Snapshot { return only(Process{Ran: time.Duration(s) * time.Second}) },
		"computes while starved": func(s int64) Snapshot { return thread('R', 20*s, 980*s, 10*s) },
		"gets no processor":      func(int64) Snapshot { return thread('R', 0, 0, 1) },
		"waits for a disk":       func(int64) Snapshot { return thread('D', 0, 0, 1) },
		"is in a debugger":       func(int64) Snapshot { return thread('t', 0, 0, 1) },
		"cannot be read":         func(int64) Snapshot { return Snapshot{Missing: "io"} },
	} {
		if got := lifelessSeconds(at); got > 2 {
			t.Errorf("%s: lifeless for %d s", name, got)
		}
	}
}

func TestBackgroundNoiseShowsNoLife(t *testing.T) {
	for name, at := range map[string]func(int64) Snapshot{
		"logs":                     func(s int64) Snapshot { return only(Process{Bytes: s * 50_000}) },
		"is scraped":               func(s int64) Snapshot { return Snapshot{NetworkBytes: s / 30 * 500_000} },
		"checks its loader":        func(s int64) Snapshot { return only(Process{Wakes: s / 5 * 2}) },
		"polls on a busy node":     func(s int64) Snapshot { return thread('R', 5*s, 600*s, 100*s) },
		"is stopped":               func(int64) Snapshot { return thread('T', 0, 0, 1) },
		"has a monitor that forks": func(s int64) Snapshot { return only(Process{Role: Bystander, ChildFaults: s}) },
	} {
		if got := lifelessSeconds(at); got != 120 {
			t.Errorf("%s: lifeless for %d s", name, got)
		}
	}
}

func TestLifeEndsAsSoonAsTheWorkDoes(t *testing.T) {
	if got := lifelessSeconds(func(s int64) Snapshot { return only(Process{Bytes: min(s, 20) << 30}) }); got != 100 {
		t.Errorf("lifeless for %d s", got)
	}
}
