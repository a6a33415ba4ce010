package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

const (
	checkout = "../../.."
	// buildTimeoutSeconds allows for a first build, which downloads the agent's libraries.
	buildTimeoutSeconds = "1800"
	// builtVariable names a folder that already has the programs, for tests in a guest that is too slow to build them.
	builtVariable = "FUSEBOX_TEST_BUILT"
)

// shipped is the path of fusebox-run, built as for the image. program is the one that the tests run, and has the race
// detector if they have it.
var shipped, program string

func TestMain(m *testing.M) {
	testenv.ResetIgnoredSignals()
	if built := os.Getenv(builtVariable); built != "" {
		shipped = filepath.Join(built, "fusebox-run")
		program = shipped
		buildAgent = func() (string, error) { return filepath.Join(built, "agent"), nil }
		os.Exit(m.Run())
	}
	folder, err := os.MkdirTemp("", "fusebox-run")
	if err != nil {
		panic(err)
	}
	shipped = filepath.Join(folder, "fusebox-run")
	program = shipped
	code := 1
	if _, err := build("run/build", shipped); err != nil {
		fmt.Println(err)
	} else if info, _ := debug.ReadBuildInfo(); slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		code = runWithRaceDetector(m, filepath.Join(folder, "race"))
	} else {
		code = m.Run()
	}
	os.RemoveAll(folder)
	os.Exit(code)
}

// runWithRaceDetector also fails for a race in a fusebox-run whose exit code no test has seen.
func runWithRaceDetector(m *testing.M, folder string) int {
	program = filepath.Join(folder, "fusebox-run")
	if _, err := build("tools/go", "build", "-race", "-buildvcs=false", "-o", program); err != nil {
		fmt.Println(err)
		return 1
	}
	os.Setenv("GORACE", fmt.Sprintf("atexit_sleep_ms=0 log_path='%s/report'", folder))
	code := m.Run()
	reports, _ := filepath.Glob(folder + "/report.*")
	for _, report := range reports {
		text, _ := os.ReadFile(report)
		fmt.Printf("%s", text)
		code = 1
	}
	return code
}

// build runs one of the checkout's build scripts, and returns its standard output.
func build(script string, arguments ...string) (string, error) {
	words := append([]string{buildTimeoutSeconds, filepath.Join(checkout, script)}, arguments...)
	command := exec.Command("timeout", words...)
	var log strings.Builder
	command.Stderr = &log
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s failed (%w):\n%s", script, err, log.String())
	}
	return strings.TrimSpace(string(output)), nil
}

var buildAgent = sync.OnceValues(func() (string, error) { return build("tools/launch/build-agent") })

// agentHome returns the folder of the real agent, which it builds if that is missing or out of date.
func agentHome(t *testing.T) string {
	t.Helper()
	home, err := buildAgent()
	if err != nil {
		t.Fatalf("this test needs the agent, but %v", err)
	}
	return home
}

func agentProgram(t *testing.T) string { return filepath.Join(agentHome(t), "bin/fusebox-agent") }

// lockedBuffer is a buffer that a test may read while the program writes to it.
type lockedBuffer struct {
	lock sync.Mutex
	text bytes.Buffer
}

func (o *lockedBuffer) Write(part []byte) (int, error) {
	o.lock.Lock()
	defer o.lock.Unlock()
	return o.text.Write(part)
}

func (o *lockedBuffer) String() string {
	o.lock.Lock()
	defer o.lock.Unlock()
	return o.text.String()
}

func (o *lockedBuffer) Len() int { return len(o.String()) }

// invocation is one run of fusebox-run. out and err are complete only after exitCode.
type invocation struct {
	*exec.Cmd
	out, err lockedBuffer
}

// prepare returns an invocation that is killed when the test ends.
func prepare(t *testing.T, endpoint string, words ...string) *invocation {
	r := &invocation{Cmd: exec.CommandContext(t.Context(), program, words...)}
	r.Env = append(slices.DeleteFunc(os.Environ(), func(variable string) bool {
		return strings.HasPrefix(variable, "FUSEBOX_") || strings.HasPrefix(variable, "PYTHON")
	}), "FUSEBOX_ENDPOINT="+endpoint)
	r.Stdout, r.Stderr = &r.out, &r.err
	// In its own session, fusebox-run does not see the terminal from which the tests were started.
	r.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGKILL}
	// A process that outlives fusebox-run would hold its output open.
	r.WaitDelay = 30 * time.Second
	return r
}

// asShipped leaves the race detector out, for a test of what fusebox-run costs.
func (r *invocation) asShipped() *invocation {
	r.Path = shipped
	return r
}

// under makes another program, such as nohup, start fusebox-run.
func (r *invocation) under(t *testing.T, wrapper ...string) *invocation {
	t.Helper()
	r.Path, r.Args = requireProgram(t, wrapper[0]), slices.Concat(wrapper, r.Args)
	return r
}

func requireProgram(t *testing.T, name string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		t.Fatalf("this test needs %s: install it, and put it on the PATH", name)
	}
	return path
}

func (r *invocation) start(t *testing.T) *invocation {
	t.Helper()
	if err := r.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		r.Wait()
		if t.Failed() && r.err.Len() > 0 {
			t.Logf("standard error of %q:\n%s", r.Args, r.err.String())
		}
	})
	return r
}

// exitCode waits until fusebox-run has ended.
func (r *invocation) exitCode(t *testing.T) int {
	t.Helper()
	deadline := time.AfterFunc(testenv.Timeout, func() { r.Process.Kill() })
	err := r.Wait()
	if !deadline.Stop() {
		t.Fatalf("fusebox-run did not end within %v", testenv.Timeout)
	}
	if r.ProcessState == nil {
		t.Fatal(err)
	}
	if status := r.ProcessState.Sys().(syscall.WaitStatus); status.Signaled() {
		t.Fatalf("fusebox-run was ended by the signal %v", status.Signal())
	}
	return r.ProcessState.ExitCode()
}

// awaitLines waits until the file has at least that many lines, and returns all of them.
func awaitLines(t *testing.T, file string, count int) []string {
	t.Helper()
	var all []string
	testenv.Eventually(t, fmt.Sprintf("%s has %d lines", file, count), func() bool {
		text, _ := os.ReadFile(file)
		all = strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
		return strings.Count(string(text), "\n") >= count
	})
	return all
}

// processesIn returns the folders in /proc of the processes that have that working directory.
func processesIn(folder string) (processes []string) {
	folder, _ = filepath.EvalSymlinks(folder)
	links, _ := filepath.Glob("/proc/[0-9]*/cwd")
	for _, link := range links {
		if target, err := os.Readlink(link); err == nil && target == folder {
			processes = append(processes, filepath.Dir(link))
		}
	}
	return processes
}
