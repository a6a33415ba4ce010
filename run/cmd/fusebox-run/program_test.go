package main

import (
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
	"fusebox.dev/run/internal/testenv"
)

func TestCommandGetsStdinAndRankVariablesAndItsSuccessIsReportedAsALeave(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "--torchrun", "--", "sh", "-c",
		`cat; echo "$FUSEBOX_EPOCH $FUSEBOX_RANK $FUSEBOX_WORLD_SIZE $FUSEBOX_MEMBERS `+
			`$FUSEBOX_LEADER_ADDRESS $RANK $MASTER_ADDR:$MASTER_PORT"`)
	r.Stdin = strings.NewReader("from outside\n")

	if code := r.start(t).exitCode(t); code != 0 {
		t.Error(code, r.err.String())
	}

	const want = "from outside\n4 1 3 127.0.0.1,127.0.0.2,127.0.0.10 127.0.0.1 1 127.0.0.1:29500\n"
	if said := r.out.String(); said != want {
		t.Errorf("%q", said)
	}
	if !slices.Contains(fake.Calls(), "left") {
		t.Errorf("no leave: %q", fake.Calls())
	}
}

func TestExitCodeIsTheCommandsOr125To127WhenItCannotRun(t *testing.T) {
	for _, c := range []struct {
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
		for word := range strings.FieldsSeq(strings.ReplaceAll(c.words, "\t", "~")) {
			words = append(words, strings.ReplaceAll(word, "~", " "))
		}
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, words...).start(t)
		if code := r.exitCode(t); code != c.code || !strings.Contains(r.err.String(), c.says) {
			t.Errorf("%q: %d, %s", words, code, r.err.String())
		}
	}
}

func TestBurnKillsProcessesThatIgnoreSIGTERMAndRestartsTheCommandInTheNextEpoch(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "--grace", "200ms", "sh", "-c",
		`trap "" TERM
		setsid sh -c 'trap "" TERM; while :; do sleep 1000; done' &
		echo "$FUSEBOX_EPOCH $$ $!" >>`+out+`
		[ $FUSEBOX_EPOCH = 5 ] || while :; do sleep 1000; done`).start(t)
	first := awaitLines(t, out, 1)[0]

	fake.Burn("Unreachable")

	if code := r.exitCode(t); code != 0 {
		t.Error(code, r.err.String())
	}
	if second := awaitLines(t, out, 2)[1]; !strings.HasPrefix(second, "5 ") {
		t.Error(second)
	}
	for _, pid := range strings.Fields(first)[1:] {
		if _, err := os.Stat("/proc/" + pid); err == nil {
			t.Errorf("%s is left", pid)
		}
	}
}

func TestFailedCommandBurnsTheFuseAndRestartsInTheNextEpoch(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)

	r := prepare(t, fake.Endpoint, "sh", "-c", `[ $FUSEBOX_EPOCH = 5 ] || exit 3`).start(t)

	if code := r.exitCode(t); code != 0 || !slices.Contains(fake.Calls(), "burnt 4: rank 1 ended with exit code 3") {
		t.Errorf("%d, %q, %s", code, fake.Calls(), r.err.String())
	}
}

func TestGigabyteOfStdoutPassesThroughCompletely(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "head", "-c", "1000000000", "/dev/zero")
	r.Stdout = nil
	out, err := r.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	r.start(t)
	out.(*os.File).SetReadDeadline(time.Now().Add(testenv.Timeout))

	if n, err := io.Copy(io.Discard, out); n != 1e9 || err != nil {
		t.Error(n, err)
	}
	if code := r.exitCode(t); code != 0 {
		t.Error(code)
	}
}

func TestSignalsAreForwardedAndTheCommandsExitCodeAfterSIGTERMIsReturned(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "sh", "-c",
		`trap 'echo asked >>`+out+`' USR1; trap 'exit 9' TERM; echo ready >>`+out+`
		while :; do sleep 0.01; done`).start(t)
	awaitLines(t, out, 1)

	r.Process.Signal(syscall.SIGUSR1)
	awaitLines(t, out, 2)
	r.Process.Signal(syscall.SIGTERM)

	if code := r.exitCode(t); code != 9 || slices.Contains(fake.Calls(), "left") {
		t.Errorf("%d, %q", code, fake.Calls())
	}
}

func TestSIGTERMDuringTheWaitForAGroupGivesExitCode143(t *testing.T) {
	fake := agenttest.Start(t)
	r := prepare(t, fake.Endpoint, "true").start(t)
	fake.AwaitCall(t, "lifeline opened")

	r.Process.Signal(syscall.SIGTERM)

	if code := r.exitCode(t); code != 143 {
		t.Errorf("%d, %s", code, r.err.String())
	}
}

func TestScriptWithoutShebangRunsInAShellButABrokenBinaryExitsWith126(t *testing.T) {
	for text, expected := range map[string]int{"exit $1\n": 7, "\x7fELF\x00": 126} {
		file := filepath.Join(t.TempDir(), "script")
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "--restarts", "0", file, "7").start(t)
		if code := r.exitCode(t); code != expected {
			t.Errorf("%q: %d, %s", text, code, r.err.String())
		}
	}
}

func TestVersionOptionPrintsTheVersionWithoutAnAgent(t *testing.T) {
	r := prepare(t, agenttest.RefusingEndpoint(t), "--version").start(t)
	versionLine := regexp.MustCompile(`^fusebox-run \d+\.\d+\.\d+.*\n$`)
	if code := r.exitCode(t); code != 0 || !versionLine.MatchString(r.out.String()) {
		t.Errorf("%d, %q", code, r.out.String())
	}
}

func TestKillingTheSupervisorKillsTheCommandAndClosesTheLifeline(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "sh", "-c", "echo $$ >"+out+"; exec sleep 1000").start(t)
	pid := awaitLines(t, out, 1)[0]

	r.Process.Kill()

	testenv.Eventually(t, "the command is gone", func() bool {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		return err != nil || strings.Contains(string(stat), ") Z ")
	})
	fake.AwaitCall(t, "lifeline closed")
}

func TestSupervisorExitsWith125AndOneLineWhenNoAgentAnswers(t *testing.T) {
	r := prepare(t, agenttest.RefusingEndpoint(t), "--agent-wait", "100ms", "true").start(t)

	code, log := r.exitCode(t), r.err.String()
	if code != 125 || strings.Count(log, "\n") != 1 || !strings.Contains(log, "no agent answers") {
		t.Errorf("%d, %s", code, log)
	}
}

func TestAgentOptionalRunsTheCommandAsRank0Of1WhenNoAgentAnswers(t *testing.T) {
	r := prepare(t, agenttest.RefusingEndpoint(t), "--agent-optional", "--agent-wait", "100ms",
		"sh", "-c", "echo $FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE; exit 4").start(t)

	if code := r.exitCode(t); code != 4 || r.out.String() != "0 of 1\n" {
		t.Errorf("%d, %s", code, r.out.String())
	}
}

func TestPrestopTellsTheAgentThatThePodTerminatesAndPrintsNothing(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r := prepare(t, fake.Endpoint, "--prestop").start(t)

	if code := r.exitCode(t); code != 0 || r.out.Len()+r.err.Len() > 0 {
		t.Errorf("%d, %s%s", code, r.out.String(), r.err.String())
	}

	if calls := fake.Calls(); !slices.Equal(calls, []string{"terminating"}) {
		t.Errorf("%q", calls)
	}
}

func TestPrestopExitsWith125AndOneLineWhenTheAgentIsUnreachable(t *testing.T) {
	away := agenttest.Start(t, agenttest.GroupOfThree(4))
	away.DropConnections()
	for endpoint, why := range map[string]string{
		agenttest.RefusingEndpoint(t): "connection refused",
		away.Endpoint:                 "unexpected EOF",
	} {
		r := prepare(t, endpoint, "--prestop").start(t)
		code, said := r.exitCode(t), r.err.String()
		if code != 125 || strings.Count(said, "\n") != 1 ||
			!strings.Contains(said, "does not know that this pod terminates") || !strings.Contains(said, why) {
			t.Errorf("%d, %s", code, said)
		}
	}
}

func TestSupervisorReapsOrphansWhenItIsProcess1(t *testing.T) {
	unshare := []string{"unshare", "--pid", "--kill-child", "--mount-proc"}
	try := func() ([]byte, error) {
		return exec.CommandContext(testenv.Context(t), requireProgram(t, "unshare"), append(unshare[1:], "true")...).CombinedOutput()
	}
	if _, err := try(); err != nil {
		unshare = append(unshare, "--map-root-user")
	}
	if output, err := try(); err != nil {
		t.Skipf("this machine allows no process namespaces: %s", output)
	}
	// A process stays in /proc until it is reaped.
	r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "sh", "-c",
		`for orphan in $(sleep 1000 >/dev/null & echo $!; sleep 1000 >/dev/null & echo $!); do
			kill $orphan
			while [ -e /proc/$orphan ]; do sleep 0.01; done
		done
		echo "parent $PPID"; grep -l "^State:.Z" /proc/[0-9]*/status; true`)

	if code := r.under(t, unshare...).start(t).exitCode(t); code != 0 || r.out.String() != "parent 1\n" {
		t.Errorf("%d, %s", code, r.out.String())
	}
}

func TestSIGHUPEndsNeitherSupervisorNorCommandUnderNohup(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "--restarts", "0", "sh", "-c",
		`trap 'exit 9' USR1; kill -HUP $$ $PPID; echo survived >`+out+`; while :; do sleep 0.01; done`)
	r.under(t, "nohup").start(t)
	awaitLines(t, out, 1)

	r.Process.Signal(syscall.SIGUSR1)

	if code := r.exitCode(t); code != 9 {
		t.Error(code)
	}
}
