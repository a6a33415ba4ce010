package supervise

import (
	"fmt"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
)

// lease is a command's right to run. The agent renews it several times within the epoch's longest detection timeout.
// Once it has expired, the other members may go on without this pod after the fence time: that timeout plus the grace.
//
// Renewals wake no other goroutine, which keeps a healthy job's supervisor idle.
type lease struct {
	grace time.Duration
	// changed receives a value when status may be different, or when a renewal is late.
	changed chan struct{}

	mutex     sync.Mutex
	latest    agent.Answer
	renewedAt time.Time
	lateTimer *time.Timer
	// awakeAt is the last time at which this process is known to have run.
	awakeAt time.Time
	// frozenFor is not 0 from the end of a freeze, at wokeAt, until the agent has confirmed the epoch.
	frozenFor time.Duration
	wokeAt    time.Time
}

// leaseStatus is a lease at one moment.
type leaseStatus struct {
	// expired says why the command must end; it is empty while the command may run.
	expired string
	// late is whether the status can change without a renewal.
	late bool
	// stale is whether this process has woken from a freeze, and the group may have gone on without it.
	stale bool
	// terminating is whether the kubelet has begun to end the pod.
	terminating bool
	// fenceAt is when the command must have been killed; zero for no limit.
	fenceAt time.Time
}

func newLease(first agent.Answer, grace time.Duration) *lease {
	l := &lease{grace: grace, changed: make(chan struct{}, 1), awakeAt: time.Now()}
	l.lateTimer = time.AfterFunc(time.Hour, l.notify)
	l.renew(first)
	return l
}

func (l *lease) renew(answer agent.Answer) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	now, before, frozenBefore := time.Now(), l.latest, l.frozenFor
	l.detectFreeze(now)
	if answer.TimeoutMilliseconds < 0 {
		l.latest.Over = answer.Over
	} else {
		l.confirmAfterFreeze(&answer, now)
		l.latest, l.renewedAt = answer, now
		if l.lateTimer.Stop(); l.timeout() > 0 {
			l.lateTimer.Reset(l.lateAfter())
		}
	}
	if l.latest != before || l.frozenFor != frozenBefore {
		l.notify()
	}
}

// confirmAfterFreeze ignores the first renewals, which the agent may have written before it knew of the freeze.
func (l *lease) confirmAfterFreeze(answer *agent.Answer, now time.Time) {
	switch {
	case l.frozenFor == 0 || now.Sub(l.wokeAt) < l.period():
	case answer.Intact:
		l.frozenFor = 0
	case answer.TimeoutMilliseconds > 0:
	case l.frozenFor < l.timeout()+l.grace:
		// The pod is no member any more, but the others still wait for its command.
		l.frozenFor = 0
	default:
		answer.Over = true
	}
}

func (l *lease) status() leaseStatus {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	now := time.Now()
	l.detectFreeze(now)
	status := leaseStatus{stale: l.frozenFor > 0, terminating: l.latest.Terminating}
	timeout, age, silence := l.timeout(), now.Sub(l.renewedAt), milliseconds(l.latest.SilenceMilliseconds)
	if timeout > 0 {
		status.late = age >= l.lateAfter()
		status.fenceAt = l.renewedAt.Add(timeout + l.grace - silence)
	}
	switch {
	case l.latest.Over:
		status.expired = "the group has moved on from this epoch"
	case timeout > 0 && age >= l.period()+timeout:
		status.expired = fmt.Sprintf("the agent has been silent for %v", timeout)
		// The agent's container alone was ended, because in a pod that terminates it outlives the command.
		status.terminating = false
	case timeout > 0 && silence >= timeout:
		status.expired = fmt.Sprintf("the agent has heard too few other members for %v", timeout)
	}
	return status
}

// detectFreeze starts the timeout again after a freeze: the agent could not be heard, and the whole job may have been
// suspended and may now go on.
func (l *lease) detectFreeze(now time.Time) {
	if gap := now.Sub(l.awakeAt); l.timeout() > 0 && gap >= l.timeout() {
		l.frozenFor, l.wokeAt, l.renewedAt = l.frozenFor+gap, now, now
		l.lateTimer.Reset(l.lateAfter())
	}
	l.awakeAt = now
}

func (l *lease) stop() { l.lateTimer.Stop() }

func (l *lease) notify() {
	select {
	case l.changed <- struct{}{}:
	default:
	}
}

func (l *lease) timeout() time.Duration { return milliseconds(l.latest.TimeoutMilliseconds) }

func (l *lease) period() time.Duration { return milliseconds(l.latest.PeriodMilliseconds) }

func (l *lease) lateAfter() time.Duration { return 2 * l.period() }

func milliseconds(count int64) time.Duration { return time.Duration(count) * time.Millisecond }
