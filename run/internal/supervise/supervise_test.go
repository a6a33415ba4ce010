package supervise

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
)

// world is a group and a command in virtual time; it writes down what happens.
type world struct {
	story []string
	begun time.Time
	// lives are how long the command runs each time it is started, and its exit code; after the last one it runs for ever.
	lives []lifetime
	// burns are when the fuse burns, counted from the start.
	burns []time.Duration
	// never is whether the group is never whole; fateless, whether its fuse never burns.
	never, fateless bool
	burnt           int64
	// removes turns the burns into removals; drains is whether the command runs on after SIGTERM.
	removes, drains bool
	// second is whether another member failed before.
	second     bool
	startError error
	exited     chan int
	// traceback is when the command prints one, counted from the start; 0 for never.
	traceback   time.Duration
	first       agent.FirstError
	giveUpAfter int
	// barrier is the limit of the exit barrier; othersDone is when the others have finished, counted from the start.
	barrier, othersDone time.Duration
	// size is the number of members beside this one; leaveBurns, whether the burns are caused by a leave.
	size       int
	leaveBurns bool
	reports    []agent.Failure
	log        []string
}

type lifetime struct {
	lasts time.Duration
	code  int
}

func (w *world) say(format string, values ...any) {
	w.story = append(w.story, fmt.Sprintf("%d ", time.Since(w.begun).Round(time.Second)/time.Second)+fmt.Sprintf(format, values...))
}

func (w *world) Restarting() { w.say("restarting") }

func (w *world) Restarted() { w.say("restarted") }

func (w *world) Close() { w.say("release") }

func (w *world) Running() int { return 0 }

func (w *world) AwaitOutput() {}

func (w *world) ErrorLines() string { return "last lines" }

func (w *world) Traceback() (time.Time, string) {
	if w.traceback == 0 {
		return time.Time{}, ""
	}
	return w.begun.Add(w.traceback), "traceback"
}

func (w *world) Report(failure agent.Failure) { w.reports = append(w.reports, failure) }

func (w *world) FirstError() agent.FirstError { return w.first }

func (w *world) Meet(ctx context.Context, epoch int64) (ranks.World, error) {
	if w.never {
		<-ctx.Done()
		return ranks.World{}, context.Cause(ctx)
	}
	return ranks.World{Group: "g", Epoch: max(epoch, w.burnt+1), Hosts: make([]string, 1+w.size)}, nil
}

func (w *world) Watch(ctx context.Context, _ int64) agent.EpochEnd {
	if len(w.burns) == 0 {
		<-ctx.Done()
		return agent.EpochEnd{}
	}
	select {
	case <-ctx.Done():
		return agent.EpochEnd{}
	case <-time.After(w.burns[0] - time.Since(w.begun)):
		w.burns = w.burns[1:]
		return agent.EpochEnd{Reason: "Unreachable b", Removed: w.removes, ByLeave: w.leaveBurns}
	}
}

func (w *world) Burn(_ context.Context, epoch int64, _ string) (bool, error) {
	w.say("burn %d", epoch)
	if !w.fateless {
		w.burnt = epoch
	}
	return !w.second, nil
}

func (w *world) Leave(context.Context) error {
	w.say("leave")
	return nil
}

func (w *world) AwaitOthers(ctx context.Context, _ int64) []string {
	select {
	case <-ctx.Done():
		return []string{"b", "c", "d", "e", "f"}
	case <-time.After(w.othersDone - time.Since(w.begun)):
		return nil
	}
}

func (w *world) AwaitPlan(ctx context.Context) {
	<-ctx.Done()
	w.say("no plan")
}

func (w *world) Start(in ranks.World) (<-chan int, error) {
	if w.startError != nil {
		return nil, w.startError
	}
	w.say("start %d", in.Epoch)
	w.exited = make(chan int, 1)
	if len(w.lives) > 0 {
		next, exited := w.lives[0], w.exited
		w.lives = w.lives[1:]
		time.AfterFunc(next.lasts, func() { exit(exited, next.code) })
	}
	return w.exited, nil
}

// exit is heard only if nothing ended the command before.
func exit(exited chan int, code int) {
	select {
	case exited <- code:
	default:
	}
}

func (w *world) Signal(received os.Signal) {
	w.say("signal %v", received)
	if received == syscall.SIGTERM && !w.drains {
		exit(w.exited, 143)
	}
}

func (w *world) End() error {
	w.say("end")
	exit(w.exited, 143)
	return nil
}

// play returns the exit code. After an hour the command is told to end.
func (w *world) play(t *testing.T, restarts int) (code int) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w.begun = time.Now()
		signals := make(chan os.Signal, 2)
		time.AfterFunc(time.Hour, func() {
			signals <- syscall.SIGUSR1
			signals <- syscall.SIGTERM
		})
		supervisor := Supervisor{Group: w, Lifeline: w, Command: w, Signals: signals, Restarts: restarts, GiveUpAfter: w.giveUpAfter, ExitBarrier: w.barrier,
			Log: func(line string) { w.log = append(w.log, line) }}
		code = supervisor.Run()
	})
	return code
}

func (w *world) check(t *testing.T, restarts, code int, story string) {
	t.Helper()
	if got := w.play(t, restarts); got != code {
		t.Errorf("exit code %d, not %d", got, code)
	}
	if told := strings.Join(w.story, "; "); story != told {
		t.Errorf("not as told:\n%s\n%s", story, told)
	}
}

func TestWorkThatIsDoneIsAPlannedEnd(t *testing.T) {
	w := world{lives: []lifetime{{5 * time.Second, 0}}}
	w.check(t, 3, 0, "0 start 1; 5 leave; 5 release; 5 end")
}

func TestABurntFuseEndsTheCommandAndTheNextEpochBeginsItAgain(t *testing.T) {
	w := world{burns: []time.Duration{7 * time.Second, 9 * time.Second}}
	w.check(t, 0, 143, "0 start 1; 7 restarting; 7 end; 7 restarted; 7 start 2; 9 restarting; 9 end; 9 restarted; 9 start 3; "+
		"3600 signal user defined signal 1; 3600 signal terminated; 3601 no plan; 3601 release; 3601 end")
}

func TestAFailureMakesTheOthersBeginAgainToo(t *testing.T) {
	w := world{lives: []lifetime{{5 * time.Second, 3}, {5 * time.Second, 0}}}
	w.check(t, 3, 0, "0 start 1; 5 burn 1; 5 restarting; 5 end; 5 restarted; 6 start 2; 11 leave; 11 release; 11 end")
}

func TestWhereNoFuseBurnsItBeginsAgainAlone(t *testing.T) {
	w := world{fateless: true, lives: []lifetime{{5 * time.Second, 3}, {5 * time.Second, 0}}}
	w.check(t, 3, 0, "0 start 1; 5 burn 1; 5 restarting; 5 end; 5 restarted; 6 start 1; 11 leave; 11 release; 11 end")
}

func TestRestartsAreLimitedAndTheCodeIsTheCommandsOwn(t *testing.T) {
	w := world{lives: slices.Repeat([]lifetime{{0, 42}}, 9)}
	w.check(t, 1, 42, "0 start 1; 0 burn 1; 0 restarting; 0 end; 0 restarted; 1 start 2; 1 release; 1 end")
}

func TestAFailureThatFollowsAnotherMembersIsNotCounted(t *testing.T) {
	w := world{second: true, lives: []lifetime{{0, 1}, {0, 1}, {0, 1}, {0, 0}}}

	code := w.play(t, 1)

	if starts := strings.Count(strings.Join(w.story, " "), " start "); code != 0 || starts != 4 {
		t.Errorf("exit code %d after %d starts: %q", code, starts, w.story)
	}
}

func TestALongLifeForgetsEarlierFailures(t *testing.T) {
	w := world{lives: []lifetime{{steady, 1}, {steady, 1}, {steady, 1}, {0, 1}}}

	code := w.play(t, 1)

	if starts := strings.Count(strings.Join(w.story, " "), " start "); code != 1 || starts != 4 {
		t.Errorf("exit code %d after %d starts: %q", code, starts, w.story)
	}
}

func TestASignalEndsAlsoTheWaitForAGroup(t *testing.T) {
	w := world{never: true}
	w.check(t, 3, 143, "")
}

func TestWhatCannotBeStartedIsNotTriedAgain(t *testing.T) {
	w := world{startError: process.StartError{Code: 126, Reason: "x"}}
	w.check(t, 3, 126, "")
	w = world{startError: errors.New("x")}
	w.check(t, 3, ExitOwn, "")
}

func TestATerminatingPodKeepsItsGracePeriodWhenItIsRemoved(t *testing.T) {
	w := world{removes: true, drains: true, burns: []time.Duration{time.Hour + time.Second}, lives: []lifetime{{time.Hour + time.Minute, 0}}}
	w.check(t, 3, 0, "0 start 1; 3600 signal user defined signal 1; 3600 signal terminated; 3661 no plan; 3661 release; 3661 end")
}
