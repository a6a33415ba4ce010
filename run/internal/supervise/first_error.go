package supervise

import (
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

// exitLead dates a failure without a traceback back: a process's connections close before its parent learns of its end.
const exitLead = 50 * time.Millisecond

// reportExit reports a command that ended by itself.
func (s *Supervisor) reportExit(world ranks.World, code int, exited time.Time, burntFuse bool) {
	s.Command.AwaitOutput()
	began, lines := s.Command.Traceback()
	if began.IsZero() {
		began, lines = exited.Add(-exitLead), s.Command.ErrorLines()
	}
	s.report(world, began, agent.Failure{ExitCode: code, ErrorLines: lines, BurntFuse: burntFuse})
}

// reportIfFailing reports a command that still runs after a traceback. The members that it took down may have ended sooner.
func (s *Supervisor) reportIfFailing(world ranks.World) {
	if began, lines := s.Command.Traceback(); !began.IsZero() {
		s.report(world, began, agent.Failure{ErrorLines: lines})
	}
}

func (s *Supervisor) report(world ranks.World, began time.Time, failure agent.Failure) {
	failure.Epoch, failure.AgeMilliseconds, failure.GiveUpAfter = world.Epoch, time.Since(began).Milliseconds(), s.GiveUpAfter
	s.Group.Report(failure)
}

// logFirstError logs the error that ended the previous epoch, and returns whether the job is given up.
func (s *Supervisor) logFirstError(world ranks.World) bool {
	if world.Epoch < 2 {
		return false
	}
	first := s.Group.FirstError()
	if first.Pod != "" {
		s.Log(first.String())
	}
	return first.GivenUp && s.GiveUpAfter > 0
}

func (s *Supervisor) giveUp() int {
	s.Log(fmt.Sprintf("the job has failed %d times with the same exit code at the same step: ending with exit code %d; fix the cause, and start it again",
		s.GiveUpAfter, ExitGivenUp))
	s.leave()
	s.Lifeline.Close()
	return ExitGivenUp
}
