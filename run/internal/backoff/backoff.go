// Package backoff spaces out retries.
package backoff

import (
	"context"
	"math/rand/v2"
	"time"
)

// Backoff doubles the delay between attempts, from Initial to Max.
type Backoff struct {
	Initial, Max time.Duration
	attempts     int
}

// Next returns the next delay. It has a jitter of 20 %, so that members that failed together do not retry together.
func (b *Backoff) Next() time.Duration {
	wait := min(b.Initial<<min(b.attempts, 20), b.Max)
	b.attempts++
	return wait + time.Duration((rand.Float64()-0.5)*0.4*float64(wait))
}

// Reset returns to the initial delay. Call it after a success.
func (b *Backoff) Reset() { b.attempts = 0 }

// Wait sleeps for the next delay. It returns false if the context ends first.
func (b *Backoff) Wait(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(b.Next()):
		return true
	}
}
