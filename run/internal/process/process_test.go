package process

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

// One for all tests: it collects every child of this process.
var host *Host

func TestMain(m *testing.M) {
	host = NewHost()
	os.Exit(m.Run())
}

// start runs a shell script that writes to the file $OUT.
func start(t *testing.T, script string) (exited <-chan int, out string) {
	t.Helper()
	// The command dies with its thread.
	runtime.LockOSThread()
	out = filepath.Join(t.TempDir(), "out")
	exited, err := host.Start("/bin/sh", []string{"sh", "-c", script}, []string{"PATH=" + os.Getenv("PATH"), "OUT=" + out})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { host.End(0) })
	return exited, out
}

// until waits for the file to hold that many lines.
func until(t *testing.T, file string, lines int) []string {
	t.Helper()
	var text []byte
	eventually(t, "the command has said its lines", func() bool {
		text, _ = os.ReadFile(file)
		return strings.Count(string(text), "\n") >= lines
	})
	return strings.Fields(string(text))
}

func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); !is(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("not in 30 s: %s", what)
		}
	}
}

func TestExitCodesAreThoseOfAShell(t *testing.T) {
	for script, code := range map[string]int{"exit 0": 0, "exit 7": 7, "kill -TERM $$": 143, "kill -SEGV $$": 139} {
		if exited, _ := start(t, script); <-exited != code {
			t.Error(script)
		}
	}
}

func TestACommandIsEndedWhole(t *testing.T) {
	for name, script := range map[string]string{
		"that ends when signalled to":        `echo $$ >>$OUT; exec sleep 1000`,
		"that ignores it":               `trap "" TERM; echo $$ >>$OUT; while :; do sleep 1000; done`,
		"with children":                 `sh -c 'echo $$ >>$OUT; exec sleep 1000' & wait`,
		"with one in a session of its":  `setsid sh -c 'trap "" TERM; echo $$ >>$OUT; while :; do sleep 1000; done' & wait`,
		"whose orphans left the group":  `(setsid sh -c 'echo $$ >>$OUT; exec sleep 1000' &) ; exit 3`,
		"that starts others meanwhile":  `trap 'setsid sleep 1000 & exit' TERM; echo $$ >>$OUT; while :; do sleep 0.01; done`,
		"that ends and leaves children": `sh -c 'trap "" TERM HUP; echo $$ >>$OUT; while :; do sleep 1000; done' & exit 0`,
	} {
		t.Run(name, func(t *testing.T) {
			exited, out := start(t, script)
			pid := until(t, out, 1)[0]

			if err := host.End(100 * time.Millisecond); err != nil {
				t.Fatal(err)
			}

			<-exited
			if host.anyRunning() {
				t.Errorf("%v are left", host.running())
			}
			// Collected, too: no zombie stays.
			eventually(t, pid+" is gone", func() bool {
				_, err := os.Stat("/proc/" + pid)
				return errors.Is(err, os.ErrNotExist)
			})
		})
	}
}

func TestAProcessWhoseFirstThreadEndedStillLives(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("this machine has no python3")
	}
	// System call 60 is exit, of one thread.
	exited, out := start(t, `exec python3 -c '
import ctypes, os, threading, time
def say():
    while "Z" not in open("/proc/self/stat").read().split(")")[1]: pass
    os.write(os.open(os.environ["OUT"], os.O_WRONLY | os.O_CREAT), b"alone\n")
    time.sleep(1000)
threading.Thread(target=say).start()
ctypes.CDLL(None).syscall(60, 0)'`)
	until(t, out, 1)

	if err := host.End(0); err != nil {
		t.Error(err)
	}

	if code := <-exited; code != 143 && code != 137 {
		t.Error(code)
	}
}

func TestSignalsArePassedOn(t *testing.T) {
	exited, out := start(t, `trap 'exit 9' USR1; echo ready >>$OUT; while :; do sleep 0.01; done`)
	until(t, out, 1)

	host.Signal(syscall.SIGUSR1)

	if code := <-exited; code != 9 {
		t.Error(code)
	}
}

func TestWhoWasHereBeforeIsSpared(t *testing.T) {
	exited, out := start(t, `echo $$ >>$OUT; exec sleep 1000`)
	until(t, out, 1)
	other := &Host{reaped: make(chan struct{}, 1), preexisting: map[int]bool{host.pid: true}}

	if err := other.End(0); err != nil || !host.anyRunning() {
		t.Fatal(err)
	}
	host.End(0)
	<-exited
}

func TestWhatCannotBeStarted(t *testing.T) {
	folder := t.TempDir()
	plain, script := filepath.Join(folder, "plain"), filepath.Join(folder, "script")
	os.WriteFile(plain, nil, 0o644)
	os.WriteFile(script, []byte("#!/nowhere/sh\n"), 0o755)
	for name, code := range map[string]int{
		"no-such-command": 127, "/no/such/file": 127, plain + "/x": 127, "": 127, plain: 126, "plain": 126, folder: 126, "sh": 0, script: 0,
	} {
		_, err := Find(name, folder+":/usr/bin:/bin")
		var cannot StartError
		if errors.As(err, &cannot); cannot.Code != code || (code == 0) != (err == nil) {
			t.Errorf("%q: %v", name, err)
		}
	}
	_, err := host.Start(script, []string{"script"}, nil)
	var cannot StartError
	if !errors.As(err, &cannot) || cannot.Code != 127 {
		t.Error(err)
	}
}
