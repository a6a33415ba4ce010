package supervise

import (
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
)

// exitLead dates a failure without a traceback back: a process's connections close before its parent learns of its
// end.
const exitLead = 50 * time.Millisecond

// reportExit reports a command that ended by itself.
func (s *Supervisor) reportExit(code int, exited time.Time, burntFuse bool) {
	s.Command.AwaitOutput()
	began, lines := s.Command.Traceback()
	if began.IsZero() {
		began, lines = exited.Add(-exitLead), s.Command.ErrorLines()
	}
	s.sendFailure(began, agent.Failure{ExitCode: code, ErrorLines: lines, BurntFuse: burntFuse})
}

// reportIfFailing reports a command that still runs after a traceback. The members that it took down may have ended
// sooner.
func (s *Supervisor) reportIfFailing() {
	if began, lines := s.Command.Traceback(); !began.IsZero() {
		s.sendFailure(began, agent.Failure{ErrorLines: lines})
	}
}

func (s *Supervisor) sendFailure(began time.Time, failure agent.Failure) {
	failure.Epoch, failure.GiveUpAfter = s.world.Epoch, s.GiveUpAfter
	failure.AgeMilliseconds = time.Since(began).Milliseconds()
	s.Group.Report(failure)
}

// logFirstError logs the error that ended the previous epoch, and returns whether the job is given up.
func (s *Supervisor) logFirstError() bool {
	if s.world.Epoch < 2 {
		return false
	}
	first := s.Group.FirstError()
	if first.Pod != "" {
		s.Log(first.String())
	}
	return first.GivenUp && s.GiveUpAfter > 0
}

func (s *Supervisor) giveUp() state {
	s.Log(fmt.Sprintf("the job has failed %d times with the same exit code at the same step: "+
		"ending with exit code %d; fix the cause, and start it again", s.GiveUpAfter, ExitGivenUp))
	s.leave()
	s.code = ExitGivenUp
	return exited
}
