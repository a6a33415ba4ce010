package rankwatch

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fusebox.dev/run/internal/agent"
)

const (
	period = time.Second
	// shortestPeriod spaces out the reports while processes change their states.
	shortestPeriod = 250 * time.Millisecond
	// refusedPeriod follows a refusal, which a report of the same processes would get again.
	refusedPeriod = 30 * time.Second
	// maxProcesses is the agent's limit.
	maxProcesses = 32
)

// Forward sends the state of all processes until the context ends, also before the first of them has a probe.
func (t *table) Forward(ctx context.Context, serves bool, read ReadVitals, send func(context.Context, agent.RankReport) error) {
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
		stores := t.knownStores()
		lifeless := clock.lifeless(t.current(now), stores, now)
		// A reading can take long on a busy node, and the agent takes times that are too short for progress.
		reports, pause := withoutHelpers(t.current(time.Now())), shortestPeriod
		whole := agent.RankReport{
			Processes: ranksOf(reports), LifelessMilliseconds: lifeless.Milliseconds(), Sign: string(clock.sign),
			Sight: sightOf(reports), Serves: serves,
		}
		for _, store := range stores {
			whole.Stores = append(whole.Stores, agent.Store{Port: store.Port})
		}
		if len(reports) > maxProcesses {
			t.logOnce(fmt.Sprintf("--watch-ranks names no rank, because this pod has more than %d", maxProcesses))
		} else if err := send(ctx, whole); agent.IsFinal(err) && len(reports) > 0 {
			t.logOnce(fmt.Sprintf("--watch-ranks names no rank while the agent refuses its reports (%v); the command goes on", err))
			pause = refusedPeriod
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// withoutHelpers drops each process that repeats the rank of its ancestor, as PyTorch's checkpoint process does.
func withoutHelpers(reports []report) []report {
	return slices.DeleteFunc(slices.Clone(reports), func(each report) bool {
		return slices.ContainsFunc(reports, func(other report) bool {
			return other.WorldSize > 0 && other.Rank.Rank == each.Rank.Rank && slices.Contains(each.ancestors, other.PID)
		})
	})
}

// sightOf returns the poorest sight of the ranks.
func sightOf(reports []report) string {
	for _, sight := range []string{"cudaGraph", "unknown", "operations"} {
		if slices.ContainsFunc(reports, func(each report) bool { return each.Sight == sight }) {
			return sight
		}
	}
	return ""
}
