package standalone

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/rendezvous"
	"fusebox.dev/run/internal/testenv"
)

// joinAlone returns a job of one host, whose agent is the fake.
func joinAlone(t *testing.T, fake *agenttest.Agent, log func(string)) *Job {
	// The agent's process dies with the thread that started it.
	runtime.LockOSThread()
	program := filepath.Join(t.TempDir(), "agent")
	if err := os.WriteFile(program, []byte("#!/bin/sh\necho "+fake.Endpoint+"\nexec cat\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	settings := options.Members{Hosts: []string{"127.0.0.1"}, Port: testenv.ReservePorts(t, 2), Agent: program}
	j, err := Join(testenv.Context(t), settings, "team/trainer", testenv.Timeout, log)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { j.End(t.Context(), 0) })
	client, err := agent.NewClient(j.Endpoint())
	if err != nil {
		t.Fatal(err)
	}
	j.Group = &rendezvous.Group{
		Client: client, Name: "team/trainer", Timeout: testenv.Timeout, LogDelay: testenv.Timeout, Log: log,
	}
	return j
}

func TestHostAsksForTheNextEpochWhenTheAwaitedOneBurnsBeforeItsCommandStarts(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	fake.Burn("Unreachable")
	log := make(chan string, 100)
	j := joinAlone(t, fake, func(line string) { log <- line })
	started := make(chan int64, 1)

	go func() {
		start, _ := j.Meet(testenv.Context(t), 0)
		started <- start.Epoch
	}()

	testenv.Eventually(t, "the roster is that of epoch 2", func() bool {
		roster, _ := os.ReadFile(j.agent.rosterPath())
		return strings.Contains(string(roster), `"epoch":2`)
	})
	fake.SetGroup(agenttest.GroupOfThree(2))
	if epoch := testenv.Receive(t, "the start", started); epoch != 2 {
		t.Errorf("the command starts in epoch %d", epoch)
	}
	const says = "epoch 1 burnt before the command started here (Unreachable)"
	if line := testenv.Receive(t, "a log line", log); !strings.HasPrefix(line, says) {
		t.Errorf("the log says %q", line)
	}
}
