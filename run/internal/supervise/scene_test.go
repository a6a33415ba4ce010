package supervise

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/errorrow"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rankwatch"
	"fusebox.dev/run/internal/rendezvous"
	"fusebox.dev/run/internal/saving"
)

const (
	s       = time.Second
	ms      = time.Millisecond
	forever = 1000 * time.Hour
	// When a renewal is due as a freeze begins, either could come first. So the freeze begins this much later.
	freezeLag = time.Nanosecond
)

// scene is a group, an agent and a command in virtual time, with a grace of 5 s and a lease of 2 s. All times count
// from its start. After an hour it ends with SIGTERM, and the story stops there.
type scene struct {
	// runs say how the command behaves each time it is started. After the last one it runs until SIGTERM.
	runs       []run
	startError error
	signals    []signalAt
	epochEnds  []epochEndAt
	// agent returns the renewal at that time; false if there is none. By default each renewal says that all is well.
	agent func(at time.Duration) (agent.Answer, bool)
	// agentAwayUntil is when the agent answers a burn or a report again.
	agentAwayUntil time.Duration
	// freeze stops the supervisor and its agent, in the call that forwards SIGUSR1.
	freeze time.Duration
	// slowCount is how long the first count of processes takes, as when one of them is stuck in a driver.
	slowCount time.Duration
	// slowBlame is how long the agent takes to say why the last epoch ended.
	slowBlame time.Duration
	// meetError is the result of every wait for an epoch after the first; neverIntact makes each wait last.
	meetError   error
	neverIntact bool
	// fateNone is whether the fuse never burns, and otherFailedFirst whether it has always burnt already.
	fateNone, otherFailedFirst bool
	tracebackAt                time.Duration
	// traceback and lastLines are the command's error output.
	traceback, lastLines string
	firstError           agent.FirstError
	// blame is the operator's finding about every epoch; nil without an operator.
	blame        *agent.Blame
	othersDoneAt time.Duration

	restarts, giveUpAfter int
	wait, saveWithin      time.Duration
	waitForAll            bool
	defaultRestarts       bool
	// hookRuns makes the command a server.
	hookRuns    func() bool
	labelledJob bool
	// look returns what the first command does at that time. By default it does not save.
	look func(at time.Duration) saving.Look
	// clientsUntil is when a server's last client goes.
	clientsUntil time.Duration
	rank         int

	// story is what the supervisor must do, code its exit code, and logs a part of its log.
	story string
	code  int
	logs  string
}

// run is the behaviour of one command.
type run struct {
	// lasts is how long its first process runs if it is not ended; 0 for ever.
	lasts time.Duration
	code  int
	// saves is how long the program takes to end after SIGTERM.
	saves               time.Duration
	exitsWith0AfterSave bool
	// behindShell is whether the program is a second process, which outlives the first.
	behindShell bool
	// teardown is how long the kernel takes to end it after SIGKILL.
	teardown time.Duration
}

type signalAt struct {
	at     time.Duration
	signal syscall.Signal
}

type epochEndAt struct {
	at  time.Duration
	end agent.EpochEnd
}

func burnAt(times ...time.Duration) (ends []epochEndAt) {
	for _, at := range times {
		ends = append(ends, epochEndAt{at, agent.EpochEnd{Reason: "Unreachable b"}})
	}
	return ends
}

var allIsWell = agent.Answer{Intact: true, TimeoutMilliseconds: 2000, PeriodMilliseconds: 500}

// stage plays a scene. It is the supervisor's Group, Lifeline and Command.
type stage struct {
	scene
	begunAt time.Time
	reaped  chan struct{}

	mutex               sync.Mutex
	told, log           []string
	reports             []agent.Failure
	burntEpoch, epoch   int64
	burnReason          agent.Trigger
	frozenUntil, metAt  time.Duration
	current             run
	starts              int
	exitCodes           chan int
	firstRuns, lastRuns bool
	gotSIGTERM, killed  bool
	stopped             bool
}

func play(t *testing.T, c scene) *stage {
	t.Helper()
	p := &stage{scene: c}
	var code int
	synctest.Test(t, func(t *testing.T) {
		p.begunAt, p.reaped = time.Now(), make(chan struct{}, 1)
		signals := make(chan os.Signal, 8)
		for _, one := range append(c.signals, signalAt{time.Hour, syscall.SIGTERM}) {
			if one.signal == syscall.SIGUSR1 {
				one.at += freezeLag
			}
			time.AfterFunc(one.at, func() { signals <- one.signal })
		}
		code = (&Supervisor{
			Group: p, Lifeline: p, Command: p, Signals: signals, Grace: 5 * s, Wait: cmp.Or(c.wait, 10*time.Minute),
			WaitForAll: c.waitForAll, Restarts: c.restarts, GiveUpAfter: c.giveUpAfter, SaveWithin: c.saveWithin,
			HookRuns: c.hookRuns, Server: p, LabelledJob: c.labelledJob, DefaultRestarts: c.defaultRestarts,
			Log: func(line string) { p.locked(func() { p.log = append(p.log, line) }) },
		}).Run()
	})
	if told := strings.Join(p.told, "; "); c.story != "" && told != c.story {
		t.Errorf("the story differs:\n got %s\nwant %s", told, c.story)
	}
	if log := strings.Join(p.log, "\n"); code != c.code || !strings.Contains(log, c.logs) {
		t.Errorf("got exit code %d and the log below, want %d and %q\n%s", code, c.code, c.logs, log)
	}
	return p
}

func playAll(t *testing.T, scenes map[string]scene) {
	for name, c := range scenes {
		t.Run(name, func(t *testing.T) { play(t, c) })
	}
}

func (p *stage) now() time.Duration { return time.Since(p.begunAt) }

func (p *stage) locked(work func()) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	work()
}

func (p *stage) say(format string, values ...any) { p.locked(func() { p.note(format, values...) }) }

func (p *stage) note(format string, values ...any) {
	if p.now() < time.Hour {
		p.told = append(p.told, fmt.Sprintf("%g ", p.now().Round(100*ms).Seconds())+fmt.Sprintf(format, values...))
	}
}

func (p *stage) sleepUntil(ctx context.Context, at time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(at - p.now()):
		return true
	}
}

func (p *stage) Restarting() {}

func (p *stage) Restarted() {}

func (p *stage) Close() { p.say("close") }

func (p *stage) renewal() (agent.Answer, bool) {
	if p.agent == nil {
		return allIsWell, true
	}
	return p.agent(p.now())
}

func (p *stage) Meet(ctx context.Context, epoch int64) (rendezvous.Start, error) {
	if p.neverIntact {
		<-ctx.Done()
		return rendezvous.Start{}, context.Cause(ctx)
	}
	if p.starts > 0 && p.meetError != nil {
		return rendezvous.Start{}, p.meetError
	}
	p.metAt = p.now()
	first, _ := p.renewal()
	first.SilenceMilliseconds = 0
	world := ranks.World{Group: "g", Epoch: max(epoch, p.burntEpoch+1), Rank: p.rank, Hosts: make([]string, 512)}
	return rendezvous.Start{World: world, Renewal: first}, nil
}

func (p *stage) HoldLease(ctx context.Context, _ int64, renewed func(agent.Answer)) {
	for p.sleepUntil(ctx, p.now().Truncate(500*ms)+500*ms) {
		var frozen bool
		p.locked(func() { frozen = p.now() <= p.frozenUntil })
		if answer, given := p.renewal(); given && !frozen {
			renewed(answer)
		}
	}
}

func (p *stage) Pause(context.Context, int64) { p.say("pause") }

func (p *stage) Watch(ctx context.Context, epoch int64) agent.EpochEnd {
	if len(p.epochEnds) == 0 || (epoch == agent.UntilPodDeleted && p.epochEnds[0].end.Reason != agent.PodDeleted) {
		<-ctx.Done()
	} else if next := p.epochEnds[0]; p.sleepUntil(ctx, next.at) {
		p.epochEnds = p.epochEnds[1:]
		return next.end
	}
	return agent.EpochEnd{}
}

func (p *stage) Burn(ctx context.Context, epoch int64, why agent.Signal) (bool, error) {
	if !p.sleepUntil(ctx, p.agentAwayUntil) {
		return false, context.Cause(ctx)
	}
	p.burnReason = why.Trigger
	if !p.fateNone {
		p.burntEpoch = epoch
	}
	return !p.otherFailedFirst, nil
}

func (p *stage) Report(failure agent.Failure) {
	p.sleepUntil(context.Background(), p.agentAwayUntil)
	p.reports = append(p.reports, failure)
}

func (p *stage) FirstError() agent.FirstError { return p.firstError }

func (p *stage) Blame() (blame agent.Blame) {
	time.Sleep(p.slowBlame)
	if p.blame != nil {
		blame = *p.blame
		blame.Epoch = p.epoch
	}
	return blame
}

func (p *stage) Leave(context.Context) error {
	p.say("leave")
	return nil
}

func (p *stage) AwaitOthers(ctx context.Context, _ int64) []string {
	if p.sleepUntil(ctx, p.othersDoneAt) {
		return nil
	}
	return []string{"b", "c", "d", "e", "f"}
}

func (p *stage) AwaitPlan(ctx context.Context) { <-ctx.Done() }

func (p *stage) Start(world ranks.World) (<-chan int, error) {
	if p.startError != nil {
		return nil, p.startError
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.note("start %d", world.Epoch)
	if p.current = (run{}); p.starts < len(p.runs) {
		p.current = p.runs[p.starts]
	}
	p.starts, p.epoch = p.starts+1, world.Epoch
	p.exitCodes, p.gotSIGTERM, p.killed, p.stopped = make(chan int, 1), false, false, false
	p.firstRuns, p.lastRuns = true, p.current.behindShell
	if p.current.lasts > 0 {
		p.after(p.current.lasts, func() { p.endFirst(p.current.code) })
	}
	return p.exitCodes, nil
}

// after changes the current command later, unless another has been started by then.
func (p *stage) after(delay time.Duration, change func()) {
	starts := p.starts
	time.AfterFunc(delay, func() {
		p.locked(func() {
			if p.starts == starts {
				change()
			}
		})
		select {
		case p.reaped <- struct{}{}:
		default:
		}
	})
}

func (p *stage) endFirst(code int) {
	if p.firstRuns {
		p.firstRuns = false
		p.exitCodes <- code
	}
}

func (p *stage) endAll(code int) {
	p.endFirst(code)
	p.lastRuns = false
}

func (p *stage) Signal(received os.Signal) {
	if received == syscall.SIGUSR1 && p.freeze > 0 {
		p.locked(func() { p.frozenUntil = p.now() + p.freeze - freezeLag })
		time.Sleep(p.freeze - freezeLag)
		return
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.note("forward %v", received)
	if received != syscall.SIGTERM {
		return
	}
	if p.current.behindShell {
		p.endFirst(143)
	} else {
		p.save()
	}
}

func (p *stage) Terminate() {
	p.locked(func() {
		if !p.gotSIGTERM {
			p.note("SIGTERM")
			p.save()
		}
	})
}

func (p *stage) save() {
	p.gotSIGTERM = true
	if p.current.behindShell {
		p.endFirst(143)
	}
	code := 143
	if p.current.exitsWith0AfterSave {
		code = 0
	}
	p.after(p.current.saves, func() { p.endAll(code) })
}

func (p *stage) Kill() {
	p.locked(func() {
		if !p.killed {
			p.killed = true
			p.note("SIGKILL")
			p.after(p.current.teardown, func() { p.endAll(137) })
		}
	})
}

// Stop takes the program for process 1.
func (p *stage) Stop(chosen func(pid int) bool) {
	p.locked(func() {
		if !p.stopped && chosen(1) {
			p.note("SIGSTOP")
		} else if !p.stopped {
			p.note("stop launcher")
		}
		p.stopped = true
	})
}

func (p *stage) Continue() {
	p.locked(func() {
		if p.stopped {
			p.stopped = false
			p.note("SIGCONT")
		}
	})
}

func (p *stage) LookForSave() saving.Look {
	if p.look == nil || p.starts > 1 {
		return saving.Look{}
	}
	return p.look(p.now())
}

func (p *stage) Running() (count int) {
	if p.slowCount > 0 {
		time.Sleep(p.slowCount)
		p.slowCount = 0
	}
	p.locked(func() {
		for _, runs := range []bool{p.firstRuns, p.lastRuns} {
			if runs {
				count++
			}
		}
	})
	return count
}

func (p *stage) Reaped() <-chan struct{} { return p.reaped }

func (p *stage) AwaitOutput() {}

func (p *stage) Ranks() *rankwatch.Run { return nil }

func (p *stage) OutOfMemory() string { return "" }

func (p *stage) Excerpt(text string) errorrow.Excerpt { return errorrow.Excerpt{Lines: text} }

func (p *stage) Abort() (time.Time, errorrow.Excerpt) { return time.Time{}, errorrow.Excerpt{} }

func (p *stage) RunsLauncher() bool { return false }

func (p *stage) Unwarned() int { return 0 }

func (p *stage) DrainOutput() {}

func (p *stage) ErrorLines() errorrow.Excerpt { return p.Excerpt(cmp.Or(p.lastLines, "last lines")) }

func (p *stage) Traceback() (time.Time, errorrow.Excerpt) {
	if p.tracebackAt == 0 {
		return time.Time{}, errorrow.Excerpt{}
	}
	return p.begunAt.Add(p.tracebackAt), p.Excerpt(cmp.Or(p.traceback, "traceback"))
}

func (p *stage) LogStacks() {}
