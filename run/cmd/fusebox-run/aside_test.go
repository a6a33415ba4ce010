package main

import (
	"fmt"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
)

func TestCommandThatStepsAsideWithRanksReplacesItsSupervisorAndGetsThem(t *testing.T) {
	const script = `echo "process $$ is rank $RANK of $WORLD_SIZE at $MASTER_ADDR" >&2; exit 7`
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	fake.SetBarrier(agent.Answer{Advice: agent.Advice{StepAside: true, Ranks: &agent.Group{Members: []agent.Member{
		{Name: "train-1", Address: "10.0.0.2:7946", Self: true}, {Name: "train-0", Address: "10.0.0.1:7946"},
	}}}})
	r := prepare(t, fake.Endpoint, "--torchrun", "--", "sh", "-c", script)
	r.Env = append(r.Env, "FUSEBOX_RUN_OPTIONS=")

	code := r.start(t).exitCode(t)

	want := fmt.Sprintf("process %d is rank 1 of 2 at 10.0.0.1", r.Process.Pid)
	if code != 7 || !strings.Contains(r.err.String(), want) {
		t.Errorf("%d, %q", code, r.err.String())
	}
}
