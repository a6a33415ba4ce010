package supervise

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

const (
	// reportTimeout is how long SIGTERM waits until the agent knows that the command's lifelines may close.
	reportTimeout = time.Second
	// slowEndTime is how long processes may take to end before a log line says so.
	slowEndTime = 5 * time.Second
	// leastTeardownTime is how long killed processes get to end when --wait is shorter. Without it, a short --wait would
	// make an ordinary end look like a hang in the kernel.
	leastTeardownTime = 5 * time.Second
)

// ending is the progress of the end of a command's processes.
type ending struct {
	endBegunAt time.Time
	// killAt is the deadline for SIGKILL, or the time at which it was sent. It is zero while none is planned.
	// A SIGTERM from outside moves it to liftedKillAt, and a forced deletion brings it back.
	killAt, liftedKillAt time.Time
	// done is whether no process is left.
	announced, terminated, killed, done bool
	loggedSlowEnd                       bool
}

// signalProcesses chooses the signals that are due for that many processes.
func (m *machine) signalProcesses(left int) {
	mayTerminate := m.announced || m.now.Sub(m.endBegunAt) >= reportTimeout || m.lease.isLate()
	option, limit := "--grace", m.grace
	if m.saves && !m.fenced {
		option, limit = "--save-within", m.saveWithin
	}
	switch {
	case left == 0:
		m.done = m.exited
	case m.killed:
		m.awaitTeardown(left)
	case m.hard.hasExpired(m.now):
		m.kill("neither the other members nor the operator have answered this pod for %v, so it may have been replaced: "+
			"sending SIGKILL to %s without --grace; check the pod's agent and network, and the operator",
			m.hard.length, processes(left))
	case m.hasPassed(m.killAt):
		m.kill("%s did not end within %s (%v): sending SIGKILL; raise %[2]s if a save needs longer",
			processes(left), option, limit)
	case m.isStale():
		if m.epochIsOver || m.lease.whyExpired() != "" {
			m.kill("this pod was frozen, and its epoch is over: sending SIGKILL without --grace, "+
				"so that %s cannot save stale state over a newer checkpoint", processes(left))
		}
	case (m.senderOwnsDeadline || m.lease.isTerminating()) && !m.fenced:
		// The first process is left to the sender, unless all ranks save: a save may need this one.
		m.out.terminate = m.exited || m.terminated || (m.saves && mayTerminate)
		m.killAt, m.liftedKillAt = time.Time{}, cmp.Or(m.liftedKillAt, m.killAt)
		m.logIfSlow(m.endBegunAt, "waiting for %s; the order to end came from outside, "+
			"so its sender sets the deadline, and --grace does not apply", processes(left))
	case !m.terminated && m.hasPassed(m.lease.fenceAt()):
		m.kill("the fence time has passed, and with it --grace (%v): sending SIGKILL to %s", m.grace, processes(left))
	case mayTerminate:
		if m.out.terminate = true; m.killAt.IsZero() {
			limits := []time.Time{m.now.Add(limit), m.lease.fenceAt(), m.liftedKillAt}
			m.killAt = slices.MinFunc(slices.DeleteFunc(limits, time.Time.IsZero), time.Time.Compare)
		}
	}
	if m.holdsForSave() {
		m.out.terminate = false
	}
	m.terminated = m.terminated || m.out.terminate
}

func (m *machine) hasPassed(deadline time.Time) bool {
	return !deadline.IsZero() && !m.now.Before(deadline)
}

// awaitTeardown waits for killed processes. The kernel may need a minute to release their pinned memory.
func (m *machine) awaitTeardown(left int) {
	if m.out.kill = true; m.now.Sub(m.killAt) >= max(m.wait, leastTeardownTime) {
		m.out.err = fmt.Errorf("%s did not end within --wait (%v) after SIGKILL, and may hang in the kernel: "+
			"ending without a restart; check the node", processes(left), m.wait)
		return
	}
	m.logIfSlow(m.killAt, "the kernel has not yet ended %s after SIGKILL: waiting up to --wait (%v)",
		processes(left), m.wait)
}

func (m *machine) logIfSlow(since time.Time, format string, values ...any) {
	if !m.loggedSlowEnd && m.now.Sub(since) >= slowEndTime {
		m.loggedSlowEnd = true
		m.log(format, values...)
	}
}

func (m *machine) kill(format string, values ...any) {
	m.out.kill, m.killed, m.killAt, m.loggedSlowEnd = true, true, m.now, false
	m.log(format, values...)
}

func processes(count int) string {
	if count == 1 {
		return "1 process of the command"
	}
	return fmt.Sprintf("%d processes of the command", count)
}
