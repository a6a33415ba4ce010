package supervise

import (
	"context"
	"fmt"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

// maxBarrierMembers is the size up to which every agent learns of every leave.
const maxBarrierMembers = 64

// awaitOthers is the exit barrier of a member that has left. If the epoch ends first, the command starts again with the others.
func (s *Supervisor) awaitOthers(world ranks.World) life {
	if err := s.Command.End(); err != nil {
		s.Log(err.Error())
	} else if len(world.Hosts) > maxBarrierMembers {
		s.Log(fmt.Sprintf("the command is done, but --wait-for-all works with at most %d members: ending without the others", maxBarrierMembers))
	} else if end := s.waitAtBarrier(world); end.ByLeave {
		s.Log("the command is done, but its leave has burnt the fuse: ending without the others; --wait-for-all needs onLeave: Continue")
	} else if end != (agent.EpochEnd{}) && !end.Removed {
		s.Log(fmt.Sprintf("epoch %d is over (%s) before all were done: the command starts again with the others", world.Epoch, end.Reason))
		return life{code: ExitOwn}
	}
	s.Lifeline.Close()
	return life{final: true}
}

// waitAtBarrier returns why the epoch ended; the zero value if all are done, the limit has passed, or a signal asks for the end.
func (s *Supervisor) waitAtBarrier(world ranks.World) agent.EpochEnd {
	s.Log(fmt.Sprintf("the command is done: waiting up to %v for the other members", s.ExitBarrier))
	told, release := UntilTold(s.Signals)
	defer release()
	ctx, cancel := context.WithTimeout(told, s.ExitBarrier)
	over := make(chan agent.EpochEnd, 1)
	go func() {
		defer cancel()
		over <- s.Group.Watch(ctx, world.Epoch)
	}()
	unfinished := s.Group.AwaitOthers(ctx, world.Epoch)
	cancel()
	end := <-over
	if len(unfinished) == 0 || told.Err() != nil {
		return agent.EpochEnd{}
	}
	if end == (agent.EpochEnd{}) {
		s.Log(fmt.Sprintf("not done after %v: %s; ending without them; raise --wait to wait longer", s.ExitBarrier, ranks.AbbreviateNames(unfinished)))
	}
	return end
}
