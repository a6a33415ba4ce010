package supervise

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
)

const (
	// tick is how often an execution looks at its processes while they end, and at a lease that is late.
	tick = 100 * time.Millisecond
	// interruptDelay is how much later than the command this program may see a Ctrl-C, which a terminal sends to both.
	interruptDelay = 100 * time.Millisecond
)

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

// execution is one run of the command. One loop takes all its events, and never waits for the agent, so that a stalled
// agent cannot delay a signal.
type execution struct {
	*Supervisor
	begunAt time.Time
	lease   *lease
	// exitCodes is nil once the command's first process has exited, with exitCode.
	exitCodes <-chan int
	exitCode  int
	epochEnds chan agent.EpochEnd
	cause     cause
	// burntByVictim is whether the fuse was burnt by a command that had only lost a peer.
	burntByVictim bool
	// saves is whether the command has SaveWithin to end, in place of Grace.
	saves bool

	// endSignal is the latest signal from outside that asked for the end; 0 for none.
	endSignal syscall.Signal
	// senderOwnsDeadline is whether the order to end came from outside.
	senderOwnsDeadline bool
	gotSIGTERM         bool
	// heldSIGTERM is whether a SIGTERM waits until it is known that the command's state is not stale.
	heldSIGTERM bool
	// deletedByForce is whether the pod has no grace period any more, whatever its kubelet does.
	deletedByForce bool

	ending ending
	report report
	// background holds the goroutines that talk to the agent, until ctx ends.
	background sync.WaitGroup
	ctx        context.Context
	cancel     context.CancelFunc
}

func (s *Supervisor) start() (*execution, error) {
	exitCodes, err := s.Command.Start(s.world)
	if err != nil {
		return nil, err
	}
	x := &execution{
		Supervisor: s, begunAt: time.Now(), lease: newLease(s.firstRenewal, max(s.Grace, s.SaveWithin)),
		exitCodes: exitCodes, epochEnds: make(chan agent.EpochEnd, 2),
	}
	x.ctx, x.cancel = context.WithCancel(context.Background())
	x.background.Go(func() { s.Group.HoldLease(x.ctx, s.world.Epoch, x.lease.renew) })
	x.background.Go(func() {
		x.epochEnds <- s.Group.Watch(x.ctx, s.world.Epoch)
		// A forced deletion may follow while the command ends.
		x.epochEnds <- s.Group.Watch(x.ctx, agent.UntilPodDeleted)
	})
	return x, nil
}

// finish returns when all processes of the command have ended, and the agent knows why.
func (x *execution) finish() error {
	defer x.lease.stop()
	defer x.background.Wait()
	defer x.cancel()
	for {
		status := x.lease.status()
		x.onLease(status)
		if x.cause != none {
			if err := x.signalProcesses(status); err != nil {
				return err
			}
		}
		// A signal ends the wait for an absent agent.
		if x.ending.done && (x.report.pending == nil || x.endSignal != 0) {
			x.Command.DrainOutput()
			return nil
		}
		x.awaitEvent(x.cause != none || status.late || status.stale)
	}
}

func (x *execution) awaitEvent(ticks bool) {
	var timer <-chan time.Time
	var reaped <-chan struct{}
	if ticks {
		timer, reaped = time.After(x.ending.untilKill(tick)), x.Command.Reaped()
	}
	select {
	case received := <-x.Signals:
		x.onSignal(received)
	case code := <-x.exitCodes:
		x.onExit(code)
	case end := <-x.epochEnds:
		x.onEpochEnd(end)
	case result := <-x.report.pending:
		x.report = result
	case <-x.report.restarting:
		x.report.restarting = nil
	case <-x.lease.changed:
	case <-reaped:
	case <-timer:
	}
}

func (x *execution) onSignal(received os.Signal) {
	if !asksForTheEnd(received) {
		x.Command.Signal(received)
		return
	}
	x.endSignal = received.(syscall.Signal)
	if received == syscall.SIGTERM && x.isStale(x.lease.status()) {
		x.gotSIGTERM, x.heldSIGTERM = true, true
		return
	}
	if received != syscall.SIGTERM || x.gotSIGTERM {
		x.Command.Signal(received)
	} else if x.ending.terminatedAt.IsZero() {
		// The program gets one SIGTERM for a burn and a termination that come together.
		x.onFirstSIGTERM()
	}
	x.gotSIGTERM = x.gotSIGTERM || received == syscall.SIGTERM
	// A program may take SIGHUP or SIGQUIT for something else, and their senders rarely follow up with SIGKILL.
	x.senderOwnsDeadline = x.senderOwnsDeadline || received == syscall.SIGTERM || received == syscall.SIGINT
}

// isStale returns whether the command may hold state from before a freeze, and has not begun to save it.
func (x *execution) isStale(status leaseStatus) bool {
	return status.stale && !x.senderOwnsDeadline && x.ending.terminatedAt.IsZero()
}

func (x *execution) onLease(status leaseStatus) {
	if x.heldSIGTERM && !status.stale {
		x.heldSIGTERM, x.senderOwnsDeadline = false, true
		x.onFirstSIGTERM()
	}
	if status.terminating && !status.stale && x.SaveWithin > 0 && x.cause == none {
		// A slow preStop hook delays SIGTERM, and the ranks may save and exit with 0 in the meantime.
		x.depart("this pod terminates")
	}
	if status.expired != "" && x.cause == none && !x.senderOwnsDeadline {
		x.Log(status.expired + ": ending the command, so that no rank runs twice")
		x.end(leaseExpired)
	}
}

func (x *execution) onExit(code int) {
	x.exitCodes, x.exitCode = nil, code
	if x.cause != none {
		return
	}
	if x.endSignal == 0 && code == 128+int(syscall.SIGINT) {
		select {
		case received := <-x.Signals:
			x.onSignal(received)
		case <-time.After(interruptDelay):
		}
	}
	x.resetFailuresAfter(time.Since(x.begunAt))
	switch {
	case x.endSignal != 0:
		x.senderOwnsDeadline = !x.heldSIGTERM
		x.end(signalled)
	case code == 0:
		x.end(succeeded)
	default:
		x.end(failed)
	}
}

func (x *execution) onEpochEnd(end agent.EpochEnd) {
	select {
	case code := <-x.exitCodes:
		x.onExit(code)
	default:
	}
	x.deletedByForce = x.deletedByForce || (end.Removed && end.Reason == agent.PodDeleted)
	x.ending.epochIsOver = true
	x.burntByVictim = x.burntByVictim || strings.HasSuffix(end.Reason, afterLostPeer)
	x.allowSave(end)
	switch {
	case x.cause != none:
	case x.senderOwnsDeadline && !x.deletedByForce:
		x.Log(fmt.Sprintf("epoch %d is over (%s); the command was told to end, and keeps the time that it was given",
			x.world.Epoch, end.Reason))
	case end.Removed:
		x.Log(fmt.Sprintf("this pod was removed from %s (%s): ending the command; "+
			"it starts again if a FailureGroup of that name selects the pod", x.world.Group, end.Reason))
		x.end(removed)
	case x.saves && end.Planned:
		x.Log(fmt.Sprintf("epoch %d ends as planned (%s): the command has --save-within (%v) to save and end",
			x.world.Epoch, end.Reason, x.SaveWithin))
		x.end(plannedEnd)
	default:
		x.Log(fmt.Sprintf("epoch %d is over (%s): ending the command", x.world.Epoch, end.Reason))
		x.end(epochOver)
	}
}

func (x *execution) end(why cause) {
	x.resetFailuresAfter(time.Since(x.begunAt))
	x.cause, x.ending.begunAt = why, time.Now()
	if why == failed || why == leaseExpired {
		// An absent agent cannot tell the other members.
		x.closePort()
	}
	x.startReport()
}
