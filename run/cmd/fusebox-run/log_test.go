package main

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agenttest"
)

// fullPipe returns the end of a pipe to which no byte can be written.
func fullPipe(t *testing.T) *os.File {
	unread, pipe, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { unread.Close(); pipe.Close() })
	for written := 1; written > 0; {
		pipe.SetWriteDeadline(time.Now().Add(200 * time.Millisecond))
		written, _ = pipe.Write(make([]byte, 1<<20))
	}
	return pipe
}

func TestFullLogPipeHoldsUpNeitherTheKillNorTheRestartNorTheEnd(t *testing.T) {
	agent, starts := agenttest.Start(t, agenttest.GroupOfThree(1)), filepath.Join(t.TempDir(), "starts")
	agent.AutoAdvanceEpochs(t)
	run := prepare(t, agent.Endpoint, "--grace=100ms", "--", "sh", "-c",
		`[ $FUSEBOX_EPOCH = 1 ] && trap "" TERM; echo $FUSEBOX_EPOCH >>"$0"; exec sleep 600`, starts)
	run.Stderr = fullPipe(t)
	run.start(t)
	awaitLines(t, starts, 1)

	agent.Burn("Unreachable")
	awaitLines(t, starts, 2)
	run.Process.Signal(syscall.SIGTERM)

	if code := run.exitCode(t); code != 143 {
		t.Errorf("the exit code is %d", code)
	}
}
