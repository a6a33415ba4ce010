package rendezvous

import (
	"context"
	"maps"
	"slices"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
)

const (
	// removalTime is how long after a leave the member's removal counts as a departure. The operator removes a pod that
	// terminates at once, whereas a member that is done stays for as long as it waits for the others.
	removalTime = 30 * time.Second
	// maxLeaves is the size of the largest group.
	maxLeaves = 1000
)

// watchWithDepartures is Watch that also burns the fuse when another member's pod terminates. When the epoch can go on
// without that pod, as under --on-join continue, the operator takes it out of the roster at once. Its own burn then
// reaches no member.
func (g *Group) watchWithDepartures(ctx context.Context, epoch int64) agent.EpochEnd {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	leaves, client := make(chan string, maxLeaves), g.Client
	client.OnLeave = func(id string) {
		select {
		case leaves <- id:
		default:
		}
	}
	go func() {
		if g.awaitDeparture(ctx, epoch, leaves) {
			g.Burn(ctx, epoch, agent.Signal{Trigger: agent.OtherDeparts})
		}
	}()
	return client.Watch(ctx, g.Name, epoch, g.Log)
}

// awaitDeparture returns false when the context ends. It asks the agent only while a leave is recent.
func (g *Group) awaitDeparture(ctx context.Context, epoch int64, leaves <-chan string) bool {
	leftAt := map[string]time.Time{}
	pause := backoff.Backoff{Initial: 20 * time.Millisecond, Max: 250 * time.Millisecond}
	for {
		for len(leftAt) == 0 || len(leaves) > 0 {
			select {
			case id := <-leaves:
				leftAt[id] = time.Now()
			case <-ctx.Done():
				return false
			}
		}
		known, _ := g.Client.Groups(ctx)
		if !known.Leaving && g.lacksAny(known, epoch, leftAt) {
			return true
		}
		maps.DeleteFunc(leftAt, func(_ string, at time.Time) bool {
			return time.Since(at) >= min(removalTime, g.Timeout/2)
		})
		if !pause.Wait(ctx) {
			return false
		}
	}
}

func (g *Group) lacksAny(known agent.Groups, epoch int64, ids map[string]time.Time) bool {
	return slices.ContainsFunc(known.Groups, func(group agent.Group) bool {
		missing := maps.Clone(ids)
		for _, member := range group.Members {
			delete(missing, member.ID)
		}
		return group.Name == g.Name && group.Epoch == epoch && group.Fuse == "Intact" && len(missing) > 0
	})
}
