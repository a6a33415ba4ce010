package supervise

import (
	"context"
	"slices"
	"sync"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/rankwatch"
)

const (
	// interruptDelay is how much later than the command this program may see a Ctrl-C, which a terminal sends to both.
	interruptDelay = 100 * time.Millisecond
	// sigtermAfterHookTime is how long a server's exit with 0 waits for SIGTERM. When a preStop hook has stopped the
	// server, the kubelet sends that signal only after the hook has ended.
	sigtermAfterHookTime = time.Second
)

// execution is one run of the command. Its loop passes all events to a machine and carries out the actions. It never
// waits for the agent, so that a stalled agent cannot delay a signal.
type execution struct {
	*Supervisor
	state     machine
	drain     drain
	begunAt   time.Time
	exitCodes <-chan int
	ranks     *rankwatch.Run
	// report arrives some time after the machine has a cause.
	report   report
	reported bool
	// leftToOperator is whether the operator counted the job's failures when the machine got its cause.
	leftToOperator bool

	// background holds the goroutines that talk to the agent or look for a save, and send to fromAgent, until ctx ends.
	background sync.WaitGroup
	fromAgent  chan any
	// renewals are steps with their times of arrival, so that a slow call in the loop does not look like a freeze.
	renewals chan func()
	ctx      context.Context
	cancel   context.CancelFunc
}

func (s *Supervisor) start() (*execution, error) {
	// The lease runs while the program is loaded.
	begunAt := time.Now()
	exitCodes, err := s.Command.Start(s.world)
	if err != nil {
		return nil, err
	}
	x := &execution{Supervisor: s, begunAt: begunAt, exitCodes: exitCodes, fromAgent: make(chan any)}
	x.ranks = s.Command.Ranks()
	x.state = machine{grace: s.Grace, saveWithin: s.SaveWithin, wait: s.Wait, world: s.world}
	x.state.lease.grace = max(s.Grace, s.SaveWithin)
	x.renewals = make(chan func(), 256)
	x.ctx, x.cancel = context.WithCancel(context.Background())
	x.background.Go(func() { s.Group.HoldLease(x.ctx, s.world.Epoch, x.renew) })
	x.background.Go(func() {
		x.send(s.Group.Watch(x.ctx, s.world.Epoch))
		// A forced deletion may follow while the command ends.
		x.send(s.Group.Watch(x.ctx, agent.UntilPodDeleted))
	})
	return x, nil
}

func (x *execution) renew(answer agent.Answer) {
	if at := time.Now(); len(x.renewals) < cap(x.renewals) {
		x.renewals <- func() { x.stepAt(answer, at) }
	}
}

func (x *execution) send(event any) {
	select {
	case x.fromAgent <- event:
	case <-x.ctx.Done():
	}
}

// finish returns when all processes of the command have ended, and the agent knows why.
func (x *execution) finish() error {
	defer x.background.Wait()
	defer x.cancel()
	for x.stepAt(x.firstRenewal, x.begunAt); ; x.awaitEvent() {
		if x.state.cause != none && !x.state.done {
			if err := x.step(processesLeft(x.Command.Running())); err != nil {
				return err
			}
		}
		// A signal ends the wait for an absent agent.
		if x.state.done && (x.reported || x.state.endSignal != 0) {
			x.Command.DrainOutput()
			return nil
		}
	}
}

func (x *execution) awaitEvent() {
	var timer <-chan time.Time
	if at := x.drain.limit(x.state.wakeAt()); !at.IsZero() {
		timer = time.After(time.Until(at))
	}
	var event any
	select {
	case event = <-x.Signals:
	case event = <-x.fromAgent:
		// An exit counts before the burn that it may have caused.
		if len(x.exitCodes) > 0 {
			x.onExit(<-x.exitCodes)
		} else if len(x.ranks.Failed()) > 0 {
			x.onRankFailure(<-x.ranks.Failed())
		}
	case failure := <-x.ranks.Failed():
		x.onRankFailure(failure)
	case code := <-x.exitCodes:
		x.onExit(code)
	case renew := <-x.renewals:
		renew()
	case <-x.Command.Reaped():
	case <-timer:
	}
	if result, is := event.(report); is {
		x.report, x.reported = result, true
	}
	x.step(event)
}

func (x *execution) onExit(code int) {
	if code == 0 && x.state.cause == none && x.state.endSignal == 0 {
		x.checkRanksAtSuccess()
	}
	var event any = exitedWith(code)
	switch {
	case x.state.cause != none || x.state.endSignal != 0:
	case code == 128+int(syscall.SIGINT):
		x.awaitSignal(interruptDelay)
	case code == 0 && x.HookRuns != nil:
		// A hook that has stopped the server either still runs, or is followed by SIGTERM.
		hookRan := x.HookRuns()
		if x.awaitSignal(sigtermAfterHookTime); !hookRan || !x.HookRuns() {
			event = exitedUnasked{}
		}
	}
	x.exitCodes = nil
	x.step(event)
}

func (x *execution) awaitSignal(limit time.Duration) {
	select {
	case received := <-x.Signals:
		x.step(received)
	case <-time.After(limit):
	}
}

func (x *execution) step(event any) error {
	for len(x.renewals) > 0 {
		(<-x.renewals)()
	}
	return x.stepAt(event, time.Now())
}

func (x *execution) stepAt(event any, now time.Time) error {
	next, out := x.state.step(event, now)
	if out.resume {
		x.Command.Continue()
	} else if out.stop || len(out.stopLaunchers) > 0 {
		x.Command.Stop(func(pid int) bool { return out.stop || slices.Contains(out.stopLaunchers, pid) })
	}
	if out.look {
		x.background.Go(func() { x.send(x.Command.LookForSave()) })
	}
	if forward := x.afterDrain(out.forward, &next); forward != 0 {
		x.Command.Signal(forward)
	}
	if out.kill && !x.state.killed && x.state.terminated && !x.Command.RunsLauncher() {
		if count := x.Command.Unwarned(); count > 0 {
			out.logs = append(out.logs, processes(count)+" got no SIGTERM from fusebox-run: if the program does not pass it on, add --sigterm-all")
		}
	}
	if out.kill {
		x.Command.Kill()
	} else if out.terminate {
		x.Command.Terminate()
	}
	for _, line := range out.logs {
		x.Log(line)
	}
	if next.cause != x.state.cause {
		x.resetFailuresAfter(time.Since(x.begunAt) - next.hungFor)
		x.leftToOperator = x.leavesCountToOperator(next.lease.latest.Advice)
		x.startReport(next.cause, next.exitCode, next.hung)
	}
	x.state = next
	return out.err
}
