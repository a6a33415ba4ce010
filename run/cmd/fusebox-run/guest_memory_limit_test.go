//go:build guest

package main

import (
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
)

// privileges has both ways in which a container can see its cgroup.
var privileges = map[string]bool{"in an ordinary container": false, "in a privileged container": true}

func TestInGuestKillOfOneProcessForMemoryIsNamedWithTheLimit(t *testing.T) {
	for name, privileged := range privileges {
		t.Run(name, func(t *testing.T) {
			c := newContainer(t, commandLimitMiB)
			c.privileged = privileged
			// The kubelet's setting singleProcessOOMKill has this effect.
			c.set("memory.oom.group", "0")
			fake := agenttest.Start(t, agenttest.GroupOfThree(4))
			fake.AutoAdvanceEpochs(t)
			// The second kill has nothing to do with memory.
			r := prepare(t, fake.Endpoint, "sh", "-c",
				"case $FUSEBOX_EPOCH in 4) exec "+exceedsLimit+";; 5) kill -KILL $$;; esac")
			c.hold(r.Cmd)

			code := r.start(t).exitCode(t)

			const line = "OOMKilled: the kernel killed a process that ran out of memory; the memory limit is 100Mi"
			first, second, found := strings.Cut(r.err.String(), "epoch 5 ended")
			if code != 0 || !found || !strings.Contains(first, line) || strings.Contains(second, "OOMKilled") {
				t.Errorf("exit code %d, want 0 and the line about memory only for epoch 4", code)
			}
		})
	}
}

func TestInGuestWarmSuccessorStepsAsideBeforeItsContainerIsKilled(t *testing.T) {
	for name, privileged := range privileges {
		t.Run(name, func(t *testing.T) {
			c := newContainer(t, 200)
			c.privileged = privileged
			// SIGUSR1 makes the program take 85 % of the limit.
			j := startWarm(t, warmSetup{
				before:      "held = []; signal.signal(signal.SIGUSR1, lambda *_: held.append(b'x' * (170 << 20)))",
				beforeStart: c.hold,
			})
			j.awaitStart(4, "cold")
			j.awaitLog(1, "successor of job.py is ready")

			j.Process.Signal(syscall.SIGUSR1)

			j.awaitLog(1, "steps aside.*memory is short")
			j.fake.Burn("Unreachable")
			j.awaitStart(5, "cold")
			if !c.has("memory.events", "oom_kill 0") {
				t.Error("the kernel has killed a process")
			}
		})
	}
}
