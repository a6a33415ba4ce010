package main

import (
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

// onTerminal runs a shell line on a new terminal. In the line, $RUN is fusebox-run, and $OUT is the returned file.
func onTerminal(t *testing.T, line string) (r *invocation, keys io.Writer, out string) {
	out = filepath.Join(t.TempDir(), "out")
	r = prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "--quiet", "--return", "--command", line,
		"/dev/null")
	r.Path, r.Env = requireProgram(t, "script"), append(r.Env, "SHELL=/bin/sh", "RUN="+program, "OUT="+out)
	keys, err := r.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	return r.start(t), keys, out
}

func TestCommandOnATerminalReadsTypedInputAndEndsOnCtrlC(t *testing.T) {
	for name, input := range map[string]string{
		"when stdin is the terminal": "",
		"when stdin is redirected":   " </dev/null",
	} {
		t.Run(name, func(t *testing.T) {
			r, keys, out := onTerminal(t,
				`exec $RUN sh -c 'read word </dev/tty; echo "$word" >>$OUT; exec sleep 1000'`+input)
			io.WriteString(keys, "typed\n")
			if said := awaitLines(t, out, 1)[0]; said != "typed" {
				t.Error(said)
			}

			io.WriteString(keys, "\x03")

			if code := r.exitCode(t); code != 130 {
				t.Errorf("%d, %s", code, r.out.String())
			}
		})
	}
}

// countsInterrupts writes the pid of fusebox-run, and a line for each SIGINT. On SIGUSR1 it exits with their number.
const countsInterrupts = `exec $RUN python3 -c '
import os, signal
signal.pthread_sigmask(signal.SIG_BLOCK, {2, 10})
out, count = open(os.environ["OUT"], "w", 1), 0
print(os.getppid(), file=out)
while signal.sigwait({2, 10}) == 2:
    count += 1
    print("interrupted", file=out)
exit(count)'`

func TestSIGINTAndCtrlCEachReachACommandOnATerminalExactlyOnce(t *testing.T) {
	r, keys, out := onTerminal(t, countsInterrupts)
	pid, err := strconv.Atoi(awaitLines(t, out, 1)[0])
	if err != nil {
		t.Fatal(err)
	}

	syscall.Kill(pid, syscall.SIGINT)
	awaitLines(t, out, 2)
	io.WriteString(keys, "\x03")
	awaitLines(t, out, 3)
	syscall.Kill(pid, syscall.SIGUSR1)

	if code := r.exitCode(t); code != 2 {
		t.Errorf("%d, %s", code, r.out.String())
	}
}

func TestSIGHUPEndsACommandThatIsStoppedBySIGSTOP(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "sh", "-c",
		"echo $$ >"+out+"; kill -STOP $$; exec sleep 1000").start(t)
	pid := awaitLines(t, out, 1)[0]
	testenv.Eventually(t, "the command has stopped", func() bool {
		stat, _ := os.ReadFile("/proc/" + pid + "/stat")
		return strings.Contains(string(stat), ") T ")
	})

	r.Process.Signal(syscall.SIGHUP)

	if code := r.exitCode(t); code != 129 {
		t.Error(code)
	}
}
