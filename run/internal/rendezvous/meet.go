package rendezvous

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

// awaitTimeout is how long one call waits for the group. Between two calls the supervisor reports again that it waits,
// because its agent may have restarted.
const awaitTimeout = time.Second

// ErrTooManyFinished means that the group can have no further epoch.
var ErrTooManyFinished = errors.New("so many members have finished that no epoch can have minMembers: ending, " +
	"so that the job's controller can act; with a longer --wait, finished members stay for a restart")

// Start is the beginning of an epoch for this member. The agent knows that its command runs from now on.
type Start struct {
	ranks.World
	// Renewal begins the command's lease.
	Renewal agent.Answer
}

// Meet returns when the group is intact in that epoch or a later one.
func (g *Group) Meet(ctx context.Context, epoch int64) (Start, error) {
	return g.MeetWithoutOperator(ctx, epoch, func(context.Context) string { return "" })
}

// MeetWithoutOperator is Meet for a caller that begins the epochs itself. stillWaiting runs after each attempt in which
// the group was not intact, and names the members that the next epoch waits for, if it knows any.
func (g *Group) MeetWithoutOperator(
	ctx context.Context, epoch int64, stillWaiting func(context.Context) (waitingFor string),
) (Start, error) {
	w := wait{Group: g, epoch: epoch, left: g.Timeout, reason: "the agent did not say why"}
	w.logAt = time.Now().Add(g.LogDelay)
	for pause := retryBackoff(); w.left > 0; {
		begun := time.Now()
		barrier, err := g.reportWaiting(ctx)
		if err != nil {
			return Start{}, err
		}
		if barrier.CannotBegin {
			return Start{}, ErrTooManyFinished
		}
		start, err := w.tryToStart(ctx)
		switch {
		case ctx.Err() != nil:
			return Start{}, context.Cause(ctx)
		case err == nil:
			g.lastRank = start.Rank
			g.lastEpoch, g.firstLeaseMilliseconds = start.Epoch, start.Renewal.HardLeaseMilliseconds
			return start, nil
		case errors.As(err, new(finalError)) || agent.IsFinal(err):
			return Start{}, err
		}
		w.noteReason(cmp.Or(stillWaiting(ctx), barrier.WaitingFor), err)
		if time.Since(begun) < awaitTimeout/2 && !pause.Wait(ctx) {
			return Start{}, context.Cause(ctx)
		}
		if !barrier.ExemptFromWait {
			w.left -= time.Since(begun)
		}
	}
	return Start{}, fmt.Errorf("the group was not whole within %v: %s", g.Timeout, w.reason)
}

// wait is one call of Meet.
type wait struct {
	*Group
	epoch int64
	// burntEpoch is the epoch that this member has burnt because it joined late.
	burntEpoch int64
	left       time.Duration
	// reason is why the group is not whole, and logged the reason in the log.
	reason, logged string
	logAt          time.Time
}

// finalError ends the wait.
type finalError struct{ error }

func (w *wait) tryToStart(ctx context.Context) (Start, error) {
	intact, err := w.Client.Await(ctx, w.Name, w.epoch, min(w.left, awaitTimeout))
	if err != nil {
		return Start{}, err
	}
	if intact.Epoch != w.burntEpoch && w.joinedLate(intact) {
		w.Log(fmt.Sprintf("epoch %d began without this pod: burning the fuse, "+
			"so that all members start again with it", intact.Epoch))
		if _, err := w.Burn(ctx, intact.Epoch, agent.Signal{Trigger: agent.Joined}); err != nil {
			return Start{}, finalError{err}
		}
		// Under fate None no later epoch comes.
		w.epoch, w.burntEpoch = intact.Epoch, intact.Epoch
		return w.tryToStart(ctx)
	}
	world, err := ranks.WorldOf(intact)
	if err != nil {
		return Start{}, finalError{err}
	}
	// The agent decides in one step that the epoch is intact and that a command runs in it.
	w.fullName = world.Group
	renewal, err := w.Client.Report(ctx, w.state(agent.Running, world.Epoch))
	if err == nil && !renewal.Intact && renewal.TimeoutMilliseconds != 0 {
		err = fmt.Errorf("the agent is not sure that epoch %d is still intact, or has no lease for it yet", world.Epoch)
	}
	world.MayShrink, world.FailWithRank = renewal.Advice.MayShrink, renewal.Advice.FailWithRank
	return Start{World: world, Renewal: renewal}, err
}

// noteReason logs a new reason, at most once in LogDelay. The operator's reason is better than the agent's.
func (w *wait) noteReason(waitingFor string, err error) {
	// The first part of the agent's message is about the timeout of one call.
	_, state, _ := strings.Cut(err.Error(), " in time: ")
	line := "waiting for the group: " + cmp.Or(state, err.Error())
	if w.reason = err.Error(); waitingFor != "" {
		line = "waiting for " + waitingFor
		w.reason = "it was " + line
	}
	first := waitingFor != "" && w.logged == ""
	if line != w.logged && (first || !time.Now().Before(w.logAt)) {
		w.logged, w.logAt = line, time.Now().Add(w.LogDelay)
		w.Log(line)
	}
}

// joinedLate returns whether the other members have probably started their commands without this one.
func (g *Group) joinedLate(intact agent.Group) bool {
	late := g.hadLeft
	g.hadLeft = false
	for _, member := range intact.Members {
		late = late || (member.Self && member.JoinedRevision > 1)
	}
	return late && !g.ContinueOnJoin
}
