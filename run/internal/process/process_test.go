package process

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// host is shared by all tests, because it reaps every child of this process.
var host *Host

func TestMain(m *testing.M) {
	testenv.ResetIgnoredSignals()
	host = NewHost()
	// The tests must behave the same with and without a controlling terminal.
	host.terminal = false
	os.Exit(m.Run())
}

// start runs a shell script that writes to the file $OUT.
func start(t *testing.T, script string) (exited <-chan int, out string) {
	t.Helper()
	// The command dies with its thread.
	runtime.LockOSThread()
	out = filepath.Join(t.TempDir(), "out")
	exited, err := host.Start("/bin/sh", []string{"sh", "-c", script},
		[]string{"PATH=" + os.Getenv("PATH"), "OUT=" + out})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { kill(t, host) })
	return exited, out
}

func kill(t *testing.T, h *Host) {
	testenv.Eventually(t, "no process of the command is left", func() bool {
		h.Kill()
		return h.Running() == 0
	})
}

func awaitExit(t *testing.T, exited <-chan int) int {
	t.Helper()
	return testenv.Receive(t, "the command has ended", exited)
}

// awaitLines waits until the file has that many lines, and returns its words.
func awaitLines(t *testing.T, file string, lines int) []string {
	t.Helper()
	var text []byte
	testenv.Eventually(t, "the command has written its lines", func() bool {
		text, _ = os.ReadFile(file)
		return strings.Count(string(text), "\n") >= lines
	})
	return strings.Fields(string(text))
}

func TestExitCodeIsTheCommandsOr128PlusTheSignalThatEndedIt(t *testing.T) {
	for script, code := range map[string]int{
		"exit 0": 0, "exit 7": 7, "kill -TERM $$": 143,
		"ulimit -c 0; kill -SEGV $$": 139,
	} {
		if exited, _ := start(t, script); awaitExit(t, exited) != code {
			t.Error(script)
		}
	}
}

func TestKillLeavesNoProcessOfACommand(t *testing.T) {
	const ignoresTerm = `trap "" TERM; echo $$ >>$OUT; while :; do sleep 1000; done`
	for name, script := range map[string]string{
		"that exits on SIGTERM":               `echo $$ >>$OUT; exec sleep 1000`,
		"that ignores SIGTERM":                ignoresTerm,
		"that has a child":                    `sh -c 'echo $$ >>$OUT; exec sleep 1000' & wait`,
		"that has a child in its own session": `setsid sh -c '` + ignoresTerm + `' & wait`,
		"whose orphan left the process group": `(setsid sh -c 'echo $$ >>$OUT; exec sleep 1000' &) ; exit 3`,
		"that forks when it gets SIGTERM": `trap 'setsid sleep 1000 & exit' TERM; echo $$ >>$OUT
			while :; do sleep 0.01; done`,
		"that has exited and left a child": `sh -c 'trap "" HUP; ` + ignoresTerm + `' & exit 0`,
	} {
		t.Run(name, func(t *testing.T) {
			exited, out := start(t, script)
			pid := awaitLines(t, out, 1)[0]

			host.Terminate()
			kill(t, host)

			awaitExit(t, exited)
			// A zombie would still be in /proc.
			testenv.Eventually(t, pid+" is gone", func() bool {
				_, err := os.Stat("/proc/" + pid)
				return errors.Is(err, os.ErrNotExist)
			})
		})
	}
}

func TestKillEndsAProcessWhoseMainThreadHasAlreadyExited(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Fatal("this test needs python3: install it, and put it on the PATH")
	}
	// The system call exit ends one thread.
	exited, out := start(t, `exec python3 -c '
import ctypes, os, threading, time
def say():
    while "Z" not in open("/proc/self/stat").read().split(")")[1]: pass
    os.write(os.open(os.environ["OUT"], os.O_WRONLY | os.O_CREAT), b"alone\n")
    time.sleep(1000)
threading.Thread(target=say).start()
ctypes.CDLL(None).syscall(`+strconv.Itoa(syscall.SYS_EXIT)+`, 0)'`)
	awaitLines(t, out, 1)

	kill(t, host)

	if code := awaitExit(t, exited); code != 137 {
		t.Error(code)
	}
}

func TestSignalIsForwardedToTheRunningCommand(t *testing.T) {
	exited, out := start(t, `trap 'exit 9' USR1; echo ready >>$OUT; while :; do sleep 0.01; done`)
	awaitLines(t, out, 1)

	host.Signal(syscall.SIGUSR1)

	if code := awaitExit(t, exited); code != 9 {
		t.Error(code)
	}
}

func TestTerminateAndKillSpareProcessesThatRanBeforeTheHostWasCreated(t *testing.T) {
	exited, out := start(t, `echo $$ >>$OUT; exec sleep 1000`)
	awaitLines(t, out, 1)
	other := &Host{preexisting: map[int]bool{host.pid: true}}

	other.Terminate()
	other.Kill()

	host.Signal(syscall.SIGUSR1)
	if code := awaitExit(t, exited); code != 128+int(syscall.SIGUSR1) {
		t.Error(code)
	}
}

func TestMissingCommandGives127AndNonExecutableCommandGives126(t *testing.T) {
	folder := t.TempDir()
	plain, script := filepath.Join(folder, "plain"), filepath.Join(folder, "script")
	os.WriteFile(plain, nil, 0o644)
	os.WriteFile(script, []byte("#!/nowhere/sh\n"), 0o755)
	for name, code := range map[string]int{
		"no-such-command": 127, "/no/such/file": 127, plain + "/x": 127, "": 127, plain: 126, "plain": 126, folder: 126,
		"sh": 0, script: 0,
	} {
		_, err := Find(name, folder+":/usr/bin:/bin")
		var startErr StartError
		if errors.As(err, &startErr); startErr.Code != code || (code == 0) != (err == nil) {
			t.Errorf("%q: %v", name, err)
		}
	}
	_, err := host.Start(script, []string{"script"}, nil)
	var startErr StartError
	if !errors.As(err, &startErr) || startErr.Code != 127 {
		t.Error(err)
	}
}
