// Package supervise starts a command when its group is intact, ends it when the fuse burns, and starts it again in the next epoch.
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
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
)

const (
	// ExitOwn is for failures of this program, as with env and timeout; all other codes are the command's.
	ExitOwn = 125
	// ExitGivenUp ends a job that has failed the same way GiveUpAfter times.
	ExitGivenUp = 123
	// steady is how long a command runs until its earlier failures are forgotten.
	steady = 10 * time.Minute
	// leavePatience keeps an agent that is away from holding up the end.
	leavePatience = 2 * time.Second
	// planPatience is how long to wait for the preStop hook, which a busy kubelet runs some time after it has sent SIGTERM.
	planPatience = time.Second
	// interruptDelay is how much later than the command this program may see a Ctrl-C, which a terminal sends to both.
	interruptDelay = 100 * time.Millisecond
)

// Group is this pod's group.
type Group interface {
	Meet(ctx context.Context, epoch int64) (ranks.World, error)
	Watch(ctx context.Context, epoch int64) agent.EpochEnd
	Burn(ctx context.Context, epoch int64, reason string) (first bool, err error)
	Report(agent.Failure)
	FirstError() agent.FirstError
	Leave(ctx context.Context) error
	AwaitOthers(ctx context.Context, epoch int64) (unfinished []string)
	AwaitPlan(ctx context.Context)
}

// Lifeline is held for as long as the supervisor runs.
type Lifeline interface {
	Restarting()
	Restarted()
	Close()
}

// Command can run once at a time.
type Command interface {
	Start(world ranks.World) (exitCode <-chan int, err error)
	Signal(os.Signal)
	Running() int
	AwaitOutput()
	ErrorLines() string
	Traceback() (at time.Time, lines string)
	End() error
}

// Supervisor runs a command for as long as its group does.
type Supervisor struct {
	Group    Group
	Lifeline Lifeline
	Command  Command
	// Signals are those that the command shall get.
	Signals <-chan os.Signal
	// Restarts is how many failures of the command itself are followed by another try.
	Restarts int
	// GiveUpAfter is how often the job may fail with one exit code at one step; 0 for any number.
	GiveUpAfter int
	// ExitBarrier is how long a member whose command is done waits for the others; 0 for not at all.
	ExitBarrier time.Duration
	Log         func(string)

	// terminated is whether SIGTERM came, as from a kubelet.
	terminated bool
	failures   int
	pause      backoff.Backoff
}

// Run returns the exit code.
func (s *Supervisor) Run() int {
	s.pause = backoff.Backoff{Initial: time.Second, Max: 30 * time.Second}
	code := ExitOwn
	for epoch := int64(0); ; {
		world, err := unlessTold(s, func(ctx context.Context) (ranks.World, error) { return s.Group.Meet(ctx, epoch) })
		if err != nil {
			return s.cannot(err, code)
		}
		if s.logFirstError(world) {
			return s.giveUp()
		}
		s.Log(fmt.Sprintf("rank %d of %d in %s, epoch %d", world.Rank, len(world.Hosts), world.Group, world.Epoch))
		life := s.live(world)
		if life.final {
			return life.code
		}
		code, epoch = life.code, world.Epoch+1
		if life.removed {
			// The pod may rejoin the same epoch, and a new group of the same name counts from 1.
			epoch = 0
		}
		own := false
		if life.failed {
			// Under fate None no later epoch comes.
			epoch = world.Epoch
			if own, err = s.fail(world, code); err != nil {
				return s.cannot(err, code)
			}
		}
		s.Lifeline.Restarted()
		if own {
			if _, err = unlessTold(s, func(ctx context.Context) (bool, error) { return s.pause.Wait(ctx), nil }); err != nil {
				return s.cannot(err, code)
			}
		}
	}
}

// life is how one run of the command ended.
type life struct {
	code int
	// failed is whether it ended by itself; final, whether it is not begun again.
	failed, final bool
	// removed is whether it was ended because this member was removed from the group.
	removed bool
}

func (s *Supervisor) live(world ranks.World) life {
	exited, err := s.Command.Start(world)
	if err != nil {
		return life{code: s.cannot(err, ExitOwn), final: true}
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	over := make(chan agent.EpochEnd, 1)
	go func() { over <- s.Group.Watch(ctx, world.Epoch) }()
	begun, told := time.Now(), false
	for {
		select {
		case received := <-s.Signals:
			told = s.forward(received) || told
		case code := <-exited:
			cancel()
			s.forgive(begun)
			return s.ended(world, code, told)
		case end := <-over:
			if end.Removed && s.terminated {
				// A terminating pod keeps its grace period.
				continue
			}
			s.forgive(begun)
			select {
			case code := <-exited:
				return s.ended(world, code, told)
			default:
			}
			return s.stop(world, end, exited, told)
		}
	}
}

// forward passes a signal on to the command, and returns whether it asks for the end.
func (s *Supervisor) forward(received os.Signal) bool {
	s.Command.Signal(received)
	s.terminated = s.terminated || received == syscall.SIGTERM
	return isEnd(received)
}

// stop ends the command because its epoch is over.
func (s *Supervisor) stop(world ranks.World, end agent.EpochEnd, exited <-chan int, told bool) life {
	if end.Removed {
		s.Log(fmt.Sprintf("this pod was removed from %s (%s): ending the command; it starts again if a FailureGroup of that name selects the pod",
			world.Group, end.Reason))
	} else {
		s.Log(fmt.Sprintf("epoch %d is over (%s): ending the command", world.Epoch, end.Reason))
		s.reportIfFailing(world)
	}
	s.Lifeline.Restarting()
	if err := s.Command.End(); err != nil {
		return life{code: s.cannot(err, ExitOwn), final: true}
	}
	if code := <-exited; told {
		return life{code: code, final: true}
	}
	return life{code: ExitOwn, removed: end.Removed}
}

// awaitInterrupt returns whether the signal that ended the command reaches this program too.
func (s *Supervisor) awaitInterrupt() bool {
	select {
	case received := <-s.Signals:
		return s.forward(received)
	case <-time.After(interruptDelay):
		return false
	}
}

// forgive resets the failure count after a long run.
func (s *Supervisor) forgive(begun time.Time) {
	if time.Since(begun) >= steady {
		s.failures = 0
		s.pause.Reset()
	}
}

// ended handles a command that exited by itself, or after a forwarded signal.
func (s *Supervisor) ended(world ranks.World, code int, told bool) life {
	switch {
	case told, code == 128+int(syscall.SIGINT) && s.awaitInterrupt():
		if s.terminated {
			ctx, cancel := context.WithTimeout(context.Background(), planPatience)
			defer cancel()
			s.Group.AwaitPlan(ctx)
		}
	case code == 0:
		s.leave()
		if running := s.Command.Running(); running > 0 {
			s.Log(fmt.Sprintf("the command is done, but %d of its processes still run: ending them; for a service, keep the command in the foreground", running))
		}
		if s.ExitBarrier > 0 {
			return s.awaitOthers(world)
		}
	case s.failures < s.Restarts:
		return life{code: code, failed: true}
	default:
		if s.Restarts > 0 {
			s.Log(fmt.Sprintf("the command ended with exit code %d, after %d restarts: giving up", code, s.Restarts))
		}
		s.reportExit(world, code, time.Now(), true)
	}
	// Close first, so that a failure is notified before the remaining processes have ended.
	s.Lifeline.Close()
	if err := s.Command.End(); err != nil {
		s.Log(err.Error())
	}
	return life{code: code, final: true}
}

func (s *Supervisor) leave() {
	ctx, cancel := context.WithTimeout(context.Background(), leavePatience)
	defer cancel()
	if err := s.Group.Leave(ctx); err != nil {
		s.Log(fmt.Sprintf("the work is done, but the leave failed, so the agent will report a failure: %v", err))
	}
}

// fail burns the fuse and ends the command's remaining processes. own is false if another member had failed first.
func (s *Supervisor) fail(world ranks.World, code int) (own bool, err error) {
	exited := time.Now()
	own, err = unlessTold(s, func(ctx context.Context) (bool, error) {
		return s.Group.Burn(ctx, world.Epoch, fmt.Sprintf("rank %d ended with exit code %d", world.Rank, code))
	})
	if err != nil {
		return false, err
	}
	s.reportExit(world, code, exited, own)
	if own {
		s.failures++
		s.Log(fmt.Sprintf("the command ended with exit code %d: restart %d of %d, with the group", code, s.failures, s.Restarts))
	} else {
		s.Log(fmt.Sprintf("the command ended with exit code %d after the fuse had burnt: it starts again with the group", code))
	}
	s.Lifeline.Restarting()
	return own, s.Command.End()
}

// cannot logs why no command can run, and returns the exit code.
func (s *Supervisor) cannot(err error, otherwise int) int {
	var told toldToEnd
	if !errors.As(err, &told) {
		s.Log(err.Error())
	}
	if code := ExitCode(err); code != ExitOwn {
		return code
	}
	return otherwise
}

// ExitCode returns the code that a shell would use for the error, or ExitOwn.
func ExitCode(err error) int {
	var told toldToEnd
	var start process.StartError
	switch {
	case errors.As(err, &told):
		return 128 + int(told.signal)
	case errors.As(err, &start):
		return start.Code
	}
	return ExitOwn
}
