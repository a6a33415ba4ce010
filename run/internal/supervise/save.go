package supervise

import (
	"fmt"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
)

// onFirstSIGTERM handles the SIGTERM from outside, for a command that has had none. With SaveWithin, the fuse burns
// before the command gets it: otherwise the program's reaction could reach the other ranks first, and their exits would
// count as failures or as finished work.
func (x *execution) onFirstSIGTERM() {
	switch {
	case x.saves:
		// signalProcesses sends it.
	case x.SaveWithin > 0 && x.cause == none:
		x.depart("got SIGTERM")
	default:
		x.Command.Signal(syscall.SIGTERM)
	}
}

func (x *execution) depart(why string) {
	x.Log(fmt.Sprintf("%s: ending epoch %d as planned, so that all members save", why, x.world.Epoch))
	x.saves = true
	x.end(departing)
}

func (x *execution) announceDeparture() {
	if _, err := x.Group.Burn(x.ctx, x.world.Epoch, agent.ReasonDeparts); err != nil {
		x.Log("the agent did not answer, so only the operator can tell the other members to save: " +
			"check that the job goes on, and from which checkpoint")
	}
}

// allowSave gives the command SaveWithin if the end of its epoch is planned, or may be. That includes the processes
// that are left of a command that has exited just before.
func (x *execution) allowSave(end agent.EpochEnd) {
	ranUntilNow := x.cause == none || x.cause == succeeded || x.cause == failed
	if x.SaveWithin > 0 && (end.Planned || end.Unexplained) && ranUntilNow {
		x.saves, x.ending.killAt = true, time.Time{}
	}
}

// timeToEnd returns the time between SIGTERM and SIGKILL, and the option that sets it.
func (x *execution) timeToEnd() (option string, limit time.Duration) {
	if x.saves && !x.deletedByForce {
		return "--save-within", x.SaveWithin
	}
	return "--grace", x.Grace
}
