package main

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
)

func TestReplacedRankAndPortAreLoggedOnceForTwoEpochs(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "--torchrun", "sh", "-c", "echo started >>"+out+"; exec sleep 600")
	r.Env = append(r.Env, "PET_NODE_RANK=7", "MASTER_PORT=23456")
	r.start(t)
	awaitLines(t, out, 1)

	fake.SetGroup(agenttest.GroupOfThree(5))
	awaitLines(t, out, 2)
	r.Process.Signal(syscall.SIGTERM)
	r.exitCode(t)

	for _, line := range []string{"replacing PET_NODE_RANK=7 by", "replacing MASTER_PORT=23456 by MASTER_PORT=29500"} {
		if count := strings.Count(r.err.String(), line); count != 1 {
			t.Errorf("%q is logged %d times", line, count)
		}
	}
}
