package rankwatch

import (
	"context"
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
)

const (
	period = time.Second
	// shortestPeriod spaces out the reports while processes change their states.
	shortestPeriod = 250 * time.Millisecond
	// refusedPeriod follows a refusal, as by an older agent.
	refusedPeriod = 30 * time.Second
	// maxProcesses is the agent's limit.
	maxProcesses = 32
)

// Forward sends the state of all processes until the context ends, also before the first of them has a probe.
func (t *table) Forward(ctx context.Context, read ReadVitals, send func(context.Context, []agent.Rank, time.Duration) error) {
	clock, due := lifeClock{read: read, log: t.logOnce}, time.After(period)
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.changed:
		case <-due:
		}
		now := time.Now()
		due = time.After(period)
		lifeless := clock.lifeless(t.current(now), now)
		// A reading can take long on a busy node, and the agent takes times that are too short for progress.
		reports, pause := t.current(time.Now()), shortestPeriod
		if len(reports) > maxProcesses {
			t.logOnce(fmt.Sprintf("--watch-ranks names no rank, because this pod has more than %d", maxProcesses))
		} else if err := send(ctx, ranksOf(reports), lifeless); agent.IsFinal(err) && len(reports) > 0 {
			t.logOnce(fmt.Sprintf("--watch-ranks names no rank while the agent refuses its reports (%v); "+
				"the command goes on; upgrade the agent if it is older than fusebox-run", err))
			pause = refusedPeriod
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}
