// Package meeting brings this pod's command together with those of its group, epoch by epoch.
package meeting

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
	"fusebox.dev/run/internal/ranks"
)

// roundPatience is how long one call waits for the group. A restarted agent may miss a call that came before it knew its groups.
const roundPatience = 5 * time.Second

// Group is this pod's group, as its agent reports it.
type Group struct {
	Client agent.Client
	// Name may be empty where the pod is in one group only.
	Name string
	// Patience is how long to wait until the group is intact.
	Patience time.Duration
	// ContactPatience is how long to wait for the agent's first answer.
	ContactPatience time.Duration
	// Quiet is how long to wait for a group without a log line.
	Quiet time.Duration
	// TakesJoiners is whether commands that run go on when a member joins them.
	TakesJoiners bool
	Log          func(string)

	// again is whether this member had left before this program started.
	again bool
}

// NoAgentError says that nothing answers where the agent should be.
type NoAgentError struct{ cause error }

func (e NoAgentError) Error() string {
	return fmt.Sprintf("no agent answers within --agent-wait: %v", e.cause)
}

func (e NoAgentError) Unwrap() error { return e.cause }

// Begin finds the agent, and the group if none was named.
func (g *Group) Begin(ctx context.Context) error {
	pause := asking()
	giveUp := time.Now().Add(g.Patience)
	contact := time.Now().Add(g.ContactPatience)
	quietUntil, logged := time.Now().Add(g.Quiet), false
	for {
		known, err := g.Client.Groups(ctx)
		switch {
		case err == nil:
			contact = time.Now().Add(g.Patience)
			g.again = known.Leaving
			if g.Name != "" {
				return nil
			}
			if len(known.Groups) == 1 {
				g.Name = known.Groups[0].Name
				return nil
			}
			if len(known.Groups) > 1 {
				return fmt.Errorf("this pod is in several groups, name one with --group: %s", names(known.Groups))
			}
			if time.Now().After(giveUp) {
				return fmt.Errorf("this pod was in no group for %v: does a FailureGroup select it?", g.Patience)
			}
			if !logged && !time.Now().Before(quietUntil) {
				logged = true
				g.Log(fmt.Sprintf("this pod is in no group yet, waiting up to %v: check that a FailureGroup selects it and has minMembers pods", g.Patience))
			}
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case agent.IsFinal(err):
			return err
		case time.Now().After(contact):
			return NoAgentError{err}
		}
		if !pause.Rest(ctx) {
			return context.Cause(ctx)
		}
	}
}

// Meet returns when the group is intact in that epoch or a later one.
func (g *Group) Meet(ctx context.Context, epoch int64) (ranks.World, error) {
	state := "the agent did not say why"
	deadline := time.Now().Add(g.Patience)
	pause := asking()
	settled := int64(0)
	for {
		left := time.Until(deadline)
		if left <= 0 {
			return ranks.World{}, fmt.Errorf("the group was not whole within %v: %s", g.Patience, state)
		}
		whole, err := g.Client.Await(ctx, g.Name, epoch, min(left, roundPatience))
		var refusal agent.Refusal
		switch {
		case ctx.Err() != nil:
			return ranks.World{}, context.Cause(ctx)
		case err == nil && whole.Epoch != settled && g.isLate(whole):
			g.Log(fmt.Sprintf("epoch %d began without this pod: burning the fuse, so that all members start again with it", whole.Epoch))
			if _, err := g.Burn(ctx, whole.Epoch, "a member joined"); err != nil {
				return ranks.World{}, err
			}
			// Under fate None no later epoch comes.
			epoch, settled = whole.Epoch, whole.Epoch
			continue
		case err == nil:
			return ranks.Of(whole)
		case agent.IsFinal(err):
			return ranks.World{}, err
		case errors.As(err, &refusal) && refusal.Status == 504 && refusal.Reason != state:
			// The agent's first words are about the timeout of this one call.
			_, now, found := strings.Cut(refusal.Reason, " in time: ")
			if !found {
				now = refusal.Reason
			}
			g.Log("waiting for the group: " + now)
		}
		state = err.Error()
		if !pause.Rest(ctx) {
			return ranks.World{}, context.Cause(ctx)
		}
	}
}

// isLate is whether the commands of the others are likely to run already, in a world without this one.
func (g *Group) isLate(whole agent.Group) bool {
	late := g.again
	g.again = false
	for _, member := range whole.Members {
		late = late || (member.Self && member.JoinedRevision > 1)
	}
	return late && !g.TakesJoiners
}

// Burn burns the fuse of the epoch, unless the group's fate is None. first is false if the fuse had burnt before.
func (g *Group) Burn(ctx context.Context, epoch int64, reason string) (first bool, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, g.Patience, errors.New("the agent did not answer the request to burn the fuse within --wait"))
	defer cancel()
	for pause := asking(); ; {
		cause, err := g.Client.Burn(ctx, g.Name, epoch, reason)
		var refusal agent.Refusal
		if err == nil || (errors.As(err, &refusal) && agent.IsFinal(err)) {
			return err != nil || cause.Detail == reason, nil
		}
		if agent.IsFinal(err) {
			return false, err
		}
		if !pause.Rest(ctx) {
			return false, context.Cause(ctx)
		}
	}
}

// Watch returns when that epoch is over, with the reason, or when the context ends.
func (g *Group) Watch(ctx context.Context, epoch int64) agent.EpochEnd {
	return g.Client.Watch(ctx, g.Name, epoch, g.Log)
}

// Report tells the operator how the command failed. A report that is lost costs only the first error, so it is not repeated.
func (g *Group) Report(failure agent.Failure) {
	g.Client.ReportFailure(context.Background(), g.Name, failure)
}

// FirstError returns the error that ended the previous epoch, if it is known. Agents of earlier releases know none.
func (g *Group) FirstError() agent.FirstError {
	first, _ := g.Client.FirstError(context.Background(), g.Name)
	return first
}

// Leave says that this pod's work is done.
func (g *Group) Leave(ctx context.Context) error { return g.Client.Leave(ctx) }

// AwaitOthers returns once all members have left, or the context ends. It names those that have not. Leaves after a burn
// do not count, because members that were waiting have already turned to the next epoch.
func (g *Group) AwaitOthers(ctx context.Context, epoch int64) (unfinished []string) {
	unfinished = []string{"the other members"}
	for pause := asking(); ; {
		known, _ := g.Client.Groups(ctx)
		for _, group := range known.Groups {
			if group.Name == g.Name && group.Epoch == epoch && group.Fuse != "Burnt" {
				unfinished = notLeft(group)
			}
		}
		if len(unfinished) == 0 || !pause.Rest(ctx) {
			return unfinished
		}
	}
}

func notLeft(group agent.Group) (names []string) {
	for _, member := range group.Members {
		if !member.Self && member.State != "Left" {
			names = append(names, cmp.Or(member.Name, member.ID))
		}
	}
	return names
}

// AwaitPlan returns when the agent knows that this pod terminates as planned, or when the context ends.
func (g *Group) AwaitPlan(ctx context.Context) {
	for pause := asking(); ; {
		known, err := g.Client.Groups(ctx)
		if (err == nil && known.Leaving) || !pause.Rest(ctx) {
			return
		}
	}
}

func names(groups []agent.Group) string {
	var all []string
	for _, group := range groups {
		all = append(all, group.Name)
	}
	return strings.Join(all, ", ")
}

func asking() *backoff.Backoff {
	return &backoff.Backoff{First: 50 * time.Millisecond, Most: time.Second}
}
