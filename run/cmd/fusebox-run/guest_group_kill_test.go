//go:build guest

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

const (
	// agentLimitMiB is the chart's default.
	agentLimitMiB   = 128
	commandLimitMiB = 100
	// exceedsLimit fills a buffer of twice commandLimitMiB.
	exceedsLimit = "dd if=/dev/zero of=/dev/null bs=200M count=1"
)

// obeysPipe writes a line at each start and at each SIGTERM, and then runs the line that it gets through a pipe.
// Polling for a file would take much of the guest's one processor.
const obeysPipe = `trap 'echo "ended $FUSEBOX_EPOCH" >>runs-$0; exit 143' TERM
echo "started $FUSEBOX_EPOCH as $FUSEBOX_RANK/$FUSEBOX_WORLD_SIZE" >>runs-$0
read -r line <>pipe-$0; eval "$line"`

// containedGroup is three pods. Each has one container with respawn and the agent, and one with fusebox-run.
type containedGroup struct {
	patientGroup
	sidecars, applications [3]*container
}

func startContainedGroup(t *testing.T) *containedGroup {
	g := &containedGroup{}
	g.realGroup = newRealGroup(t, "Notify", map[string]any{"unresponsiveTimeoutMilliseconds": 60_000})
	g.beforeStart = func(i int, agent *exec.Cmd) {
		agent.Args = slices.Insert(agent.Args, 0, filepath.Join(os.Getenv(builtVariable), "respawn"))
		g.sidecars[i] = newContainer(t, agentLimitMiB)
		g.sidecars[i].hold(agent)
	}
	g.startAgents()
	g.ranks = make([]*invocation, len(g.agents))
	for i := range g.ranks {
		if err := syscall.Mkfifo(g.file("pipe", i), 0o600); err != nil {
			t.Fatal(err)
		}
		g.startApplication(i)
	}
	return g
}

func (g *containedGroup) file(kind string, i int) string {
	return filepath.Join(g.folder, fmt.Sprint(kind, "-", i))
}

func (g *containedGroup) startApplication(i int) {
	r := prepare(g.t, g.endpoint(i), "sh", "-c", obeysPipe, fmt.Sprint(i))
	r.Dir = g.folder
	g.applications[i] = newContainer(g.t, commandLimitMiB)
	g.applications[i].hold(r.Cmd)
	g.ranks[i] = r.start(g.t)
}

// order makes that member's command run the line.
func (g *containedGroup) order(i int, line string) {
	g.t.Helper()
	testenv.Eventually(g.t, "the command reads its pipe", func() bool {
		pipe, err := os.OpenFile(g.file("pipe", i), os.O_WRONLY|syscall.O_NONBLOCK, 0)
		if err == nil {
			defer pipe.Close()
			_, err = fmt.Fprintln(pipe, line)
		}
		return err == nil
	})
}

// awaitRun waits until that member's command has written the line.
func (g *containedGroup) awaitRun(i int, line string) {
	g.t.Helper()
	testenv.Eventually(g.t, fmt.Sprintf("command %d has %s", i, line), func() bool {
		return slices.Contains(awaitLines(g.t, g.file("runs", i), 1), line)
	})
}

func (g *containedGroup) awaitStarts(epoch int) {
	g.t.Helper()
	for i := range g.ranks {
		g.awaitRun(i, fmt.Sprintf("started %d as %d/3", epoch, i))
	}
}

// awaitCause returns why that member's agent says that its epoch is over.
func (g *containedGroup) awaitCause(i, epoch int) agent.Cause {
	g.awaitBurn(i, epoch)
	known, err := g.client(i).Groups(testenv.Context(g.t))
	if err != nil {
		g.t.Fatal(err)
	}
	return known.Groups[0].Cause
}

// One group goes through both cases, because the start of its agents takes most of the time.
func TestInGuestJobGoesOnAfterContainersAreKilledAsAWholeForMemory(t *testing.T) {
	g := startContainedGroup(t)
	g.awaitStarts(1)

	t.Log("a command exceeds its limit, and the kernel kills fusebox-run with it")
	g.order(1, exceedsLimit)
	g.applications[1].awaitKilledAsAWhole(g.ranks[1].Cmd)
	for i := range g.agents {
		cause := g.awaitCause(i, 1)
		if cause.Verdict != "ApplicationFailed" || cause.Trigger != "ProcessEnded" ||
			len(cause.Subjects) != 1 || cause.Subjects[0].ID != "m1" {
			t.Errorf("agent %d gives the cause %+v", i, cause)
		}
	}
	g.awaitRun(0, "ended 1")
	g.awaitRun(2, "ended 1")

	t.Log("the container is back")
	g.startApplication(1)
	// The operator, too, begins the next epoch only when each fusebox-run waits.
	testenv.Eventually(t, "the new fusebox-run waits", func() bool {
		return strings.Contains(g.ranks[1].err.String(), "waiting for the group: it is Burnt in epoch 1")
	})
	g.writeRoster(2)
	g.awaitStarts(2)

	t.Log("an agent exceeds its limit, and the kernel kills respawn with it")
	g.sidecars[2].set("memory.max", "1M")
	g.sidecars[2].awaitKilledAsAWhole(g.agents[2])
	if known := g.restartAgent(2); known.Epoch != 2 || known.Fuse != "Intact" {
		t.Fatalf("the new agent has not rejoined its epoch: %+v", known)
	}

	t.Log("the commands finish")
	for i := range g.ranks {
		g.order(i, "exit 0")
	}
	for i, rank := range g.ranks {
		code, log := rank.exitCode(t), rank.err.String()
		want := []string{fmt.Sprintf("started 1 as %d/3", i), "ended 1", fmt.Sprintf("started 2 as %d/3", i)}
		if i == 1 {
			want = slices.Delete(want, 1, 2)
		} else if !strings.Contains(log, "epoch 1 is over (ApplicationFailed m1: lifeline closed)") {
			t.Errorf("the log of rank %d does not name the failed member", i)
		}
		if runs := awaitLines(t, g.file("runs", i), 1); code != 0 || !slices.Equal(runs, want) {
			t.Errorf("rank %d: exit code %d after %q, want 0 after %q", i, code, runs, want)
		}
	}
}
