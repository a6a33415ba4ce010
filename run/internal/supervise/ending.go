package supervise

import (
	"fmt"
	"time"
)

const (
	// reportTimeout is how long SIGTERM waits until the agent knows that the command's lifelines may close.
	reportTimeout = time.Second
	// slowEndTime is how long processes may take to end before a log line says so.
	slowEndTime = 5 * time.Second
)

// ending is the progress of the end of a command's processes.
type ending struct {
	begunAt time.Time
	// terminatedAt and killedAt are zero until the signal was sent, and killAt while no SIGKILL is planned.
	terminatedAt, killAt, killedAt time.Time
	epochIsOver                    bool
	loggedSlowEnd                  bool
	// done is whether no process is left.
	done bool
}

// untilKill returns the time until SIGKILL is due, if that is less than the limit.
func (e *ending) untilKill(limit time.Duration) time.Duration {
	if e.killAt.IsZero() || !e.killedAt.IsZero() || e.done {
		return limit
	}
	return min(max(time.Until(e.killAt), time.Millisecond), limit)
}

// signalProcesses sends the signals that are due. It returns an error if a process cannot be killed.
func (x *execution) signalProcesses(status leaseStatus) error {
	e, now := &x.ending, time.Now()
	left := 0
	if !e.done {
		left = x.Command.Running()
	}
	if left == 0 {
		e.done = x.exitCodes == nil
		return nil
	}
	mayTerminate := x.report.restarting == nil || now.Sub(e.begunAt) >= reportTimeout || status.late
	outside := (x.senderOwnsDeadline || status.terminating) && !x.deletedByForce
	switch {
	case !e.killedAt.IsZero():
		x.Command.Kill()
		return x.awaitTeardown(left, now)
	case !e.killAt.IsZero() && !now.Before(e.killAt):
		option, limit := x.timeToEnd()
		x.kill(fmt.Sprintf("%s did not end within %s (%v): sending SIGKILL; raise %[2]s if a save needs longer",
			processes(left), option, limit), now)
	case x.isStale(status):
		if e.epochIsOver || status.expired != "" {
			x.kill(fmt.Sprintf("this pod was frozen, and its epoch is over: sending SIGKILL without --grace, "+
				"so that %s cannot save stale state over a newer checkpoint", processes(left)), now)
		}
	case outside:
		e.killAt = time.Time{}
		if x.saves && mayTerminate {
			// A save may need all ranks, so this one does not wait for the kubelet's SIGTERM.
			x.terminate(now)
		}
		x.awaitOutsideDeadline(left, now)
	case e.terminatedAt.IsZero() && !status.fenceAt.IsZero() && !now.Before(status.fenceAt):
		x.kill(fmt.Sprintf("the fence time has passed, and with it --grace (%v): sending SIGKILL to %s",
			x.Grace, processes(left)), now)
	case mayTerminate:
		x.terminate(now)
		x.planKill(status, now)
	}
	return nil
}

func (x *execution) planKill(status leaseStatus, now time.Time) {
	if e := &x.ending; e.killAt.IsZero() {
		_, limit := x.timeToEnd()
		e.killAt = now.Add(limit)
		if !status.fenceAt.IsZero() && status.fenceAt.Before(e.killAt) {
			e.killAt = status.fenceAt
		}
	}
}

// awaitOutsideDeadline leaves the command's first process to the sender, and ends those that it has left behind.
func (x *execution) awaitOutsideDeadline(left int, now time.Time) {
	e := &x.ending
	if x.exitCodes == nil || !e.terminatedAt.IsZero() {
		x.terminate(now)
	}
	if !e.loggedSlowEnd && now.Sub(e.begunAt) >= slowEndTime {
		e.loggedSlowEnd = true
		x.Log(fmt.Sprintf("waiting for %s; the order to end came from outside, so its sender sets the deadline, "+
			"and --grace does not apply", processes(left)))
	}
}

// awaitTeardown waits for killed processes. The kernel may need a minute to release their pinned memory.
func (x *execution) awaitTeardown(left int, now time.Time) error {
	e := &x.ending
	if now.Sub(e.killedAt) >= max(x.Wait, slowEndTime) {
		return fmt.Errorf("%s did not end within --wait (%v) after SIGKILL, and may hang in the kernel: "+
			"ending without a restart; check the node", processes(left), x.Wait)
	}
	if !e.loggedSlowEnd && now.Sub(e.killedAt) >= slowEndTime {
		e.loggedSlowEnd = true
		x.Log(fmt.Sprintf("the kernel has not yet ended %s after SIGKILL: waiting up to --wait (%v)",
			processes(left), x.Wait))
	}
	return nil
}

func (x *execution) terminate(now time.Time) {
	x.Command.Terminate()
	if x.ending.terminatedAt.IsZero() {
		x.ending.terminatedAt = now
	}
}

func (x *execution) kill(reason string, now time.Time) {
	x.Command.Kill()
	x.ending.killedAt, x.ending.loggedSlowEnd = now, false
	x.Log(reason)
}

func processes(count int) string {
	if count == 1 {
		return "1 process of the command"
	}
	return fmt.Sprintf("%d processes of the command", count)
}
