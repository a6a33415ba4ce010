package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agenttest"
)

// program is what the tests run: the one that goes into the image.
var program string

func TestMain(m *testing.M) {
	folder, err := os.MkdirTemp("", "fusebox-run")
	if err != nil {
		panic(err)
	}
	program = filepath.Join(folder, "fusebox-run")
	code := 1
	if said, err := exec.Command("../../build", program).CombinedOutput(); err != nil {
		fmt.Printf("%s%v\n", said, err)
	} else {
		code = m.Run()
	}
	os.RemoveAll(folder)
	os.Exit(code)
}

// running is one call of the program.
type running struct {
	*exec.Cmd
	out, err bytes.Buffer
}

func prepare(t *testing.T, endpoint string, words ...string) *running {
	r := &running{Cmd: exec.CommandContext(t.Context(), program, words...)}
	r.Env = append(os.Environ(), "FUSEBOX_ENDPOINT="+endpoint)
	r.Stdout, r.Stderr = &r.out, &r.err
	// What survives it would hold its output open.
	r.WaitDelay = 5 * time.Second
	return r
}

func (r *running) start(t *testing.T) *running {
	t.Helper()
	if err := r.Start(); err != nil {
		t.Fatal(err)
	}
	return r
}

// code waits for the end.
func (r *running) code(t *testing.T) int {
	t.Helper()
	if err := r.Wait(); err != nil && r.ProcessState == nil {
		t.Fatal(err)
	}
	if status := r.ProcessState.Sys().(syscall.WaitStatus); status.Signaled() {
		t.Fatalf("it died of %v", status.Signal())
	}
	return r.ProcessState.ExitCode()
}

func TestTheCommandKnowsItsGroup(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "--torchrun", "--", "sh", "-c",
		`cat; echo "$FUSEBOX_EPOCH $FUSEBOX_RANK $FUSEBOX_WORLD_SIZE $FUSEBOX_MEMBERS $FUSEBOX_LEADER_ADDRESS $RANK $MASTER_ADDR:$MASTER_PORT"`)
	r.Stdin = strings.NewReader("from outside\n")

	if code := r.start(t).code(t); code != 0 {
		t.Error(code, r.err.String())
	}

	if said := r.out.String(); said != "from outside\n4 1 3 127.0.0.1,127.0.0.2,127.0.0.10 127.0.0.1 1 127.0.0.1:29500\n" {
		t.Errorf("%q", said)
	}
	if !slices.Contains(fake.Calls(), "left") {
		t.Errorf("no leave: %q", fake.Calls())
	}
}

func TestExitCodes(t *testing.T) {
	for _, story := range []struct {
		words string
		code  int
		says  string
	}{
		{"true", 0, "rank 1 of 3 in team/trainer, epoch 4"},
		{"--restarts 0 false", 1, ""},
		{"--restarts 0 sh -c exit\t7", 7, ""},
		{"--restarts 0 sh -c kill\t-KILL\t$$", 137, ""},
		{"no-such-command", 127, "fusebox-run: no-such-command: command not found\n"},
		{"/etc/passwd", 126, "fusebox-run: /etc/passwd: is not executable\n"},
		{"--wait never true", 125, "(see --help)"},
		{"--wait 10 true", 125, "such as 500ms, 10s or 5m"},
	} {
		var words []string
		for _, word := range strings.Fields(strings.ReplaceAll(story.words, "\t", "~")) {
			words = append(words, strings.ReplaceAll(word, "~", " "))
		}
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, words...).start(t)
		if code := r.code(t); code != story.code || !strings.Contains(r.err.String(), story.says) {
			t.Errorf("%q: %d, %s", words, code, r.err.String())
		}
	}
}

func TestABurntFuseEndsEvenWhoResistsAndTheNextEpochBegins(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "--grace", "200ms", "sh", "-c",
		`trap "" TERM
		setsid sh -c 'trap "" TERM; while :; do sleep 1000; done' &
		echo "$FUSEBOX_EPOCH $$ $!" >>`+out+`
		[ $FUSEBOX_EPOCH = 5 ] || while :; do sleep 1000; done`).start(t)
	first := lines(t, out, 1)[0]

	fake.Burn("Unreachable")

	if code := r.code(t); code != 0 {
		t.Error(code, r.err.String())
	}
	if second := lines(t, out, 2)[1]; !strings.HasPrefix(second, "5 ") {
		t.Error(second)
	}
	for _, pid := range strings.Fields(first)[1:] {
		if _, err := os.Stat("/proc/" + pid); err == nil {
			t.Errorf("%s is left", pid)
		}
	}
}

func TestAFailureIsToldAndTheGroupBeginsAgain(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)

	r := prepare(t, fake.Endpoint, "sh", "-c", `[ $FUSEBOX_EPOCH = 5 ] || exit 3`).start(t)

	if code := r.code(t); code != 0 || !slices.Contains(fake.Calls(), "burnt 4: rank 1 ended with exit code 3") {
		t.Errorf("%d, %q, %s", code, fake.Calls(), r.err.String())
	}
}

func TestNothingOfAGigabyteIsLost(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "head", "-c", "1000000000", "/dev/zero")
	r.Stdout = nil
	out, err := r.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	r.start(t)

	if n, err := io.Copy(io.Discard, out); n != 1e9 || err != nil {
		t.Error(n, err)
	}
	if code := r.code(t); code != 0 {
		t.Error(code)
	}
}

func TestSignalsReachTheCommandAndItsAnswerComesBack(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "sh", "-c",
		`trap 'echo asked >>`+out+`' USR1; trap 'exit 9' TERM; echo ready >>`+out+`; while :; do sleep 0.01; done`).start(t)
	lines(t, out, 1)

	r.Process.Signal(syscall.SIGUSR1)
	lines(t, out, 2)
	r.Process.Signal(syscall.SIGTERM)

	if code := r.code(t); code != 9 || slices.Contains(fake.Calls(), "left") {
		t.Errorf("%d, %q", code, fake.Calls())
	}
}

func TestAScriptWithoutAnInterpreterLineRunsInAShell(t *testing.T) {
	for text, expected := range map[string]int{"exit $1\n": 7, "\x7fELF\x00": 126} {
		file := filepath.Join(t.TempDir(), "script")
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "--restarts", "0", file, "7").start(t)
		if code := r.code(t); code != expected {
			t.Errorf("%q: %d, %s", text, code, r.err.String())
		}
	}
}

func TestItKnowsItsVersion(t *testing.T) {
	r := prepare(t, agenttest.RefusingEndpoint(t), "--version").start(t)
	if code := r.code(t); code != 0 || !regexp.MustCompile(`^fusebox-run \d+\.\d+\.\d+.*\n$`).MatchString(r.out.String()) {
		t.Errorf("%d, %q", code, r.out.String())
	}
}

func TestACommandDoesNotOutliveAKilledProgram(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "sh", "-c", "echo $$ >"+out+"; exec sleep 1000").start(t)
	pid := lines(t, out, 1)[0]

	r.Process.Kill()
	r.Wait()

	eventually(t, "the command is gone", func() bool {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		return err != nil || strings.Contains(string(stat), ") Z ")
	})
	fake.AwaitCall(t, "lifeline closed")
}

func TestWithoutAnAgent(t *testing.T) {
	nobody := agenttest.RefusingEndpoint(t)
	alone := prepare(t, nobody, "--agent-optional", "sh", "-c", "echo $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE; exit 4").start(t)
	r := prepare(t, nobody, "true").start(t)

	if code := r.code(t); code != 125 || strings.Count(r.err.String(), "\n") != 1 || !strings.Contains(r.err.String(), "no agent answers") {
		t.Errorf("%d, %s", code, r.err.String())
	}
	if code := alone.code(t); code != 4 || alone.out.String() != "0 of 1\n" {
		t.Errorf("%d, %s%s", code, alone.out.String(), alone.err.String())
	}
}

func TestAPreStopHookTellsTheAgentThatThePodTerminates(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "--prestop").start(t)

	if code := r.code(t); code != 0 || r.out.Len()+r.err.Len() > 0 {
		t.Errorf("%d, %s%s", code, r.out.String(), r.err.String())
	}

	if story := fake.Calls(); !slices.Equal(story, []string{"terminating"}) {
		t.Errorf("%q", story)
	}
}

func TestAPreStopHookThatFailsSaysWhyOnOneLine(t *testing.T) {
	away := agenttest.Start(t, agenttest.GroupOfThree(4))
	away.DropConnections()
	for endpoint, why := range map[string]string{agenttest.RefusingEndpoint(t): "connection refused", away.Endpoint: "unexpected EOF"} {
		r := prepare(t, endpoint, "--prestop").start(t)
		code, said := r.code(t), r.err.String()
		if code != 125 || strings.Count(said, "\n") != 1 || !strings.Contains(said, "does not know that this pod terminates") || !strings.Contains(said, why) {
			t.Errorf("%d, %s", code, said)
		}
	}
}

func TestAsProcess1ItCollectsOrphans(t *testing.T) {
	if said, err := exec.Command("unshare", "--pid", "--fork", "--mount-proc", "true").CombinedOutput(); err != nil {
		t.Skipf("this machine allows no process namespaces: %s", said)
	}
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "--pid", "--fork", "--mount-proc", program, "sh", "-c",
		`(sleep 0.01 &); (sleep 0.01 &); sleep 0.3; echo "parent $PPID"; grep -l "^State:.Z" /proc/[0-9]*/status; true`)
	r.Path, _ = exec.LookPath("unshare")

	if code := r.start(t).code(t); code != 0 || r.out.String() != "parent 1\n" {
		t.Errorf("%d, %s%s", code, r.out.String(), r.err.String())
	}
}

// lines waits for the file to have so many.
func lines(t *testing.T, file string, count int) []string {
	t.Helper()
	var all []string
	eventually(t, fmt.Sprintf("%s has %d lines", file, count), func() bool {
		text, _ := os.ReadFile(file)
		all = strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
		return strings.Count(string(text), "\n") >= count
	})
	return all
}

func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for deadline := time.Now().Add(3 * time.Minute); !is(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("not in 3 minutes: %s", what)
		}
	}
}
