package main

import (
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// patientGroup is a group that waits a minute for a lost agent, with a command at each member.
type patientGroup struct {
	*realGroup
	ranks []*invocation
}

func startPatientGroup(t *testing.T) patientGroup {
	g := patientGroup{realGroup: startRealGroupWith(t, "Notify", map[string]any{"unresponsiveTimeoutMilliseconds": 60_000})}
	for i := range g.agents {
		g.ranks = append(g.ranks, g.startCommand(i))
	}
	return g
}

// pids waits until all commands have started in that epoch.
func (g patientGroup) pids(epoch int) (pids []int) {
	for i := range g.agents {
		words := strings.Fields(awaitLines(g.t, g.startsFile(i), epoch)[epoch-1])
		pids = append(pids, pidOf(strings.Join(words[2:], " ")))
	}
	return pids
}

func (g patientGroup) killAgent(i int) {
	g.agents[i].Process.Kill()
	g.agents[i].Wait()
}

// restartAgent returns what the new agent knows once it has heard of the group from its peers.
func (g patientGroup) restartAgent(i int) (known agent.Group) {
	g.start(i)
	testenv.Eventually(g.t, "the new agent is sure of its epoch", func() bool {
		answer, err := g.client(i).Groups(g.t.Context())
		if err != nil || len(answer.Groups) == 0 {
			return false
		}
		known, err = g.client(i).Await(g.t.Context(), "team/trainer", 0, 0)
		return err == nil || answer.Groups[0].Fuse == "Burnt"
	})
	return known
}

// One group goes through all cases, because the start of its agents takes most of the time.
func TestCommandOfAPatientGroupOutlivesItsAgent(t *testing.T) {
	g := startPatientGroup(t)

	t.Log("an agent is killed, and rejoins its epoch")
	pids := g.pids(1)
	g.killAgent(0)
	if known := g.restartAgent(0); known.Epoch != 1 || syscall.Kill(pids[0], 0) != nil {
		t.Fatalf("the epoch or the command has ended: %+v", known)
	}

	t.Log("a command fails while its agent is away")
	g.killAgent(0)
	syscall.Kill(pids[0], syscall.SIGKILL)
	awaitGone(t, pids[2])
	g.restartAgent(0)
	g.writeRoster(2)

	t.Log("the fuse burns while an agent is away")
	pids = g.pids(2)
	g.killAgent(1)
	syscall.Kill(pids[2], syscall.SIGKILL)
	awaitGone(t, pids[0])
	g.restartAgent(1)
	awaitGone(t, pids[1])
	g.writeRoster(3)

	t.Log("the commands finish while an agent is away")
	pids = g.pids(3)
	g.killAgent(2)
	g.finish()
	awaitGone(t, pids[2])
	g.start(2)

	for i, rank := range g.ranks {
		code, log := rank.exitCode(t), rank.err.String()
		if code != 0 || strings.Contains(log, "has been silent") || strings.Contains(log, "the leave failed") {
			t.Errorf("rank %d: %d, %s", i, code, log)
		}
	}
	if known, err := g.client(0).Groups(t.Context()); err != nil || known.Groups[0].Fuse != "Intact" {
		t.Errorf("%+v, %v", known, err)
	}
}
