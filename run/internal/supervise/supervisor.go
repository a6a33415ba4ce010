// Package supervise starts a command when its group is intact, ends it when the fuse burns, and starts it again in the
// next epoch.
//
// Supervisor is the loop across epochs. An execution is one run of the command, until its last process has ended, and
// a machine decides about its signals. The lease ends a command whose agent is lost, so that the group can go on.
// Until then, the supervisor port tells the other members that the command outlives its agent.
package supervise

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rendezvous"
)

const (
	// steadyTime is how long a command runs until its earlier failures are forgotten. A final hang does not count.
	steadyTime = 10 * time.Minute
	// preStopTimeout is how long to wait for the preStop hook, which a busy kubelet runs some time after its SIGTERM.
	preStopTimeout = time.Second
)

// state is what a Supervisor does.
type state int

const (
	// waiting means that no command runs, and the supervisor waits for an epoch.
	waiting state = iota
	// running means that a process of the command runs.
	running
	// pausing means that the command has failed again, and the supervisor backs off.
	pausing
	// awaitingOthers means that the command is done, and the supervisor waits for the other members to finish.
	awaitingOthers
	// exited means that the exit code is known.
	exited
)

// Supervisor runs a command for as long as its group does.
type Supervisor struct {
	Group    Group
	Lifeline Lifeline
	Command  Command
	// Signals are those that the command shall get.
	Signals <-chan os.Signal
	// Grace is the time from the end of an epoch until SIGKILL, unless the order to end came from outside.
	Grace time.Duration
	// SaveWithin replaces Grace when the epoch ends as planned. With 0, a planned end is like any other.
	SaveWithin time.Duration
	// Wait limits the wait for processes that survive SIGKILL, and for the other members with WaitForAll.
	Wait time.Duration
	// WaitForAll is whether a member whose command is done waits for the others.
	WaitForAll bool
	// Restarts is how many failures of the command itself are followed by another try.
	Restarts int
	// DefaultRestarts is whether Restarts is only the default of a label. It then does not apply while the operator counts.
	DefaultRestarts bool
	// GiveUpAfter is how often the job may fail with one exit code at one step; 0 for any number.
	GiveUpAfter int
	// LabelledJob is whether a label has wrapped a command whose exit with 0 tells its controller that the work is done.
	LabelledJob bool
	// HookRuns is set for a server, whose exit with 0 is a failure unless its pod asked for it. It returns whether a
	// hook or probe runs in the container.
	HookRuns func() bool
	// Server is set for a server too. It tells when SIGTERM would abort a request.
	Server Server
	Log    func(string)

	// Aside is not nil after Run if the command shall replace this program.
	Aside *rendezvous.AsideError

	// world and firstRenewal are those of the latest epoch.
	world        ranks.World
	firstRenewal agent.Answer
	// closePort closes the supervisor port of the latest command. It may be called again.
	closePort func()
	// reviewedEpoch is the epoch before which the last one was reviewed, until the command starts.
	reviewedEpoch int64
	// nextEpoch is the lowest epoch in which the command may start.
	nextEpoch int64
	// code is the exit code if the supervisor ends now.
	code int
	// lastCode is the exit code of the latest command, also if the supervisor has ended it.
	lastCode int
	// done is whether the latest command has succeeded.
	done bool
	// recent has all failures since the last steady run, and decides about pauses.
	recent failureCounts
	// counted has those of them that the operator did not count, and decides about giving up.
	counted failureCounts
	// requests counts the epochs that the program's own signals have ended.
	requests int
	// lastCharge is that of the latest command, until the next epoch confirms or corrects it.
	lastCharge *charge
	pause      backoff.Backoff
}

// Run returns the exit code. Call it from a thread that lives as long as the process.
func (s *Supervisor) Run() int {
	s.pause = backoff.Backoff{Initial: time.Second, Max: 30 * time.Second}
	s.code = ExitOwn
	for current := waiting; current != exited; {
		switch current {
		case waiting:
			current = s.awaitEpoch()
		case running:
			current = s.runCommand()
		case pausing:
			current = s.backOff()
		case awaitingOthers:
			current = s.awaitOthers()
		}
	}
	// The agent takes a closed lifeline as proof that no process of the command is left.
	s.Lifeline.Close()
	return s.code
}

func (s *Supervisor) awaitEpoch() state {
	start, err := cancelOnSignal(s.Signals, func(ctx context.Context) (rendezvous.Start, error) {
		return s.Group.Meet(ctx, s.nextEpoch)
	})
	if errors.Is(err, rendezvous.ErrTooManyFinished) && s.lastCode != 0 {
		s.code = s.lastCode
	}
	if errors.As(err, new(rendezvous.AsideError)) && s.done {
		s.Log("stepping aside: the command is done, so it does not start again without its group")
		s.code = 0
		return exited
	}
	if err != nil {
		return s.exitOn(err)
	}
	s.world, s.firstRenewal = start.World, start.Renewal
	if metAt := time.Now(); s.reviewedEpoch != s.world.Epoch {
		if s.reviewedEpoch = s.world.Epoch; !s.reviewLastEpoch() {
			return exited
		}
		if s.firstRenewal.TimeoutMilliseconds > 0 && time.Since(metAt) > milliseconds(s.firstRenewal.PeriodMilliseconds) {
			// A slow agent has used up a part of the lease, so the command needs a new one.
			return waiting
		}
	}
	s.reviewedEpoch = 0
	s.Log(fmt.Sprintf("rank %d of %d in %s, epoch %d", s.world.Rank, len(s.world.Hosts), s.world.Group, s.world.Epoch))
	return running
}

func (s *Supervisor) runCommand() state {
	s.closePort = holdSupervisorPort(s.firstRenewal.SupervisorAddress, s.Log)
	x, err := s.start()
	if err == nil {
		// This goroutine is locked to its thread, so each renewal of the lease would cost two switches of threads here.
		finished := make(chan error)
		go func() { finished <- x.finish() }()
		err = <-finished
	}
	s.closePort()
	if err != nil {
		s.code = ExitOwn
		return s.exitOn(err)
	}
	s.code, s.lastCode, s.nextEpoch = ExitOwn, x.state.exitCode, s.world.Epoch+1
	s.done = x.state.cause == succeeded
	if x.state.endSignal != 0 {
		return s.exitAfterSignal(x)
	}
	switch x.state.cause {
	case succeeded:
		s.code = 0
		if s.WaitForAll {
			return awaitingOthers
		}
		return exited
	case failed:
		if x.report.givesUp {
			s.code = x.state.exitCode
			return exited
		}
		// Under fate None no later epoch comes.
		s.code, s.nextEpoch = x.state.exitCode, s.world.Epoch
	case leaseExpired:
		s.nextEpoch = s.world.Epoch
	case removed:
		// The pod may rejoin the same epoch, and a new group of the same name counts from 1.
		s.nextEpoch = 0
	}
	if x.report.err != nil {
		return s.exitOn(x.report.err)
	}
	s.Lifeline.Restarted()
	if s.chargeFor(x) {
		return pausing
	}
	return waiting
}

func (s *Supervisor) backOff() state {
	_, err := cancelOnSignal(s.Signals, func(ctx context.Context) (bool, error) {
		s.Group.Pause(ctx, s.world.Epoch)
		return s.pause.Wait(ctx), nil
	})
	if err != nil {
		return s.exitOn(err)
	}
	return waiting
}

// exitAfterSignal ends a supervisor that was told to end while its command ran.
func (s *Supervisor) exitAfterSignal(x *execution) state {
	s.code = x.state.exitCode
	if x.state.exitCode == 0 && x.state.cause != succeeded && (x.state.cause != signalled || s.LabelledJob) {
		// The command was interrupted, so its work is not done.
		s.code = ExitCode(signalError{x.state.endSignal})
	}
	if x.state.gotSIGTERM {
		s.awaitPreStop()
	}
	return exited
}

// awaitPreStop keeps the agent from taking the end of the lifeline for a failure.
func (s *Supervisor) awaitPreStop() {
	ctx, cancel := context.WithTimeout(context.Background(), preStopTimeout)
	defer cancel()
	s.Group.AwaitPlan(ctx)
}

// exitOn logs why no command can run, and chooses the exit code.
func (s *Supervisor) exitOn(err error) state {
	if !errors.As(err, new(signalError)) {
		s.Log(err.Error())
	} else if errors.Is(err, signalError{syscall.SIGTERM}) {
		s.awaitPreStop()
	}
	if aside := new(rendezvous.AsideError); errors.As(err, aside) {
		s.Aside = aside
	}
	if code := ExitCode(err); code != ExitOwn || errors.As(err, new(rendezvous.HandOverError)) {
		s.code = code
	}
	return exited
}

func (s *Supervisor) resetFailuresAfter(ran time.Duration) {
	if ran >= steadyTime {
		s.recent, s.counted, s.requests = failureCounts{}, failureCounts{}, 0
		s.pause.Reset()
	}
}
