package bounded

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func withQueue(t *testing.T, test func(*testing.T, *Queue)) {
	synctest.Test(t, func(t *testing.T) {
		q := NewQueue()
		defer close(q.calls)
		test(t, q)
	})
}

func TestCallThatDoesNotBlockHasReturnedWhenDoReturns(t *testing.T) {
	withQueue(t, func(t *testing.T, q *Queue) {
		if got := Ask(q, 0, func() int { time.Sleep(patience / 2); return 7 }); got != 7 {
			t.Errorf("got %d", got)
		}
	})
}

func TestBlockedCallCostsItsCallersThePatienceOnceAndTheFlushItsLimit(t *testing.T) {
	withQueue(t, func(t *testing.T, q *Queue) {
		blocked, began, dropped := make(chan struct{}), time.Now(), 0
		var made []int
		for i := range 2 * capacity {
			if !q.Do(func() { <-blocked; made = append(made, i) }) {
				dropped++
			}
		}
		got := Ask(q, "unknown", func() string { return "known" })
		q.Flush(time.Second)
		if took := time.Since(began); took != patience+time.Second || dropped != capacity || got != "unknown" {
			t.Errorf("took %v, dropped %d calls, and got %q", took, dropped, got)
		}

		close(blocked)
		synctest.Wait()
		if len(made) != capacity || !slices.IsSorted(made) || !Ask(q, false, func() bool { return true }) {
			t.Errorf("after the block, the queue has made these calls: %v", made)
		}
	})
}
