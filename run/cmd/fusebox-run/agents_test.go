package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// realGroup is three real agents on loopback addresses. The test writes their roster, as the operator would.
type realGroup struct {
	t      *testing.T
	folder string
	fate   string
	agents []*exec.Cmd
	// detection holds the settings that differ from the defaults.
	detection map[string]any
	// peerPort is the same for all agents. The next three ports are those of their local APIs.
	peerPort int
	// beforeStart, if set, may change the command of a member's agent.
	beforeStart func(i int, agent *exec.Cmd)
}

func startRealGroup(t *testing.T, fate string) *realGroup {
	return startRealGroupWith(t, fate, map[string]any{})
}

func startRealGroupWith(t *testing.T, fate string, detection map[string]any) *realGroup {
	return newRealGroup(t, fate, detection).startAgents()
}

func newRealGroup(t *testing.T, fate string, detection map[string]any) *realGroup {
	return &realGroup{
		t: t, folder: t.TempDir(), fate: fate, agents: make([]*exec.Cmd, 3),
		peerPort: testenv.ReservePorts(t, 4), detection: detection,
	}
}

func (g *realGroup) startAgents() *realGroup {
	g.writeRoster(1)
	for i := range g.agents {
		g.start(i)
	}
	// In a pod, too, the application starts after the agent.
	for i := range g.agents {
		testenv.Eventually(g.t, "the agent answers", func() bool {
			_, err := g.client(i).Groups(g.t.Context())
			return err == nil
		})
	}
	return g
}

func (g *realGroup) localPort(i int) int { return g.peerPort + 1 + i }

// start starts or restarts the agent of that member.
func (g *realGroup) start(i int) {
	log := filepath.Join(g.folder, fmt.Sprintf("agent-%d", i))
	out, err := os.Create(log)
	if err != nil {
		g.t.Fatal(err)
	}
	defer out.Close()
	command := exec.Command(agentProgram(g.t), "--roster", filepath.Join(g.folder, "roster.json"),
		"--self", fmt.Sprint("m", i), "--insecure", "--state-dir", filepath.Join(g.folder, fmt.Sprint("state-", i)),
		"--local-port", fmt.Sprint(g.localPort(i)), "--health-port", "0")
	command.Stderr = out
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if g.beforeStart != nil {
		g.beforeStart(i, command)
	}
	if err := command.Start(); err != nil {
		g.t.Fatal(err)
	}
	g.agents[i] = command
	g.t.Cleanup(func() {
		command.Process.Kill()
		command.Wait()
		if said, _ := os.ReadFile(log); g.t.Failed() {
			g.t.Logf("%s:\n%s", log, said)
		}
	})
}

// writeRoster begins an epoch.
func (g *realGroup) writeRoster(epoch int) {
	members := []map[string]any{}
	for i := range g.agents {
		members = append(members, map[string]any{
			"id": fmt.Sprint("m", i), "address": fmt.Sprintf("127.0.0.%d:%d", 11+i, g.peerPort),
			"node": fmt.Sprint("n", i),
		})
	}
	text, _ := json.Marshal(map[string]any{
		"group": "team/trainer", "epoch": epoch, "fate": g.fate, "detection": g.detection, "members": members,
	})
	next := filepath.Join(g.folder, "next")
	if err := os.WriteFile(next, text, 0o644); err != nil {
		g.t.Fatal(err)
	}
	if err := os.Rename(next, filepath.Join(g.folder, "roster.json")); err != nil {
		g.t.Fatal(err)
	}
}

// awaitBurn waits until that member's agent reports that the epoch is over.
func (g *realGroup) awaitBurn(i, epoch int) {
	end := g.client(i).Watch(testenv.Context(g.t), "team/trainer", int64(epoch), func(string) {})
	if end.Reason == "" {
		g.t.Fatalf("epoch %d did not end", epoch)
	}
	g.t.Logf("epoch %d: %s", epoch, end.Reason)
}

func (g *realGroup) client(i int) agent.Client {
	client, err := agent.NewClient(g.endpoint(i))
	if err != nil {
		g.t.Fatal(err)
	}
	return client
}

func (g *realGroup) endpoint(i int) string { return fmt.Sprintf("http://127.0.0.1:%d", g.localPort(i)) }

// startCommand runs a command that writes a line at each start, and exits with 0 after finish.
func (g *realGroup) startCommand(i int, options ...string) *invocation {
	r := prepare(g.t, g.endpoint(i), append(options, "sh", "-c",
		`echo "$FUSEBOX_EPOCH $FUSEBOX_RANK $FUSEBOX_WORLD_SIZE $FUSEBOX_LEADER_ADDRESS $$" >>`+g.startsFile(i)+
			`; while [ ! -e `+g.folder+`/done ]; do sleep 0.02; done`)...)
	return r.start(g.t)
}

func (g *realGroup) startsFile(i int) string {
	return filepath.Join(g.folder, fmt.Sprint("starts-", i))
}

func (g *realGroup) finish() {
	if err := os.WriteFile(filepath.Join(g.folder, "done"), nil, 0o644); err != nil {
		g.t.Fatal(err)
	}
}

func TestKilledCommandEndsAllRanksAndAllRestartInTheNextEpoch(t *testing.T) {
	g := startRealGroup(t, "Notify")
	ranks := []*invocation{g.startCommand(0), g.startCommand(1), g.startCommand(2)}
	var pids []string
	for i := range ranks {
		said := strings.Fields(awaitLines(t, g.startsFile(i), 1)[0])
		if !slices.Equal(said[:3], []string{"1", fmt.Sprint(i), "3"}) || said[3] != "127.0.0.11" {
			t.Errorf("rank %d: %q", i, said)
		}
		pids = append(pids, said[4])
	}

	known, err := g.client(0).Groups(testenv.Context(t))
	if err != nil || len(known.Groups) != 1 || known.Groups[0].Members[2].JoinedRevision != 1 {
		t.Errorf("%+v, %v", known, err)
	}

	killedPid := 0
	fmt.Sscan(pids[1], &killedPid)
	killed := time.Now()
	syscall.Kill(killedPid, syscall.SIGKILL)
	for _, pid := range pids {
		testenv.Eventually(t, pid+" is gone", func() bool {
			_, err := os.Stat("/proc/" + pid)
			return err != nil
		})
	}
	t.Logf("all had ended %v after one was killed", time.Since(killed))
	g.awaitBurn(0, 1)
	g.writeRoster(2)

	for i := range ranks {
		if said := awaitLines(t, g.startsFile(i), 2)[1]; !strings.HasPrefix(said, fmt.Sprintf("2 %d 3 ", i)) {
			t.Errorf("rank %d: %q", i, said)
		}
	}
	g.finish()
	for i, rank := range ranks {
		code := rank.exitCode(t)
		own := strings.Contains(rank.err.String(), "exit code 137: restart 1 of 5")
		if code != 0 || own != (i == 1) || strings.Contains(rank.err.String(), "epoch 2 is over") {
			t.Errorf("rank %d: %d, %s", i, code, rank.err.String())
		}
	}
}

func TestCommandKeepsRunningWhenItsAgentRestartsUnderFateNone(t *testing.T) {
	g := startRealGroup(t, "None")
	rank := g.startCommand(1, "--wait-for-all=false")
	awaitLines(t, g.startsFile(1), 1)

	g.agents[1].Process.Kill()
	g.agents[1].Wait()
	g.start(1)
	// fusebox-run must learn of the next epoch from the new agent.
	testenv.Eventually(t, "the new agent knows the group", func() bool {
		known, err := g.client(1).Groups(testenv.Context(t))
		return err == nil && len(known.Groups) == 1
	})
	if all := awaitLines(t, g.startsFile(1), 1); len(all) != 1 {
		t.Errorf("begun again: %q", all)
	}
	g.writeRoster(2)
	awaitLines(t, g.startsFile(1), 2)
	g.finish()
	if code := rank.exitCode(t); code != 0 {
		t.Error(code)
	}
}

func TestKilledAgentEndsTheCommandsOfTheOtherMembers(t *testing.T) {
	g := startRealGroup(t, "Notify")
	ranks := []*invocation{g.startCommand(0), g.startCommand(1)}
	for i := range ranks {
		awaitLines(t, g.startsFile(i), 1)
	}

	g.agents[2].Process.Kill()
	killed := time.Now()

	for i := range ranks {
		pid := strings.Fields(awaitLines(t, g.startsFile(i), 1)[0])[4]
		testenv.Eventually(t, pid+" is gone", func() bool {
			_, err := os.Stat("/proc/" + pid)
			return err != nil
		})
	}
	t.Logf("the others had ended %v after the agent was killed", time.Since(killed))
	for i, rank := range ranks {
		rank.Process.Signal(syscall.SIGTERM)
		if code := rank.exitCode(t); code != 143 ||
			!strings.Contains(rank.err.String(), "epoch 1 is over (Unreachable m2") {
			t.Errorf("rank %d: %d, %s", i, code, rank.err.String())
		}
	}
}
