package main

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/testenv"
)

const holdLine = "holding SIGTERM back"

// holdJob defines what the programs below share. Each writes its pid to the file out when the burn may come.
const holdJob = `import os, signal, subprocess, sys, time, torch.distributed as dist
signal.alarm(600)
def say(text):
    with open("out", "a") as file: print(text, file=file)
def pause():
    say(os.getpid())
    while not os.path.exists("go"): time.sleep(0.01)
`

// startHoldJob runs the files with a grace that no test reaches, and returns the pid that pause has written.
func startHoldJob(t *testing.T, fake *agenttest.Agent, first string, files map[string]string) (*invocation, int) {
	t.Parallel()
	r := prepare(t, fake.Endpoint, "--watch-ranks", "--grace=1h", "--", "python3", first)
	r.Dir = t.TempDir()
	for name, text := range fakeTorch {
		writeBelow(t, r.Dir, name, text)
	}
	for name, text := range files {
		writeBelow(t, r.Dir, name, holdJob+text)
	}
	r.Env = append(r.Env, "PYTHONPATH="+filepath.Join(r.Dir, "site-packages"))
	r.Cancel = func() error { return r.Process.Signal(syscall.SIGTERM) }
	r.start(t)
	pid, _ := strconv.Atoi(awaitLines(t, filepath.Join(r.Dir, "out"), 1)[0])
	return r, pid
}

// expectWholeSave lets the save go on once SIGTERM is held, and waits for the end of the program that saves.
func expectWholeSave(t *testing.T, r *invocation, pid int) {
	t.Helper()
	testenv.Eventually(t, "the signal is held or sent", func() bool {
		alive, _ := process.State(pid)
		return !alive || strings.Contains(r.err.String(), holdLine)
	})
	writeBelow(t, r.Dir, "go", "")
	awaitGone(t, pid)
	if lines := awaitLines(t, filepath.Join(r.Dir, "out"), 1); !slices.Contains(lines, "saved") {
		t.Errorf("the save is torn: %q", lines)
	}
}

func TestBurnLetsACheckpointBeWrittenAlthoughTheLauncherWouldEndItsRank(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	r, pid := startHoldJob(t, fake, "torchrun", map[string]string{
		"torchrun": `rank = subprocess.Popen([sys.executable, "job.py"])
while not os.path.exists("go"): time.sleep(0.001)
rank.kill()`,
		"job.py": `with open("model.pt", "wb") as file:
    pause()
    while "T (stopped)" not in open(f"/proc/{os.getppid()}/status").read(): pass
    say("saved")
time.sleep(1000)`,
	})

	fake.Burn("Unreachable")

	expectWholeSave(t, r, pid)
}

func TestBurnLetsARankSaveThatHasNoFileOpenUntilItWaitsForAPeer(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	r, pid := startHoldJob(t, fake, "job.py", map[string]string{"job.py": `dist.init_process_group()
def save_checkpoint():
    pause()
    say("saved")
    dist.recv()
save_checkpoint()`})
	// After this report, the save is known also if a busy machine delays the probe's answer.
	fake.AwaitRanks(t, "working job.py:7")

	fake.Burn("Unreachable")

	expectWholeSave(t, r, pid)
}

func TestBurnDoesNotWaitForAProgramThatWritesLogsAndMetrics(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	r, pid := startHoldJob(t, fake, "job.py", map[string]string{"job.py": `dist.init_process_group()
files = [open("train.log", "wb", 0), open("events.out.tfevents.1.host", "wb", 0), open("progress", "ab", 0)]
say(os.getpid())
while True:
    for file in files: file.write(bytes(1000))
    time.sleep(0.01)`})

	fake.Burn("Unreachable")

	if awaitGone(t, pid); strings.Contains(r.err.String(), holdLine) {
		t.Error("SIGTERM was held back")
	}
}

func TestWokenProgramIsStoppedUntilItsEpochIsConfirmed(t *testing.T) {
	t.Parallel()
	const fenceTime = 4 * time.Second
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	fake.SetBarrier(agent.Answer{TimeoutMilliseconds: fenceTime.Milliseconds()})
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "--grace=0s", "sh", "-c", "echo $$ >"+out+"; exec sleep 1000").start(t)
	pid, _ := strconv.Atoi(awaitLines(t, out, 1)[0])
	isStopped := func(pid int) bool {
		_, stopped := process.State(pid)
		return stopped
	}
	r.Process.Signal(syscall.SIGSTOP)
	testenv.Eventually(t, "fusebox-run is frozen", func() bool { return isStopped(r.Process.Pid) })
	frozenAt, inDoubt := time.Now(), agenttest.GroupOfThree(1)
	inDoubt.Fuse = "Forming"
	fake.SetGroup(inDoubt)
	testenv.Eventually(t, "the fence time has passed", func() bool { return time.Since(frozenAt) > fenceTime })

	r.Process.Signal(syscall.SIGCONT)

	testenv.Eventually(t, "the program is stopped", func() bool { return isStopped(pid) })
	fake.SetGroup(agenttest.GroupOfThree(1))
	testenv.Eventually(t, "the program is not stopped", func() bool { return !isStopped(pid) })
	if _, err := os.Stat("/proc/" + strconv.Itoa(pid)); err != nil {
		t.Error("the program was ended")
	}
}
