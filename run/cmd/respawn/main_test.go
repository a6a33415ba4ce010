package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

const (
	asRespawn = "FUSEBOX_TEST_AS_RESPAWN"
	// With this option of prctl, a process inherits orphans as a container's first process does.
	setChildSubreaper = 36
	// waits is a script that prints its pid, and then handles signals until its input closes.
	waits = "exec 3<&0; cat <&3 >/dev/null 2>&1 & echo $$; while kill -0 $! 2>/dev/null; do wait; done"
)

func TestMain(m *testing.M) {
	if os.Getenv(asRespawn) != "" {
		syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0)
		main()
	}
	testenv.ResetIgnoredSignals()
	os.Exit(m.Run())
}

// container is respawn as a process, with a shell script as its agent.
type container struct {
	t       *testing.T
	process *exec.Cmd
	output  *bufio.Reader
}

func start(t *testing.T, command ...string) *container {
	process := exec.CommandContext(testenv.Context(t), os.Args[0], command...)
	process.Env = append(os.Environ(), asRespawn+"=1")
	// The script blocks on this pipe, which stays open.
	process.StdinPipe()
	output, _ := process.StdoutPipe()
	process.Stderr = process.Stdout
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { process.Wait() })
	return &container{t, process, bufio.NewReader(output)}
}

func startScript(t *testing.T, script string) *container { return start(t, "/bin/sh", "-c", script) }

func (c *container) expectLine(part string) string {
	c.t.Helper()
	line, err := c.output.ReadString('\n')
	if err != nil || !strings.Contains(line, part) {
		c.t.Fatalf("got %q and %v, want a line with %q", line, err, part)
	}
	return strings.TrimSpace(line)
}

func (c *container) nextPid() int {
	c.t.Helper()
	pid, err := strconv.Atoi(c.expectLine(""))
	if err != nil {
		c.t.Fatal(err)
	}
	return pid
}

// expectExit returns the rest of the output.
func (c *container) expectExit(code int) string {
	c.t.Helper()
	rest, _ := io.ReadAll(c.output)
	if c.process.Wait(); c.process.ProcessState.ExitCode() != code {
		c.t.Errorf("got %v, want exit code %d; the output ends with %q", c.process.ProcessState, code, rest)
	}
	return string(rest)
}

func TestAgentThatIsKilledThreeTimesComesBackInTheSameContainer(t *testing.T) {
	c := startScript(t, "trap 'exit 0' TERM; "+waits)
	for range 3 {
		syscall.Kill(c.nextPid(), syscall.SIGKILL)
		c.expectLine("the agent has died with exit code 137")
	}
	c.nextPid()
	c.process.Process.Signal(syscall.SIGTERM)
	c.expectExit(0)
}

func TestDeliberateExitEndsTheContainerWithTheSameCode(t *testing.T) {
	for _, code := range []int{0, 1, 2, 88} {
		if output := startScript(t, fmt.Sprint("echo runs; exit ", code)).expectExit(code); output != "runs\n" {
			t.Errorf("exit code %d: got %q, want one run", code, output)
		}
	}
}

func TestAgentThatDiesAtEachStartEndsTheContainerWithItsCode(t *testing.T) {
	output := startScript(t, "echo runs; exit 3").expectExit(3)
	if strings.Count(output, "runs\n") != 5 || !strings.Contains(output, "its container ends") {
		t.Errorf("got %q, want five runs and the reason for the end", output)
	}
}

func TestMissingProgramEndsTheContainerAsFailed(t *testing.T) {
	c := start(t, t.TempDir()+"/java")
	c.expectLine("cannot run")
	c.expectExit(1)
}

func TestAgentGetsTheSignalToStopAndDoesNotComeBackAfterIt(t *testing.T) {
	for _, stop := range []syscall.Signal{syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP} {
		c := startScript(t, "trap 'echo stops' TERM INT HUP; "+waits)
		agent := c.nextPid()
		c.process.Process.Signal(stop)
		c.expectLine("stops")
		syscall.Kill(agent, syscall.SIGKILL)
		c.expectExit(137)
	}
}

func TestSIGTERMDuringTheBackOffEndsTheContainer(t *testing.T) {
	c := startScript(t, waits)
	// The fourth delay is the longest that a test can reach, at over a second.
	for range 4 {
		syscall.Kill(c.nextPid(), syscall.SIGKILL)
		c.expectLine("it starts again")
	}
	c.process.Process.Signal(syscall.SIGTERM)
	if rest := c.expectExit(0); rest != "" {
		t.Errorf("got %q, want no further start", rest)
	}
}

func TestSIGQUITReachesTheAgentAndStopsNothing(t *testing.T) {
	c := startScript(t, "trap 'echo threads' QUIT; "+waits)
	agent := c.nextPid()
	c.process.Process.Signal(syscall.SIGQUIT)
	c.expectLine("threads")
	syscall.Kill(agent, syscall.SIGKILL)
	c.expectLine("it starts again")
}

func TestSensorOfADeadAgentLeavesNoZombieAndIsNotTakenForTheAgent(t *testing.T) {
	c := startScript(t, "exec 3<&0; head -n 1 <&3 >/dev/null & echo $!; echo $$; wait")
	sensor, agent := c.nextPid(), c.nextPid()
	syscall.Kill(agent, syscall.SIGKILL)
	c.expectLine("it starts again")
	_, agent = c.nextPid(), c.nextPid()
	syscall.Kill(sensor, syscall.SIGTERM)
	testenv.Eventually(t, "the sensor is reaped", func() bool { return syscall.Kill(sensor, 0) != nil })
	syscall.Kill(agent, syscall.SIGKILL)
	c.expectLine("exit code 137")
}

func TestAgentDoesNotOutliveItsParent(t *testing.T) {
	c := startScript(t, waits)
	c.nextPid()
	c.process.Process.Kill()
	ended := make(chan struct{})
	go func() {
		io.Copy(io.Discard, c.output)
		close(ended)
	}()
	testenv.Receive(t, "the agent closes its output", ended)
}
