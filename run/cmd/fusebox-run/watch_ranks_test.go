package main

import (
	_ "embed"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

//go:embed testdata/distributed_c10d.py
var c10d string

var fakeTorch = map[string]string{
	"site-packages/torch/__init__.py":                     "",
	"site-packages/torch/distributed/__init__.py":         "from .distributed_c10d import *",
	"site-packages/torch/distributed/distributed_c10d.py": c10d,
	"site-packages/torch/distributed/elastic/agent/server/api.py": "class SimpleElasticAgent:\n" +
		"    def _rendezvous(self): input()\n    def _restart_workers(self, stop): stop()",
}

// watchedJob is fusebox-run --watch-ranks with a Python program, which stands at each input() until the test goes on.
type watchedJob struct {
	*invocation
	fake  *agenttest.Agent
	input io.Writer
}

// startWatched runs the lines as job.py, from its line 2.
func startWatched(t *testing.T, lines string, variables ...string) watchedJob {
	t.Parallel()
	j := watchedJob{fake: agenttest.Start(t, agenttest.GroupOfThree(1))}
	j.invocation = prepare(t, j.fake.Endpoint, "--watch-ranks", "--restarts=0", "--on-hang=kill $FUSEBOX_PID",
		"--", "python3", "job.py")
	j.Dir = t.TempDir()
	for name, text := range fakeTorch {
		writeBelow(t, j.Dir, name, text)
	}
	writeBelow(t, j.Dir, "job.py", "import ctypes, os, signal, sys, time, torch.distributed as dist\n"+lines)
	j.Env = append(append(j.Env, "PYTHONPATH="+filepath.Join(j.Dir, "site-packages")), variables...)
	j.input, _ = j.StdinPipe()
	// Unlike SIGKILL, this lets fusebox-run remove its folder.
	j.Cancel = func() error { return j.Process.Signal(syscall.SIGTERM) }
	j.start(t)
	return j
}

// goOnAfter waits for that report, and lets the program pass its input().
func (j watchedJob) goOnAfter(t *testing.T, ranks string) {
	t.Helper()
	j.fake.AwaitRanks(t, ranks)
	io.WriteString(j.input, "\n")
}

func (j watchedJob) expectEnd(t *testing.T, code, probeLines int) {
	t.Helper()
	if got := j.exitCode(t); got != code || strings.Count(j.err.String(), "--watch-ranks") != probeLines {
		t.Errorf("exit code %d; wanted %d, and %d lines of the probe", got, code, probeLines)
	}
}

func writeBelow(t *testing.T, folder, name, text string) {
	os.MkdirAll(filepath.Dir(filepath.Join(folder, name)), 0o755)
	if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestProbeReportsFromTheRendezvousOnAlsoAfterItsGroupIsDestroyed(t *testing.T) {
	j := startWatched(t, `dist.init_process_group(input)
input()
dist.destroy_process_group(); input()
dist.init_process_group(); input()
sys.exit(7)`)
	for _, ranks := range []string{"joining", "working job.py:3", "working job.py:4", "working job.py:5"} {
		j.goOnAfter(t, ranks)
	}
	j.expectEnd(t, 7, 0)
}

func TestTorchrunIsReportedOnlyDuringItsRendezvous(t *testing.T) {
	j := startWatched(t, "import torch.distributed.elastic.agent.server.api as api\n"+
		"api.SimpleElasticAgent()._rendezvous(); input()")
	j.goOnAfter(t, "joining")
	j.goOnAfter(t, "")
	j.expectEnd(t, 0, 0)
}

func TestFailedRendezvousRaisesItsOwnErrorAndEndsTheReports(t *testing.T) {
	j := startWatched(t, "try: dist.init_process_group(lambda: int(input()))\nexcept ValueError: input()")
	j.goOnAfter(t, "joining")
	j.goOnAfter(t, "")
	j.expectEnd(t, 0, 0)
}

func TestRankThatHoldsTheGILIsSilentUntilItGoesOn(t *testing.T) {
	j := startWatched(t, "dist.init_process_group(); input()\nctypes.PyDLL(None).getchar()\ndist.recv()")
	j.goOnAfter(t, "working job.py:2")
	j.goOnAfter(t, "silent")
	j.fake.AwaitRanks(t, "waiting job.py:4")
}

func TestForkedRankIsForgottenAtItsDeathAlthoughItsWorkerLives(t *testing.T) {
	j := startWatched(t, `if os.fork(): time.sleep(1000)
dist.init_process_group(); input()
if not os.fork(): time.sleep(1000)
if not os.fork(): sys.exit()
os.wait(); input()
os.kill(os.getpid(), signal.SIGKILL)`)
	j.goOnAfter(t, "working job.py:3")
	j.goOnAfter(t, "working job.py:6")
	j.fake.AwaitRanks(t, "")
}

func TestDiagnosisOfANamedRankInAnOperationSaysThatItWaitsForOtherRanks(t *testing.T) {
	j := startWatched(t, "print(os.getpid(), file=open('pid', 'w'), flush=True); dist.init_process_group(); dist.recv()")
	j.fake.AwaitRanks(t, "waiting job.py:2")
	pid, _ := strconv.Atoi(awaitLines(t, filepath.Join(j.Dir, "pid"), 1)[0])
	self := agent.Member{ID: "b"}
	j.fake.SetHang(agent.Hang{Members: []agent.Member{self}, Processes: []agent.HungProcess{{Member: self, PID: pid}}})
	if j.exitCode(t); !strings.Contains(j.err.String(), "the command is waiting for other ranks") {
		t.Error("the log has another activity")
	}
}

func TestRankIsAliveWhileItsPoolGradesAndLifelessOnceThatIsStuck(t *testing.T) {
	j := startWatched(t, `import multiprocessing
def grade(_):
    while not os.path.exists("stuck"):
        print("right", flush=True); time.sleep(0.1)
    signal.pause()
pool = multiprocessing.get_context("fork").Pool(1)
dist.init_process_group(); pool.map(grade, ["samples"])`)
	j.fake.AwaitRankReport(t, "the child is a sign of life", func(report agent.RankReport) bool {
		return report.Sign == "newProcess" && report.LifelessMilliseconds == 0 && report.Processes[0].MainStillMilliseconds > 2000
	})
	writeBelow(t, j.Dir, "stuck", "")
	j.fake.AwaitRankReport(t, "the pod is lifeless", func(report agent.RankReport) bool { return report.LifelessMilliseconds > 1000 })
}

func TestCountersOfARankReachTheAgent(t *testing.T) {
	j := startWatched(t, "def backward(): time.sleep(1000)\ndist.init_process_group(); backward()", "COLLECTIVES=7",
		`DUMP={"pg_status": {"0": {"last_enqueued_collective": "7", "last_completed_collective": "7"}}}`)
	j.fake.AwaitRankReport(t, "the rank has counted", func(report agent.RankReport) bool {
		return slices.ContainsFunc(report.Processes, func(rank agent.Rank) bool {
			work := rank.Work
			return work.Collectives == 7 && min(work.StillMilliseconds, work.Samples, work.Outside, work.InBackward) > 0
		})
	})
}

func TestErrorInTheProbeGivesOneLineAndTheProgramGoesOn(t *testing.T) {
	j := startWatched(t, "dist.init_process_group(); input()\nos.environ['DUMP'] = 'no JSON'; input()")
	j.goOnAfter(t, "working job.py:2")
	j.goOnAfter(t, "")
	j.expectEnd(t, 0, 1)
}

func TestProgramGoesOnAfterOneLineIfTheProbesFolderIsDeleted(t *testing.T) {
	j := startWatched(t, "import shutil; shutil.rmtree(os.environ['PYTHONPATH'].split(':')[0])\n"+
		"dist.init_process_group()")
	j.expectEnd(t, 0, 1)
}

func TestProbeWorksWithoutAWritableTemporaryFolder(t *testing.T) {
	startWatched(t, "dist.init_process_group(); dist.recv()", "TMPDIR=/missing").fake.AwaitRanks(t, "waiting job.py:2")
}

func TestRecorderSizeOfTheUserIsKept(t *testing.T) {
	startWatched(t, "assert 'TORCH_FR_BUFFER_SIZE' not in os.environ", "TORCH_NCCL_TRACE_BUFFER_SIZE=0").expectEnd(t, 0, 0)
}

func TestProgramWithoutTorchKeepsItsPathModulesThreadsFilesAndSitecustomize(t *testing.T) {
	const show = `import os, sys
print(sys.path, sys.modules["sitecustomize"], len(os.listdir("/proc/self/task")), os.listdir("/proc/self/fd"))
print(sorted(name for name in sys.modules if not name.startswith("fusebox_probe")))`
	folder := t.TempDir()
	writeBelow(t, folder, "sitecustomize.py", "")
	r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(1)).Endpoint, "--watch-ranks", "--", "python3", "-c", show)
	r.Env = append(r.Env, "PYTHONPATH="+folder)
	plain := exec.Command("python3", "-c", show)
	plain.Env = r.Env
	wanted, _ := plain.Output()
	if code := r.start(t).exitCode(t); code != 0 || r.out.String() != string(wanted) {
		t.Errorf("exit code %d, and\n%s\nin place of\n%s", code, r.out.String(), wanted)
	}
}

func TestProbeStartsInAWarmSuccessorThatHasTakenOver(t *testing.T) {
	j := startWarm(t, warmSetup{
		options: []string{"--watch-ranks"}, files: fakeTorch, library: "import torch.distributed as dist",
		later: "library.dist.init_process_group(); library.dist.recv()",
	})
	j.restart("warm")
	j.fake.AwaitRanks(t, "waiting job.py:7")
}

func TestRankThatHoldsTheGILRightAfterDestroyingItsGroupIsSilent(t *testing.T) {
	j := startWatched(t, "dist.init_process_group(); input()\ndist.destroy_process_group(); ctypes.PyDLL(None).getchar()")
	j.goOnAfter(t, "working job.py:2")
	j.fake.AwaitRanks(t, "silent")
}

func TestBurnForAHangLogsTheStack(t *testing.T) {
	j := startWatched(t, "dist.init_process_group(); dist.recv()")
	j.fake.AwaitRanks(t, "waiting job.py:2")
	j.fake.BurnForHang()
	testenv.Eventually(t, "the log has the stack", func() bool {
		_, stack, _ := strings.Cut(j.err.String(), "the stack of rank 1 (")
		return strings.Contains(stack, `job.py", line 2 in <module>`)
	})
}
