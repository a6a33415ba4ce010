package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

// saver is a script that writes a line to its first argument at each step of its life. On SIGTERM it saves until the
// file of its second argument exists.
const saver = `trap 'echo saving >>$1; until [ -e $2 ]; do sleep 0.02; done; echo saved >>$1; exit 143' TERM
trap 'echo warned >>$1' USR1
echo "start $FUSEBOX_EPOCH $$" >>$1
while :; do sleep 0.02; done`

func writeFile(t *testing.T, file, text string) string {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func pidOf(startLine string) int {
	pid, _ := strconv.Atoi(strings.Fields(startLine)[2])
	return pid
}

func awaitGone(t *testing.T, pid int) {
	t.Helper()
	testenv.Eventually(t, fmt.Sprint(pid, " is gone"), func() bool { return syscall.Kill(pid, 0) != nil })
}

// startSavers runs a saver at each member. All write to one file, so its order is that of the events.
func (g *realGroup) startSavers(grace string) (events string, ranks []*invocation) {
	events = filepath.Join(g.folder, "events")
	script := writeFile(g.t, filepath.Join(g.folder, "saver"), saver)
	for i := range g.agents {
		r := prepare(g.t, g.endpoint(i), "--grace", grace, "sh", script, events, g.saveEnd(i))
		ranks = append(ranks, r.start(g.t))
		awaitLines(g.t, events, i+1)
	}
	return events, ranks
}

func (g *realGroup) saveEnd(i int) string {
	return filepath.Join(g.folder, fmt.Sprint("save-ends-", i))
}

func TestNoCommandOfTheNextEpochStartsWhileAMemberStillSaves(t *testing.T) {
	for _, fate := range []string{"Notify", "None"} {
		t.Run("under fate "+fate, func(t *testing.T) { checkNextEpochWaitsForASave(t, startRealGroup(t, fate)) })
	}
}

func checkNextEpochWaitsForASave(t *testing.T, g *realGroup) {
	events, _ := g.startSavers("1h")
	writeFile(t, g.saveEnd(1), "")
	writeFile(t, g.saveEnd(2), "")

	g.writeRoster(2)

	for i := 1; i <= 2; i++ {
		testenv.Eventually(t, "the others have acknowledged epoch 2, and see each other", func() bool {
			known, err := g.client(i).Groups(t.Context())
			return err == nil && known.Groups[0].Epoch == 2 && known.Groups[0].Members[3-i].State == "Healthy"
		})
	}
	// Three starts, three saves that have begun, and two that have ended.
	awaitLines(t, events, 8)
	writeFile(t, g.saveEnd(0), "")
	lines := awaitLines(t, events, 12)
	if lines[8] != "saved" || strings.Count(strings.Join(lines[9:], "\n"), "start 2") != 3 {
		t.Errorf("%q", lines)
	}
}

func TestCommandIsKilledAfterItsGraceWhenOnlyItsAgentIsStopped(t *testing.T) {
	g := startRealGroup(t, "Notify")
	events, ranks := g.startSavers("1s")
	pid := pidOf(awaitLines(t, events, 1)[0])

	g.agents[0].Process.Signal(syscall.SIGSTOP)

	awaitGone(t, pid)
	ranks[0].Process.Signal(syscall.SIGTERM)
	ranks[0].exitCode(t)
	for _, line := range []string{"the agent has been silent for 2s: ending the command", "sending SIGKILL"} {
		if !strings.Contains(ranks[0].err.String(), line) {
			t.Errorf("no %q", line)
		}
	}
}

func TestSupervisorThatWasFrozenBeyondItsEpochKillsTheCommandWithoutSIGTERM(t *testing.T) {
	g := startRealGroup(t, "Notify")
	events, ranks := g.startSavers("1h")
	starts := awaitLines(t, events, 3)
	frozen := []int{ranks[0].Process.Pid, pidOf(starts[0]), g.agents[0].Process.Pid}

	for _, pid := range frozen {
		syscall.Kill(pid, syscall.SIGSTOP)
	}
	// The two others save once they have found the frozen member unreachable.
	awaitLines(t, events, 5)
	for _, pid := range frozen {
		syscall.Kill(pid, syscall.SIGCONT)
	}

	awaitGone(t, pidOf(starts[0]))
	if lines := awaitLines(t, events, 5); len(lines) != 5 {
		t.Errorf("the frozen member has begun to save: %q", lines)
	}
}

func TestProgramBehindAShellSavesBeyondTheGraceAfterSIGTERMAndABurn(t *testing.T) {
	fake, folder := agenttest.Start(t, agenttest.GroupOfThree(4)), t.TempDir()
	events, saveEnd, log := filepath.Join(folder, "events"), filepath.Join(folder, "end"), filepath.Join(folder, "log")
	r := prepare(t, fake.Endpoint, "--grace", "0s", "sh", "-c", `sh "$@"; echo done`, "sh",
		writeFile(t, filepath.Join(folder, "saver"), saver), events, saveEnd)
	r.Stderr, _ = os.Create(log)
	r.start(t)
	awaitLines(t, events, 1)

	r.Process.Signal(syscall.SIGTERM)
	awaitLines(t, events, 2)
	fake.Burn("Left")
	testenv.Eventually(t, "fusebox-run says that it waits", func() bool {
		text, _ := os.ReadFile(log)
		return strings.Contains(string(text), "--grace does not apply")
	})
	writeFile(t, saveEnd, "")

	if code, lines := r.exitCode(t), awaitLines(t, events, 2); code != 143 || lines[len(lines)-1] != "saved" {
		t.Errorf("%d, %q", code, lines)
	}
}

func TestAgentOfMembersOutlivesSignalsToEveryProcessAndEndsWithTheJob(t *testing.T) {
	j := newHostsJob(t, 1)
	events, saveEnd := j.file("events", 0), j.file("end", 0)
	r := j.prepare(0, "--grace", "0s", "sh", writeFile(t, j.file("saver", 0), saver), events, saveEnd).start(t)
	program := pidOf(awaitLines(t, events, 1)[0])
	var agent int
	for _, process := range processesIn(j.folder) {
		if words, _ := os.ReadFile(process + "/cmdline"); strings.Contains(string(words), "dev.fusebox.agent.Main") {
			agent, _ = strconv.Atoi(filepath.Base(process))
		}
	}
	if agent == 0 {
		t.Fatal("no agent runs")
	}

	for line, signal := range []syscall.Signal{syscall.SIGUSR1, syscall.SIGTERM} {
		syscall.Kill(agent, signal)
		r.Process.Signal(signal)
		awaitLines(t, events, 2+line)
	}

	if syscall.Kill(program, 0) != nil || syscall.Kill(agent, 0) != nil {
		t.Error("the program or the agent has ended")
	}
	writeFile(t, saveEnd, "")
	if code := r.exitCode(t); code != 143 || strings.Contains(r.err.String(), "the job ends") {
		t.Errorf("%d, %s", code, r.err.String())
	}
}

func TestTorchrunGetsTheGraceInWholeSecondsButNeverLessThanItsOwnDefault(t *testing.T) {
	for _, c := range []struct{ grace, given, want string }{
		{"60500ms", "", "61"}, {"5s", "", "30"}, {"60s", "7", "7"},
	} {
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "--grace", c.grace,
			"printenv", "TORCH_ELASTIC_SHUTDOWN_TIMEOUT")
		if c.given != "" {
			r.Env = append(r.Env, "TORCH_ELASTIC_SHUTDOWN_TIMEOUT="+c.given)
		}
		if code := r.start(t).exitCode(t); code != 0 || r.out.String() != c.want+"\n" {
			t.Errorf("%+v: %d, %q", c, code, r.out.String())
		}
	}
}
