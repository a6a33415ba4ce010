// Package rendezvous waits until this pod's group is intact, so that all members start their commands in the same
// epoch.
package rendezvous

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
)

// Group is this pod's group, as its agent reports it.
type Group struct {
	Client agent.Client
	// Name may be empty where the pod is in one group only.
	Name string
	// fullName has the namespace too, from the first start on. A restarted agent needs it to renew a hard lease.
	fullName string
	// Timeout is how long to wait until the group is intact.
	Timeout time.Duration
	// Grace is the time between SIGTERM and SIGKILL, which is part of the group's fence time.
	Grace time.Duration
	// AgentTimeout is how long to wait for the agent's first answer.
	AgentTimeout time.Duration
	// LogDelay is how long to wait for a group before a log line says so.
	LogDelay time.Duration
	// ContinueOnJoin is whether running commands continue when a member joins late.
	ContinueOnJoin bool
	// BurnOnDeparture is whether Watch ends the epoch when another member's pod terminates.
	BurnOnDeparture bool
	// ByLabel is whether a label has wrapped the command, so that the operator's advice applies.
	ByLabel bool
	// FailureLimit and Options are passed on to the operator.
	FailureLimit int
	Options      agent.Options
	// OwnWait is whether rank 0 waits for the others also if none of them runs a watched rank.
	OwnWait bool
	Log     func(string)

	// hadLeft is whether this member had left before this program started.
	hadLeft  bool
	lifeline *agent.Lifeline
	// lastRank is that of the latest command.
	lastRank int
	// lastEpoch is that of the latest command; 0 before the first.
	lastEpoch int64
	// firstLeaseMilliseconds is the length of the hard lease with which that command has started.
	firstLeaseMilliseconds int64
}

// NoAgentError means that no agent answers at the endpoint.
type NoAgentError struct{ cause error }

func (e NoAgentError) Error() string {
	return fmt.Sprintf("no agent answers within --agent-wait: %v", e.cause)
}

func (e NoAgentError) Unwrap() error { return e.cause }

// Begin waits for the agent's first answer. If Name is empty, it also waits for the pod's only group, and sets Name.
func (g *Group) Begin(ctx context.Context) error {
	// The other members start their commands as soon as the first epoch is intact.
	pause := backoff.Backoff{Initial: 20 * time.Millisecond, Max: 200 * time.Millisecond}
	groupDeadline := time.Now().Add(g.Timeout)
	agentDeadline := time.Now().Add(g.AgentTimeout)
	logAfter, logged, askedAt := time.Now().Add(g.LogDelay), "", time.Now()
	for {
		known, err := g.Client.Groups(ctx)
		switch {
		case err == nil:
			agentDeadline = time.Now().Add(g.Timeout)
			g.hadLeft = known.Leaving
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
			// The pod learns of its group with the first epoch, which waits for this report. The lifeline revokes the
			// report if this process dies.
			g.Lifeline()
			barrier, err := g.reportWaiting(ctx)
			if err != nil {
				return err
			}
			if barrier.ExemptFromWait {
				groupDeadline = groupDeadline.Add(time.Since(askedAt))
			}
			if askedAt = time.Now(); askedAt.After(groupDeadline) {
				return fmt.Errorf("this pod was in no group for %v: %s", g.Timeout, whyNoGroup(barrier))
			}
			if line := g.noGroupLine(barrier); line != logged && !askedAt.Before(logAfter) {
				logged, logAfter = line, askedAt.Add(g.LogDelay)
				g.Log(line)
			}
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case agent.IsFinal(err):
			return err
		case time.Now().After(agentDeadline):
			return NoAgentError{err}
		}
		if !pause.Wait(ctx) {
			return context.Cause(ctx)
		}
	}
}

// Lifeline returns this process's lifeline, and opens it at the first call.
func (g *Group) Lifeline() *agent.Lifeline {
	if g.lifeline == nil {
		g.lifeline = g.Client.Hold()
	}
	return g.lifeline
}

func (g *Group) noGroupLine(barrier agent.Answer) string {
	if barrier.Advice.Reason != "" && barrier.Advice.ExitCode == 0 {
		return "this pod is in no group yet. " + barrier.Advice.Reason
	}
	if barrier.WaitingFor != "" {
		return "waiting for " + barrier.WaitingFor
	}
	if barrier.WhyDetached == "" {
		// The pod learns of its group only with the first epoch, so the group may well exist.
		return fmt.Sprintf("waiting up to %v for the first epoch of this pod's group; "+
			"the operator has not said yet what it waits for", g.Timeout)
	}
	return fmt.Sprintf("this pod is in no group yet, waiting up to %v: %s", g.Timeout, whyNoGroup(barrier))
}

func whyNoGroup(barrier agent.Answer) string {
	switch {
	case barrier.WaitingFor != "":
		return "the group was waiting for " + barrier.WaitingFor
	case barrier.WhyDetached != "":
		return "the agent is not attached: " + barrier.WhyDetached
	default:
		return "check that a FailureGroup selects it and has minMembers pods"
	}
}

// HoldLease reports that the command of that epoch runs, and passes on each renewal until the context ends.
func (g *Group) HoldLease(ctx context.Context, epoch int64, renewed func(agent.Answer)) {
	state := g.state(agent.Running, epoch)
	state.HardLeaseMilliseconds = g.firstLeaseMilliseconds
	g.Client.HoldLease(ctx, state, renewed)
}

// Pause reports that the command of that epoch has ended, and that the supervisor does not wait for the next one yet.
// If the report is lost, the group waits all the same, and only gives another reason.
func (g *Group) Pause(ctx context.Context, epoch int64) {
	g.Client.Report(ctx, g.state(agent.Paused, epoch))
}

func (g *Group) state(state string, epoch int64) agent.SupervisorState {
	onJoin := "burn"
	if g.ContinueOnJoin {
		onJoin = "continue"
	}
	return agent.SupervisorState{
		Group: cmp.Or(g.fullName, g.Name), State: state, Epoch: epoch,
		GraceMilliseconds: g.Grace.Milliseconds(), FailureLimit: g.FailureLimit, OnJoin: onJoin, Options: g.Options,
	}
}

// Burn burns the fuse of the epoch, unless the group's fate is None. first is false if the fuse had burnt before.
func (g *Group) Burn(ctx context.Context, epoch int64, why agent.Signal) (first bool, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, g.Timeout,
		errors.New("the agent did not answer the request to burn the fuse within --wait"))
	defer cancel()
	for pause := retryBackoff(); ; {
		first, err := g.Client.Burn(ctx, g.Name, epoch, why)
		var statusErr agent.StatusError
		if err == nil || (errors.As(err, &statusErr) && agent.IsFinal(err)) {
			return err != nil || first, nil
		}
		if agent.IsFinal(err) {
			return false, err
		}
		if !pause.Wait(ctx) {
			return false, context.Cause(ctx)
		}
	}
}

// Watch returns when that epoch is over, with the reason, or when the context ends.
func (g *Group) Watch(ctx context.Context, epoch int64) agent.EpochEnd {
	if g.BurnOnDeparture && epoch != agent.UntilPodDeleted {
		return g.watchWithDepartures(ctx, epoch)
	}
	return g.Client.Watch(ctx, g.Name, epoch, g.Log)
}

// Report tells the operator how the command failed. A report that is lost costs only the first error, so it is not
// repeated.
func (g *Group) Report(failure agent.Failure) {
	g.Client.ReportFailure(context.Background(), g.Name, failure)
}

// FirstError returns the error that ended the previous epoch, if it is known.
func (g *Group) FirstError() agent.FirstError {
	first, _ := g.Client.FirstError(context.Background(), g.Name)
	return first
}

// Blame returns the operator's finding about the latest burnt epoch, if there is one.
func (g *Group) Blame() agent.Blame {
	blame, _ := g.Client.Blame(context.Background(), g.Name)
	return blame
}

// Leave tells the agent that this pod's work is done.
func (g *Group) Leave(ctx context.Context) error { return g.Client.Leave(ctx) }

// AwaitOthers returns once all members have left, or the context ends. It names those that have not. Leaves after a
// burn do not count, because members that were waiting have already turned to the next epoch.
func (g *Group) AwaitOthers(ctx context.Context, epoch int64) (unfinished []string) {
	unfinished = []string{"the other members"}
	workedAt := time.Now()
	for pause := retryBackoff(); ; {
		advice := g.adviceWhenDone(ctx, epoch)
		if !advice.NoRankWorks {
			workedAt = time.Now()
		}
		if g.endsAlone(advice, time.Since(workedAt)) {
			return nil
		}
		known, _ := g.Client.Groups(ctx)
		for _, group := range known.Groups {
			if group.Name == g.Name && group.Epoch == epoch && group.Fuse != "Burnt" {
				unfinished = notLeft(group)
			}
		}
		if len(unfinished) == 0 || !pause.Wait(ctx) {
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
	for pause := retryBackoff(); ; {
		known, err := g.Client.Groups(ctx)
		if (err == nil && known.Leaving) || !pause.Wait(ctx) {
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

func retryBackoff() *backoff.Backoff {
	return &backoff.Backoff{Initial: 50 * time.Millisecond, Max: time.Second}
}
