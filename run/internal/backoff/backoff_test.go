package backoff

import (
	"testing"
	"time"
)

func TestDelayDoublesUpToMaxAndStartsOverAfterReset(t *testing.T) {
	pause := Backoff{Initial: time.Second, Max: 5 * time.Second}
	for range 2 {
		for _, about := range []time.Duration{1, 2, 4, 5, 5} {
			if next := pause.Next(); next < about*800*time.Millisecond || next > about*1200*time.Millisecond {
				t.Errorf("%v instead of about %d s", next, about)
			}
		}
		pause.Reset()
	}
}
