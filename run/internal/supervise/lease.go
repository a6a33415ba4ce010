package supervise

import (
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
)

// wakingTime is how long a command that wakes after its fence time stays stopped for its agent to confirm the epoch.
const wakingTime = 5 * time.Second

// lease is a command's right to run. The agent renews it several times within the epoch's longest detection timeout.
// Once it has expired, the other members may go on without this pod after the fence time: that timeout plus the grace.
type lease struct {
	grace  time.Duration
	latest agent.Answer
	// now is the last time at which this process is known to have run.
	now, renewedAt time.Time
	// frozenFor is not 0 from the end of a freeze, at wokeAt, until the agent has confirmed the epoch.
	frozenFor                 time.Duration
	wokeAt, fenceBeforeFreeze time.Time
}

// wake starts the timeout again after a freeze: the agent could not be heard, and the whole job may have been suspended
// and may now go on.
func (l *lease) wake(now time.Time) {
	if gap := now.Sub(l.now); l.timeout() > 0 && gap >= l.timeout() {
		if !l.isStale() {
			l.fenceBeforeFreeze = l.fenceAt()
		}
		l.frozenFor, l.wokeAt, l.renewedAt = l.frozenFor+gap, now, now
	}
	l.now = now
}

func (l *lease) renew(answer agent.Answer) {
	switch {
	case answer.TimeoutMilliseconds < 0:
		l.latest.Over = answer.Over
		return
	case l.frozenFor == 0 || l.now.Sub(l.wokeAt) < l.period():
		// The agent may have written the first renewals after a freeze before it knew of it.
	case answer.Intact:
		l.frozenFor = 0
	case answer.TimeoutMilliseconds > 0:
	case !l.isOverdue():
		// The pod is no member any more, but the others still wait for its command.
		l.frozenFor = 0
	default:
		answer.Over = true
	}
	l.latest, l.renewedAt = answer, l.now
}

// whyExpired is empty while the command may run.
func (l *lease) whyExpired() string {
	switch {
	case l.latest.Over:
		return "the group has moved on from this epoch"
	case l.timeout() > 0 && l.latest.SilenceMilliseconds >= l.latest.TimeoutMilliseconds:
		return fmt.Sprintf("the agent has heard too few other members for %v", l.timeout())
	case l.isAgentLost():
		return fmt.Sprintf("the agent has been silent for %v", min(l.timeout(), l.untilFence()))
	case l.isOverdue() && l.now.Sub(l.wokeAt) >= wakingTime:
		return "this pod was frozen past its fence time, and no member confirms its epoch"
	}
	return ""
}

func (l *lease) isAgentLost() bool {
	return !l.latest.Over && l.timeout() > 0 && l.now.Sub(l.renewedAt) >= min(l.period()+l.timeout(), l.untilFence())
}

// isTerminating returns whether the kubelet has begun to end the pod. In such a pod the agent outlives the command.
func (l *lease) isTerminating() bool { return l.latest.Terminating && !l.isAgentLost() }

// isStale returns whether this process has woken from a freeze, and the group may have gone on without it.
func (l *lease) isStale() bool { return l.frozenFor > 0 }

// isOverdue returns whether it is stale past its fence time, so that another pod may have taken its rank.
func (l *lease) isOverdue() bool { return l.isStale() && !l.now.Before(l.fenceBeforeFreeze) }

func (l *lease) isLate() bool { return l.timeout() > 0 && !l.now.Before(l.lateAt()) }

func (l *lease) lateAt() time.Time { return l.afterRenewal(min(2*l.period(), l.untilFence())) }

// fenceAt is when the command must have been killed: the fence time after the agent last heard its peers.
func (l *lease) fenceAt() time.Time { return l.afterRenewal(l.untilFence()) }

func (l *lease) untilFence() time.Duration {
	return l.timeout() + l.grace - milliseconds(l.latest.SilenceMilliseconds)
}

// afterRenewal returns zero for a command that needs no lease.
func (l *lease) afterRenewal(span time.Duration) time.Time {
	if l.timeout() == 0 {
		return time.Time{}
	}
	return l.renewedAt.Add(span)
}

func (l *lease) timeout() time.Duration { return milliseconds(l.latest.TimeoutMilliseconds) }

func (l *lease) period() time.Duration { return milliseconds(l.latest.PeriodMilliseconds) }

func milliseconds(count int64) time.Duration { return time.Duration(count) * time.Millisecond }
