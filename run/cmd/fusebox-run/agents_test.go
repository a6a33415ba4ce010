package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

// group is one of three real agents, each with a loopback address of its own, whose roster a test writes as the operator would.
type group struct {
	t      *testing.T
	folder string
	fate   string
	agents []*exec.Cmd
	ports  []int
}

const home = "../../../agent/target/fusebox-agent/bin/fusebox-agent"

func form(t *testing.T, fate string) *group {
	if _, err := os.Stat(home); err != nil {
		t.Skip("the agent is not built: tools/launch/build-agent")
	}
	g := &group{t: t, folder: t.TempDir(), fate: fate, agents: make([]*exec.Cmd, 3), ports: make([]int, 3)}
	g.roster(1)
	for i := range g.agents {
		free, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		g.ports[i] = free.Addr().(*net.TCPAddr).Port
		free.Close()
		g.start(i)
	}
	// As in a pod, whose application starts after the agent.
	for i := range g.agents {
		eventually(t, "the agent answers", func() bool {
			_, err := g.client(i).Groups(t.Context())
			return err == nil
		})
	}
	return g
}

// start runs the agent of that member, again if need be.
func (g *group) start(i int) {
	log := filepath.Join(g.folder, fmt.Sprintf("agent-%d", i))
	out, err := os.Create(log)
	if err != nil {
		g.t.Fatal(err)
	}
	defer out.Close()
	one := exec.Command(home, "--roster", filepath.Join(g.folder, "roster.json"), "--self", fmt.Sprint("m", i), "--insecure",
		"--state-dir", filepath.Join(g.folder, fmt.Sprint("state-", i)), "--local-port", fmt.Sprint(g.ports[i]), "--health-port", "0")
	one.Stderr = out
	if err := one.Start(); err != nil {
		g.t.Fatal(err)
	}
	g.agents[i] = one
	g.t.Cleanup(func() {
		one.Process.Kill()
		one.Wait()
		if said, _ := os.ReadFile(log); g.t.Failed() {
			g.t.Logf("%s:\n%s", log, said)
		}
	})
}

// roster begins an epoch.
func (g *group) roster(epoch int) {
	// Of this process alone, so that two tests on one machine do not meet.
	own := fmt.Sprintf("%d.%d", os.Getpid()/250%250, os.Getpid()%250+1)
	members := []map[string]any{}
	for i := range g.agents {
		members = append(members, map[string]any{
			"id": fmt.Sprint("m", i), "address": fmt.Sprintf("127.%d.%s:17946", 87+i, own), "node": fmt.Sprint("n", i),
		})
	}
	text, _ := json.Marshal(map[string]any{"group": "team/trainer", "epoch": epoch, "fate": g.fate, "members": members})
	next := filepath.Join(g.folder, "next")
	if err := os.WriteFile(next, text, 0o644); err != nil {
		g.t.Fatal(err)
	}
	if err := os.Rename(next, filepath.Join(g.folder, "roster.json")); err != nil {
		g.t.Fatal(err)
	}
}

// burnt waits until that member is told that the epoch is over.
func (g *group) burnt(i, epoch int) {
	g.t.Logf("epoch %d: %s", epoch, g.client(i).Watch(g.t.Context(), "team/trainer", int64(epoch), func(string) {}).Reason)
}

func (g *group) client(i int) agent.Client {
	client, err := agent.NewClient(g.endpoint(i))
	if err != nil {
		g.t.Fatal(err)
	}
	return client
}

func (g *group) endpoint(i int) string { return fmt.Sprintf("http://127.0.0.1:%d", g.ports[i]) }

// life is a command that says when it begins, and ends well when the file done is there.
func (g *group) life(i int) *running {
	r := prepare(g.t, g.endpoint(i), "sh", "-c",
		`echo "$FUSEBOX_EPOCH $FUSEBOX_RANK $FUSEBOX_WORLD_SIZE $FUSEBOX_LEADER_ADDRESS $$" >>`+g.told(i)+
			`; while [ ! -e `+g.folder+`/done ]; do sleep 0.02; done`)
	r.err = bytes.Buffer{}
	g.t.Cleanup(func() {
		if g.t.Failed() {
			g.t.Logf("rank %d:\n%s", i, r.err.String())
		}
	})
	return r.start(g.t)
}

func (g *group) told(i int) string { return filepath.Join(g.folder, fmt.Sprint("told-", i)) }

func (g *group) done() {
	if err := os.WriteFile(filepath.Join(g.folder, "done"), nil, 0o644); err != nil {
		g.t.Fatal(err)
	}
}

func TestAGroupFailsAndBeginsAgainTogether(t *testing.T) {
	g := form(t, "Notify")
	ranks := []*running{g.life(0), g.life(1), g.life(2)}
	var pids []string
	for i := range ranks {
		said := strings.Fields(lines(t, g.told(i), 1)[0])
		if !slices.Equal(said[:3], []string{"1", fmt.Sprint(i), "3"}) || !strings.HasPrefix(said[3], "127.87.") {
			t.Errorf("rank %d: %q", i, said)
		}
		pids = append(pids, said[4])
	}

	known, err := g.client(0).Groups(t.Context())
	if err != nil || len(known.Groups) != 1 || known.Groups[0].Members[2].JoinedRevision != 1 {
		t.Errorf("%+v, %v", known, err)
	}

	victim := 0
	fmt.Sscan(pids[1], &victim)
	killed := time.Now()
	syscall.Kill(victim, syscall.SIGKILL)
	for _, pid := range pids {
		eventually(t, pid+" is gone", func() bool {
			_, err := os.Stat("/proc/" + pid)
			return err != nil
		})
	}
	t.Logf("all had ended %v after one was killed", time.Since(killed))
	g.burnt(0, 1)
	g.roster(2)

	for i := range ranks {
		if said := lines(t, g.told(i), 2)[1]; !strings.HasPrefix(said, fmt.Sprintf("2 %d 3 ", i)) {
			t.Errorf("rank %d: %q", i, said)
		}
	}
	g.done()
	for i, rank := range ranks {
		own := strings.Contains(rank.err.String(), "exit code 137: restart 1 of 5")
		if code := rank.code(t); code != 0 || own != (i == 1) || strings.Contains(rank.err.String(), "epoch 2 is over") {
			t.Errorf("rank %d: %d, %s", i, code, rank.err.String())
		}
	}
}

func TestAnAgentThatIsReplacedDoesNotTouchTheCommand(t *testing.T) {
	g := form(t, "None")
	rank := g.life(1)
	lines(t, g.told(1), 1)

	g.agents[1].Process.Kill()
	g.agents[1].Wait()
	g.start(1)
	// From the new one the program hears what happens next.
	eventually(t, "the new agent knows the group", func() bool {
		known, err := g.client(1).Groups(t.Context())
		return err == nil && len(known.Groups) == 1
	})
	if all := lines(t, g.told(1), 1); len(all) != 1 {
		t.Errorf("begun again: %q", all)
	}
	g.roster(2)
	lines(t, g.told(1), 2)
	g.done()
	if code := rank.code(t); code != 0 {
		t.Error(code)
	}
}

func TestAKilledAgentEndsTheCommandsOfTheOthers(t *testing.T) {
	g := form(t, "Notify")
	ranks := []*running{g.life(0), g.life(1)}
	for i := range ranks {
		lines(t, g.told(i), 1)
	}

	g.agents[2].Process.Kill()
	killed := time.Now()

	for i := range ranks {
		pid := strings.Fields(lines(t, g.told(i), 1)[0])[4]
		eventually(t, pid+" is gone", func() bool {
			_, err := os.Stat("/proc/" + pid)
			return err != nil
		})
	}
	t.Logf("the others had ended %v after the agent was killed", time.Since(killed))
	for i, rank := range ranks {
		rank.Process.Signal(syscall.SIGTERM)
		if code := rank.code(t); code != 143 || !strings.Contains(rank.err.String(), "epoch 1 is over (Unreachable m2") {
			t.Errorf("rank %d: %d, %s", i, code, rank.err.String())
		}
	}
}
