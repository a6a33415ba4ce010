package main

import (
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
)

// startSaver starts a program behind a shell that saves on SIGTERM and exits with 0. --grace would kill it at once.
func startSaver(t *testing.T, endpoint string) (r *invocation, out string) {
	out = filepath.Join(t.TempDir(), "out")
	r = prepare(t, endpoint, "--save-within=10m", "--grace=0s", "--restarts=0", "sh", "-c",
		`trap : TERM; python3 -c "$0" >>`+out+`; exit 0`, `
import os, signal, time
signal.alarm(600)
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
print("epoch", os.environ["FUSEBOX_EPOCH"], os.environ["TORCH_ELASTIC_SHUTDOWN_TIMEOUT"], flush=True)
signal.sigwait([signal.SIGTERM])
print("second SIGTERM" if signal.sigtimedwait([signal.SIGTERM], 0.3) else "saved")`).start(t)
	awaitLines(t, out, 1)
	return r, out
}

func TestProgramSavesForAnotherPodsLeaveAndForItsOwnAndItsExitCode0EndsNoJob(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r, out := startSaver(t, fake.Endpoint)

	fake.Burn("Left")
	awaitLines(t, out, 2)
	fake.SetGroup(agenttest.GroupOfThree(5))
	awaitLines(t, out, 3)
	fake.SetLeaving()
	r.Process.Signal(syscall.SIGTERM)

	code, lines, calls := r.exitCode(t), awaitLines(t, out, 4), fake.Calls()
	if code != 143 || !slices.Equal(lines, []string{"epoch 4 600", "saved", "epoch 5 600", "saved"}) {
		t.Errorf("%d, %q", code, lines)
	}
	if !slices.Contains(calls, "burnt 5: it was told to end, so all members save") || slices.Contains(calls, "left") {
		t.Errorf("%q", calls)
	}
}

func TestSIGTERMAtOneMemberLetsAllSaveAndTheOthersStartAgain(t *testing.T) {
	g := startRealGroupWith(t, "Notify", map[string]any{"unresponsiveTimeoutMilliseconds": 60_000})
	departing, departingOut := startSaver(t, g.endpoint(0))
	_, out1 := startSaver(t, g.endpoint(1))
	_, out2 := startSaver(t, g.endpoint(2))

	// As in a drain, the member has left before its supervisor gets the signal.
	if err := g.client(0).Leave(t.Context()); err != nil {
		t.Fatal(err)
	}
	departing.Process.Signal(syscall.SIGTERM)

	if code, lines := departing.exitCode(t), awaitLines(t, departingOut, 2); code != 143 || lines[1] != "saved" {
		t.Errorf("%d, %q", code, lines)
	}
	prepare(t, g.endpoint(0), "--on-join=continue", "sleep", "1000").start(t)
	g.writeRoster(2)
	for _, out := range []string{out1, out2} {
		if lines := awaitLines(t, out, 3); !slices.Equal(lines, []string{"epoch 1 600", "saved", "epoch 2 600"}) {
			t.Errorf("%q", lines)
		}
	}
}
