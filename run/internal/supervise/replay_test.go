package supervise

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

var traceFiles = flag.String("traces", "../../../lab/world/target/traces*/*.trace", "the simulator's traces")

var tracedEnds = map[string]agent.EpochEnd{
	"BURNT":            {Reason: "Unreachable b"},
	"ISOLATED":         {Reason: "Isolated a", ByIsolation: true},
	"PLANNED":          {Reason: "Signal b", Planned: true},
	"BY_LEAVE":         {Reason: "Left b", Planned: true, ByLeave: true},
	"UNEXPLAINED":      {Reason: "Tombstone", Unexplained: true},
	"REMOVED":          {Reason: "GroupDeleted", Removed: true},
	"DELETED_BY_FORCE": {Reason: agent.PodDeleted, Removed: true},
}

func TestSupervisorSendsTheSignalsOfTheSimulatorsTracesAtTheSameTimes(t *testing.T) {
	files, _ := filepath.Glob(*traceFiles)
	if len(files) == 0 && os.Getenv("CI") == "" {
		t.Skip("there are no traces: ./fusebox test simulated-cluster writes them")
	}
	traces, withSignals := 0, 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for i, trace := range strings.Split(strings.TrimSpace(string(text)), "\n\n") {
			if trace == "" {
				continue
			}
			synctest.Test(t, func(t *testing.T) {
				got, want := replay(t, strings.Split(trace, "\n"))
				if !slices.Equal(got, want) {
					t.Errorf("trace %d of %s: the program sends %v, and the model %v", i+1, file, got, want)
				}
				traces, withSignals = traces+1, withSignals+min(len(want), 1)
			})
		}
	}
	if t.Logf("replayed %d traces, %d of them with signals", traces, withSignals); len(files) == 0 {
		t.Error("there are no traces")
	}
}

// tape is an agent and a command that do only what a trace says.
type tape struct {
	*stage
	renewed                    func(agent.Answer)
	outside                    chan os.Signal
	ends                       chan agent.EpochEnd
	announced, reported, woken chan struct{}
	sent                       []string
}

// replay runs one execution through the lines of SupervisorTrace.java, and returns its signals and the model's.
func replay(t *testing.T, lines []string) (got, want []string) {
	p := &tape{
		stage:   &stage{begunAt: time.Now(), reaped: make(chan struct{}, 1), firstRuns: true, lastRuns: true},
		outside: make(chan os.Signal, 2), ends: make(chan agent.EpochEnd, 2),
		announced: make(chan struct{}, 1), reported: make(chan struct{}, 1), woken: make(chan struct{}, 1),
	}
	for _, line := range lines {
		words := append(strings.SplitN(line, " ", 3), "")
		var at time.Duration
		scan(t, words[0], &at)
		time.Sleep(at - p.now())
		synctest.Wait()
		if strings.HasPrefix(words[1], "SIG") {
			want = append(want, fmt.Sprint(words[1], " at ", at))
		} else {
			p.play(t, words[1], words[2])
		}
		synctest.Wait()
	}
	got = slices.Clone(p.sent)
	close(p.announced)
	close(p.reported)
	close(p.woken)
	p.play(t, "exit", "1 true")
	// The execution ends at its next tick.
	time.Sleep(time.Second)
	return got, want
}

func scan(t *testing.T, text string, into ...any) {
	if _, err := fmt.Sscan(text, into...); err != nil {
		t.Fatalf("%q: %v", text, err)
	}
}

func (p *tape) play(t *testing.T, event, arguments string) {
	var a agent.Answer
	answer := []any{
		&a.Intact, &a.Over, &a.Terminating, &a.TimeoutMilliseconds, &a.PeriodMilliseconds, &a.SilenceMilliseconds,
	}
	var requested time.Duration
	if len(strings.Fields(arguments)) >= len(answer)+3 {
		answer = append(answer, &a.HardLeaseMilliseconds, &a.HardLeaseEndMilliseconds, &requested)
	}
	switch event {
	case "start":
		var grace, saveWithin time.Duration
		scan(t, arguments, append([]any{&grace, &saveWithin}, answer...)...)
		a.RequestedAt = p.begunAt
		x, _ := (&Supervisor{
			Group: p, Lifeline: p, Command: p, Signals: p.outside, Grace: grace * s, SaveWithin: saveWithin * s,
			Wait: forever, Restarts: 1, Log: func(string) {}, firstRenewal: a, closePort: func() {},
		}).start()
		go x.finish()
	case "renewal":
		scan(t, arguments, answer...)
		a.RequestedAt = p.begunAt.Add(requested)
		p.renewed(a)
	case "exit":
		var code int
		var all bool
		scan(t, arguments, &code, &all)
		p.locked(func() {
			if p.lastRuns = !all; !p.firstRuns && len(p.reaped) == 0 {
				p.reaped <- struct{}{}
			}
			p.endFirst(code)
		})
	case "end":
		p.ends <- tracedEnds[arguments]
	case "sigterm":
		p.outside <- syscall.SIGTERM
	case "announced":
		p.announced <- struct{}{}
	case "reported":
		p.reported <- struct{}{}
	case "freeze":
		p.outside <- syscall.SIGUSR1
	case "wake":
		p.woken <- struct{}{}
	default:
		t.Fatalf("unknown event %q", event)
	}
}

func (p *tape) Start(ranks.World) (<-chan int, error) {
	p.exitCodes = make(chan int, 1)
	return p.exitCodes, nil
}

func (p *tape) HoldLease(_ context.Context, _ int64, renewed func(agent.Answer)) { p.renewed = renewed }

func (p *tape) Watch(ctx context.Context, _ int64) (end agent.EpochEnd) {
	select {
	case end = <-p.ends:
	case <-ctx.Done():
	}
	return end
}

func (p *tape) Restarting() { <-p.announced }

func (p *tape) Leave(context.Context) error {
	<-p.announced
	return nil
}

func (p *tape) Burn(_ context.Context, _ int64, why agent.Signal) (bool, error) {
	if why.Trigger == agent.AgentLost {
		<-p.reported
	}
	return true, nil
}

// Signal freezes the supervisor in the call that forwards SIGUSR1.
func (p *tape) Signal(received os.Signal) {
	if received == syscall.SIGUSR1 {
		<-p.woken
	} else {
		p.Terminate()
	}
}

func (p *tape) Terminate() { p.send("SIGTERM", &p.gotSIGTERM) }

func (p *tape) Kill() { p.send("SIGKILL", &p.killed) }

func (p *tape) Stop(func(int) bool) { p.send("SIGSTOP", &p.stopped) }

func (p *tape) Continue() {
	p.stopped = false
	p.send("SIGCONT", new(bool))
}

// send records the first signal of that kind that a live process gets.
func (p *tape) send(name string, sent *bool) {
	if !*sent && !p.killed && p.Running() > 0 {
		*sent, p.sent = true, append(p.sent, fmt.Sprint(name, " at ", p.now()))
	}
}
