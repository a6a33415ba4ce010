package supervise

import (
	"fmt"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/saving"
)

// tick is how often a machine looks at its processes while they end, and at a lease that is late.
const tick = 100 * time.Millisecond

// cause is why a command ends. The first one counts.
type cause int

const (
	// none means that the command runs.
	none cause = iota
	// epochOver means that the fuse has burnt, or a later epoch has begun.
	epochOver
	// removed means that the pod is no member any more.
	removed
	// leaseExpired means that the agent is lost, or cut off from its group.
	leaseExpired
	// succeeded means that the command has exited with 0 by itself.
	succeeded
	// failed means that it has exited with another code by itself.
	failed
	// signalled means that it has exited after a signal from outside.
	signalled
	// plannedEnd means that the fuse has burnt because a member leaves or joins. It needs SaveWithin.
	plannedEnd
	// departing means that the end of this pod ends the epoch for all members. It needs SaveWithin.
	departing
)

// The events of a machine, beside agent.Answer, agent.EpochEnd, saving.Look, a syscall.Signal from outside, and nil for
// a timer.
type (
	// exitedWith is the exit code of the command's first process.
	exitedWith int
	// exitedUnasked is a server's exit with 0 that nothing in its pod has asked for.
	exitedUnasked struct{}
	// rankFailed is the exit code that counts for a command whose rank has failed, whatever its own will be.
	rankFailed int
	// announced says that the agent knows that the command's lifelines may close.
	announced struct{}
	// processesLeft follows every other event once there is a cause.
	processesLeft int
)

// actions are what the caller of step has to do.
type actions struct {
	// forward is a signal for the first process, or 0. terminate and kill are for all processes.
	forward         syscall.Signal
	terminate, kill bool
	// stop is SIGSTOP for all processes, and stopLaunchers for these. resume undoes both, before any other signal.
	stop, resume  bool
	stopLaunchers []int
	// look asks for a saving.Look.
	look bool
	logs []string
	// err says that a process cannot be killed.
	err error
}

// machine decides when one run of the command gets its signals. It is a value without clock, goroutine or I/O.
type machine struct {
	grace, saveWithin, wait time.Duration
	world                   ranks.World

	lease lease
	hard  hardLease
	cause cause
	ending
	hold hold
	// stopped is whether all processes have got SIGSTOP, and no SIGCONT.
	stopped  bool
	exited   bool
	exitCode int
	byRank   bool
	// saves is whether the command has saveWithin to end, in place of grace.
	saves bool
	// fenced is whether no SIGTERM from outside lifts the deadline: the pod was deleted by force, or may be, unheard.
	fenced                                bool
	epochIsOver, burntByVictim, requested bool
	// hung is whether the epoch is over because of a hang, and hungFor how long that had lasted.
	hung    bool
	hungFor time.Duration

	// endSignal is the latest signal from outside that asked for the end; 0 for none.
	endSignal                                    syscall.Signal
	gotSIGTERM, holdsSIGTERM, senderOwnsDeadline bool

	// now and out are those of the current step.
	now time.Time
	out actions
}

// step returns the state after an event, and what to do now.
func (m machine) step(event any, now time.Time) (machine, actions) {
	m.now, m.out = now, actions{}
	m.lease.wake(now)
	held, killed := m.hold.active, m.killed
	switch e := event.(type) {
	case agent.Answer:
		m.lease.renew(e)
		m.hard.renew(e, now)
	case agent.EpochEnd:
		m.onEpochEnd(e)
	case syscall.Signal:
		m.onSignal(e)
	case exitedWith:
		m.onExit(int(e), e == 0)
	case exitedUnasked:
		m.onExit(0, m.lease.isTerminating())
	case rankFailed:
		if m.cause == none && m.endSignal == 0 && !m.lease.isTerminating() {
			m.exitCode, m.byRank = int(e), true
			m.end(failed)
		}
	case announced:
		m.announced = true
	case saving.Look:
		m.onLook(e)
	case processesLeft:
		m.signalProcesses(int(e))
	}
	m.checkLease()
	if !killed {
		m.stopOrResume(held)
	}
	return m, m.out
}

// stopOrResume keeps an overdue command from writing. held is whether a hold may have stopped launchers before this step.
func (m *machine) stopOrResume(held bool) {
	overdue := m.lease.isOverdue()
	if overdue && !m.stopped && !m.killed {
		m.log("this pod was frozen past its fence time: stopping the command, which goes on only if epoch %d still holds",
			m.world.Epoch)
	}
	m.out.stop, m.out.resume = overdue, !overdue && !m.killed && (m.stopped || held && !m.hold.active)
	m.stopped = overdue
}

// wakeAt returns when the next step is due if no event comes; zero for never.
func (m *machine) wakeAt() time.Time { return m.hard.limit(m.nextTick(), m.now) }

func (m *machine) nextTick() time.Time {
	switch {
	case m.cause == none && !m.lease.isLate() && !m.lease.isStale():
		return m.lease.lateAt()
	case m.killAt.IsZero() || m.killed || m.done:
		return m.now.Add(tick)
	}
	return m.now.Add(min(max(m.killAt.Sub(m.now), time.Millisecond), tick))
}

// onSignal leaves the first SIGTERM to checkLease, which holds it back while the command's state may be stale.
func (m *machine) onSignal(received syscall.Signal) {
	if asksForTheEnd(received) {
		m.endSignal = received
	}
	switch {
	case received != syscall.SIGTERM:
		// A program may take SIGHUP or SIGQUIT for something else, and their senders rarely follow up with SIGKILL.
		m.out.forward, m.senderOwnsDeadline = received, m.senderOwnsDeadline || received == syscall.SIGINT
	case !m.gotSIGTERM:
		m.gotSIGTERM, m.holdsSIGTERM = true, true
	case !m.holdsSIGTERM:
		m.out.forward = received
	}
}

// isStale returns whether the command may hold state from before a freeze. A save on SIGTERM that began before the
// freeze may go on until the fence time.
func (m *machine) isStale() bool {
	return m.lease.isOverdue() || m.lease.isStale() && !m.senderOwnsDeadline && !m.terminated
}

func (m *machine) checkLease() {
	if m.hard.hasExpired(m.now) {
		if m.cause == none {
			m.end(leaseExpired)
		}
		return
	}
	if m.holdsSIGTERM && !m.isStale() {
		m.holdsSIGTERM, m.senderOwnsDeadline = false, true
		// The program gets one SIGTERM for a burn and a termination that come together.
		if m.depart("got SIGTERM"); !m.saves && !m.terminated {
			m.out.forward = syscall.SIGTERM
		}
	}
	if m.lease.isTerminating() && !m.lease.isStale() {
		// A slow preStop hook delays SIGTERM, and the ranks may save and exit with 0 in the meantime.
		m.depart("this pod terminates")
	}
	if why := m.lease.whyExpired(); why != "" && m.cause == none && (!m.senderOwnsDeadline || m.isStale()) {
		m.log("%s: ending the command, so that no rank runs twice", why)
		m.fenced = !m.lease.latest.Over && !m.lease.isTerminating()
		m.end(leaseExpired)
	}
}

// depart burns the fuse before the command gets SIGTERM, under saveWithin. Otherwise the program's reaction could reach
// the other ranks first, and their exits would count as failures or as finished work.
func (m *machine) depart(why string) {
	if m.saveWithin > 0 && m.cause == none {
		m.log("%s: ending epoch %d as planned, so that all members save", why, m.world.Epoch)
		m.saves = true
		m.end(departing)
	}
}

func (m *machine) onExit(code int, succeeds bool) {
	if m.exited = true; !m.byRank {
		m.exitCode = code
	}
	switch {
	case m.cause != none:
	case m.endSignal != 0:
		m.senderOwnsDeadline, m.announced = !m.holdsSIGTERM, true
		m.end(signalled)
	case succeeds:
		m.end(succeeded)
	default:
		m.end(failed)
	}
}

func (m *machine) onEpochEnd(end agent.EpochEnd) {
	m.epochIsOver, m.burntByVictim = true, m.burntByVictim || end.ByVictim
	m.requested, m.hung = m.requested || end.Requested, m.hung || end.ByHang
	m.hungFor = max(m.hungFor, end.HungFor)
	cutOff := end.ByIsolation && m.cause == none && !m.senderOwnsDeadline && !m.lease.isTerminating()
	m.fenced = m.fenced || cutOff || (end.Removed && end.Reason == agent.PodDeleted)
	// The processes that are left of a command that has just exited may save too.
	ranUntilNow := m.cause == none || m.cause == succeeded || m.cause == failed
	if m.saveWithin > 0 && (end.Planned || end.Unexplained) && ranUntilNow {
		m.saves, m.killAt = true, time.Time{}
	}
	switch {
	case m.cause != none:
	case m.senderOwnsDeadline && !m.fenced:
		m.log("epoch %d is over (%s); the command was told to end, and keeps the time that it was given",
			m.world.Epoch, end.Reason)
	case end.Removed:
		m.log("this pod was removed from %s (%s): ending the command; "+
			"it starts again if a FailureGroup of that name selects the pod", m.world.Group, end.Reason)
		m.end(removed)
	case m.saves && end.Planned:
		m.log("epoch %d ends as planned (%s): the command has --save-within (%v) to save and end",
			m.world.Epoch, end.Reason, m.saveWithin)
		m.end(plannedEnd)
	default:
		m.log("epoch %d is over (%s): ending the command", m.world.Epoch, end.Reason)
		m.end(epochOver)
	}
}

func (m *machine) end(why cause) { m.cause, m.endBegunAt = why, m.now }

func (m *machine) log(format string, values ...any) {
	m.out.logs = append(m.out.logs, fmt.Sprintf(format, values...))
}
