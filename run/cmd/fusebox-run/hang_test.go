package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/diagnose"
	"fusebox.dev/run/internal/testenv"
	"fusebox.dev/run/logtext"
)

func TestInspectTellsWhetherAHungProcessSleepsBlocksSpinsOrIsStopped(t *testing.T) {
	for script, wanted := range map[string]string{
		"exec sleep 600":      "sleeping",
		"read line":           "blocked reading a pipe",
		"while :; do :; done": "running at",
		"kill -STOP $$":       "stopped by a signal",
		"exec python3 -c 'import threading; threading.Event().wait()'": "waiting for a lock",
	} {
		hung := exec.CommandContext(testenv.Context(t), "sh", "-c", script)
		hung.StdinPipe()
		if err := hung.Start(); err != nil {
			t.Fatal(err)
		}
		testenv.Eventually(t, wanted, func() bool {
			_, activity := diagnose.Inspect([]int{hung.Process.Pid})
			return strings.HasPrefix(activity, wanted)
		})
		hung.Process.Kill()
		hung.Wait()
	}
}

// hangWith runs a command that prints three error lines, and names its pod in a hang. It returns the log's file.
func hangWith(t *testing.T, options ...string) (*agenttest.Agent, string) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	r := prepare(t, fake.Endpoint, append(options, "--", "sh", "-c",
		`printf 'one\ntwo\n\033[31mthree\033[0m\n' >&2; exec sleep 600`)...)
	r.Stderr = log
	r.start(t)
	testenv.Eventually(t, "the unchanged error lines", func() bool {
		text, _ := os.ReadFile(log.Name())
		return strings.Contains(string(text), "one\ntwo\n\033[31mthree\033[0m\n")
	})
	fake.Hang()
	return fake, log.Name()
}

func TestHangDiagnosisHoldsTheLastErrorLinesAndTheOutputOfOnHang(t *testing.T) {
	fake, _ := hangWith(t, "--error-lines=2", `--on-hang=kill -0 "$FUSEBOX_PID" && echo stack >&2`)
	fake.AwaitCall(t, `diagnosis "two\nthree" "stack"`)
}

func TestDiagnosisAmongEightProcessesTakesTheNamedOneOrSaysThatItIsUnknown(t *testing.T) {
	for _, isNamed := range []bool{true, false} {
		fake, pids := agenttest.Start(t, agenttest.GroupOfThree(1)), filepath.Join(t.TempDir(), "pids")
		r := prepare(t, fake.Endpoint, "--on-hang=echo $FUSEBOX_PID >>"+pids, "--", "sh", "-c",
			`for i in $(seq 8); do sleep 600 & echo $! >>"$0"; done; wait`, pids).start(t)
		fifth := awaitLines(t, pids, 8)[4]
		hang := agent.Hang{Members: []agent.Member{{ID: "b"}}, Seconds: 3, Because: "It hangs."}
		if pid, _ := strconv.Atoi(fifth); isNamed {
			hang.Processes = []agent.HungProcess{{Member: agent.Member{ID: "a"}, PID: 1}, {Member: hang.Members[0], PID: pid}}
		}
		fake.SetHang(hang)
		if got := awaitLines(t, pids, 9)[8]; isNamed && got != fifth {
			t.Errorf("FUSEBOX_PID is %s, not %s", got, fifth)
		}
		r.Process.Signal(syscall.SIGTERM)
		r.exitCode(t)
		if log := r.err.String(); strings.Contains(log, "an unknown one of") == isNamed ||
			strings.Count(log, "fusebox-run: hang: No progress for 3 s. It hangs.\n") != 1 {
			t.Errorf("named: %v; the log is wrong", isNamed)
		}
	}
}

func TestHangDiagnosisOnlyPointsToTheLogByDefault(t *testing.T) {
	fake, log := hangWith(t, "--on-hang=echo stack")
	var lines, output string
	testenv.Eventually(t, "the diagnosis with the output", func() bool {
		for _, call := range fake.Calls() {
			fmt.Sscanf(call, "diagnosis %q %q", &lines, &output)
		}
		return output != ""
	})
	for report, want := range map[string]string{lines: "one\ntwo\nthree", output: "stack"} {
		summary, at, _ := logtext.Split(report)
		testenv.Eventually(t, "the entry of "+report, func() bool {
			text, _ := logtext.Find(strings.NewReader(readText(t, log)), at)
			return summary == "" && text == want
		})
	}
}

func TestEndlessOutputOfOnHangIsCutTo2KiBInTheDiagnosis(t *testing.T) {
	fake, _ := hangWith(t, "--error-lines=1", "--on-hang=yes")
	fake.AwaitCall(t, fmt.Sprintf(`diagnosis "three" %q`, strings.Repeat("y\n", 1024)))
}

func TestOversizedDiagnosisIsShortenedUntilTheAgentAcceptsIt(t *testing.T) {
	client, _ := agent.NewClient(agenttest.Start(t).Endpoint)
	client.CopiesText = true
	escaped := strings.Repeat("\x01", 2000)
	if err := client.Diagnose(testenv.Context(t), agent.Diagnosis{ErrorLines: escaped, Output: escaped}); err != nil {
		t.Error(err)
	}
}

func TestMergedStdoutAndStderrArriveCompleteAndInOrder(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	r := prepare(t, fake.Endpoint, "--", "sh", "-c",
		`for i in $(seq 500); do echo out; echo err >&2; done; head -c 9000000 /dev/zero >&2`)
	r.Stderr = r.Stdout

	if code := r.start(t).exitCode(t); code != 0 ||
		!strings.Contains(r.out.String(), strings.Repeat("out\nerr\n", 500)+string(make([]byte, 9000000))) {
		t.Errorf("exit code %d, %d bytes: %.200q", code, r.out.Len(), r.out.String())
	}
}
