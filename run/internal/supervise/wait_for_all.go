package supervise

import (
	"context"
	"fmt"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

// awaitOthers keeps a member that has left until all have. If the epoch ends first, the command starts again with the
// others.
func (s *Supervisor) awaitOthers() state {
	end := s.awaitOthersOrEpochEnd()
	if end.ByLeave {
		s.Log("the command is done, but its leave has burnt the fuse: ending without the others; " +
			"to wait for them, set onLeave: Continue")
	} else if end != (agent.EpochEnd{}) && !end.Removed {
		s.Log(fmt.Sprintf("epoch %d is over (%s) before all were done: the command starts again with the others",
			s.world.Epoch, end.Reason))
		s.code = ExitOwn
		s.Lifeline.Restarted()
		return waiting
	}
	return exited
}

// awaitOthersOrEpochEnd returns the zero value if all are done, the limit has passed, or a signal asks for the end.
func (s *Supervisor) awaitOthersOrEpochEnd() agent.EpochEnd {
	s.Log(fmt.Sprintf("the command is done: waiting up to %v for the other members", s.Wait))
	untilSignal, release := SignalContext(s.Signals)
	defer release()
	ctx, cancel := context.WithTimeout(untilSignal, s.Wait)
	s.Group.Pause(ctx, s.world.Epoch)
	over := make(chan agent.EpochEnd, 1)
	go func() {
		defer cancel()
		over <- s.Group.Watch(ctx, s.world.Epoch)
	}()
	unfinished := s.Group.AwaitOthers(ctx, s.world.Epoch)
	cancel()
	end := <-over
	if len(unfinished) == 0 || untilSignal.Err() != nil {
		return agent.EpochEnd{}
	}
	if end == (agent.EpochEnd{}) {
		s.Log(fmt.Sprintf("not done after %v: %s; ending without them; raise --wait to wait longer",
			s.Wait, ranks.AbbreviateNames(unfinished)))
	}
	return end
}
