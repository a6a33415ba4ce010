package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

// job reports its epoch, whether its library was loaded before it began, and its pid. What it does then depends on the
// epoch.
const job = `import os, signal, sys, time
warm = "library" in sys.modules
%BEFORE%
import library
os.write(2, f"job {os.environ['FUSEBOX_EPOCH']} {'warm' if warm else 'cold'} {os.getpid()}\n".encode())
if os.environ["FUSEBOX_EPOCH"] != "4":
    %LATER%
time.sleep(1000)
`

// impatient is a sitecustomize. It makes a successor begin as soon as its program has imported a listed library.
const impatient = `from fusebox_warm import journal, successor
successor._CHECK_SECONDS = 0.05
journal.Reader.quiet_seconds = lambda reader: 1000 * any(
    entry[0] in (journal.LIBRARY, journal.UNREPEATABLE) for entry in reader.entries())
`

// warmJob is fusebox-run --warm with a Python program that imports one library.
type warmJob struct {
	*invocation
	t           *testing.T
	fake        *agenttest.Agent
	folder, log string
}

// warmSetup holds the parts of the program and its library that differ between tests.
type warmSetup struct {
	library, before, later string
	// listed is the value of --warm-import; the default is library.
	listed string
	// options are further options of fusebox-run.
	options []string
	// words are the command; the default runs job.py.
	words []string
	// files are further files, by their paths below the working directory.
	files map[string]string
	// early is whether fusebox-run starts before its agent, which drops connections until the test lets it answer.
	early bool
	// byAnnotation is whether the options of --warm come from the annotation fusebox.dev/run-options.
	byAnnotation bool
	// beforeStart, if set, may change the command of fusebox-run.
	beforeStart func(*exec.Cmd)
}

func startWarm(t *testing.T, setup warmSetup) *warmJob {
	t.Parallel()
	requireProgram(t, "python3")
	// The name of t.TempDir is too long for a socket.
	folder, err := os.MkdirTemp("", "job")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(folder) })
	j := &warmJob{t: t, fake: agenttest.Start(t, agenttest.GroupOfThree(4)), folder: folder}
	j.fake.AutoAdvanceEpochs(t)
	write := func(name, text string) { writeBelow(t, j.folder, name, text) }
	write("site-packages/sitecustomize.py", impatient)
	write("site-packages/library.py", setup.library)
	write("job.py", strings.NewReplacer("%BEFORE%", setup.before, "%LATER%", setup.later+"\n    pass").Replace(job))
	for name, text := range setup.files {
		write(name, text)
	}
	if setup.words == nil {
		setup.words = []string{"python3", "job.py"}
	}
	options := []string{"--warm", "--warm-import", cmp.Or(setup.listed, "library"), "--restarts", "0", "--"}
	var annotation []string
	if setup.byAnnotation {
		annotation, options = []string{"FUSEBOX_RUN_OPTIONS=" + strings.Join(options[:3], " ")}, options[3:]
	}
	j.invocation = prepare(t, j.fake.Endpoint, slices.Concat(setup.options, options, setup.words)...)
	j.Env = append(j.Env, annotation...)
	if setup.early {
		j.beforeAgent()
	}
	j.Dir, j.log = j.folder, filepath.Join(j.folder, "log")
	j.Env = append(j.Env, "PYTHONPATH="+filepath.Join(j.folder, "site-packages"), "TMPDIR="+j.folder)
	log, err := os.Create(j.log)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	j.Stderr = log
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(j.logText())
		}
	})
	if setup.beforeStart != nil {
		setup.beforeStart(j.Cmd)
	}
	j.start(t)
	t.Cleanup(j.killAll)
	return j
}

// killAll ends the job's processes. The workers of a launcher would outlive a killed fusebox-run.
func (j *warmJob) killAll() {
	testenv.Eventually(j.t, "all processes of the job have ended", func() bool {
		left := processesIn(j.folder)
		for _, process := range left {
			pid, _ := strconv.Atoi(filepath.Base(process))
			syscall.Kill(pid, syscall.SIGKILL)
		}
		return len(left) == 0
	})
}

func (j *warmJob) logText() string {
	text, _ := os.ReadFile(j.log)
	return string(text)
}

// awaitLog waits for that many matches in the log, and returns the groups of the last.
func (j *warmJob) awaitLog(times int, pattern string) []string {
	j.t.Helper()
	var found [][]string
	testenv.Eventually(j.t, pattern, func() bool {
		found = regexp.MustCompile(pattern).FindAllStringSubmatch(j.logText(), -1)
		return len(found) >= times
	})
	return found[times-1]
}

// restart burns the fuse once a successor is ready, and returns the pid of the program in the next epoch.
func (j *warmJob) restart(expected string) int {
	j.t.Helper()
	j.awaitStart(4, "cold")
	j.awaitLog(1, "successor of .* is ready")
	j.fake.Burn("Unreachable")
	return j.awaitStart(5, expected)
}

func (j *warmJob) awaitStart(epoch int, expected string) int {
	j.t.Helper()
	line := j.awaitLog(1, "job "+strconv.Itoa(epoch)+` (\w+) (\d+)`)
	if line[1] != expected {
		j.t.Fatalf("epoch %d started %s", epoch, line[1])
	}
	pid, _ := strconv.Atoi(line[2])
	return pid
}

func TestWarmSuccessorRunsTheProgramInEachLaterEpochAndLeavesNothingBehind(t *testing.T) {
	j := startWarm(t, warmSetup{
		library: "import os; os.environ['FROM_LIBRARY'] = 'kept'; print('imported')",
		later: "print(__name__, sys.argv, os.environ['FROM_LIBRARY'], flush=True); " +
			"os.environ['FUSEBOX_EPOCH'] == '6' and sys.exit(7)",
	})
	j.restart("warm")
	j.awaitLog(2, "successor of job.py is ready")
	j.fake.Burn("Unreachable")
	j.awaitStart(6, "warm")

	if code := j.exitCode(t); code != 7 || strings.Count(j.out.String(), "__main__ ['job.py'] kept\n") != 2 ||
		strings.Count(j.out.String(), "imported") > 1 {
		t.Errorf("%d, %q", code, j.out.String())
	}
	testenv.Eventually(t, "all successors have ended", func() bool { return len(processesIn(j.folder)) == 0 })
	if left, _ := filepath.Glob(filepath.Join(j.folder, "fusebox-warm*")); len(left) > 0 {
		t.Error(left)
	}
}

func TestKillingAWarmSuccessorThatHasTakenOverGivesExitCode137(t *testing.T) {
	j := startWarm(t, warmSetup{})
	syscall.Kill(j.restart("warm"), syscall.SIGKILL)
	if code := j.exitCode(t); code != 137 {
		t.Error(code)
	}
}

func TestSignalsAreForwardedToAWarmSuccessorThatHasTakenOver(t *testing.T) {
	j := startWarm(t, warmSetup{before: "signal.signal(signal.SIGUSR1, lambda *_: sys.exit(9))"})
	j.restart("warm")
	j.awaitLog(1, "starts in its successor")
	j.Process.Signal(syscall.SIGUSR1)
	if code := j.exitCode(t); code != 9 {
		t.Error(code)
	}
}

func TestKillingTheSupervisorEndsAllWarmSuccessorsAndProxies(t *testing.T) {
	j := startWarm(t, warmSetup{})
	j.restart("warm")
	j.Process.Kill()
	testenv.Eventually(t, "program, proxy and successor have ended",
		func() bool { return len(processesIn(j.folder)) == 0 })
}

func TestEachWorkerOfALauncherRestartsInItsOwnWarmSuccessor(t *testing.T) {
	j := startWarm(t, warmSetup{
		words: []string{"python3", "-m", "launcher"},
		later: "sys.exit(10 + int(os.environ['LOCAL_RANK']))",
		files: map[string]string{"launcher.py": `import os, subprocess, sys
workers = [subprocess.Popen([sys.executable, "job.py"], env=os.environ | {"LOCAL_RANK": rank}) for rank in "01"]
print([worker.wait() for worker in workers])`},
	})
	j.awaitLog(2, "successor of job.py is ready")
	j.fake.Burn("Unreachable")
	j.awaitLog(2, "job 5 warm")
	if code := j.exitCode(t); code != 0 || !strings.HasSuffix(j.out.String(), "[10, 11]\n") {
		t.Errorf("%d, %q", code, j.out.String())
	}
}

func TestWarmRestartFallsBackToColdWhenALibraryReadAVariableThatChanged(t *testing.T) {
	j := startWarm(t, warmSetup{
		library: "import os; epoch = os.getenv('FUSEBOX_EPOCH')",
		later:   "sys.exit(int(library.epoch))",
	})
	j.restart("cold")
	j.awaitLog(1, "steps aside.*FUSEBOX_EPOCH has changed")
	if code := j.exitCode(t); code != 5 {
		t.Error(code)
	}
}

func TestWarmRestartFallsBackToColdWhenAnImportCannotBeRepeated(t *testing.T) {
	for reason, setup := range map[string]warmSetup{
		"importing library opens a socket":        {library: "import socket; held = socket.socket()"},
		"importing library raised FileExists":     {library: "open('lock', 'x')"},
		"imports own, which is the program's own": {library: "import own", files: map[string]string{"own.py": ""}},
		"takes library from a folder that it adds": {
			before: "sys.path.insert(0, 'other/site-packages')",
			files:  map[string]string{"other/site-packages/library.py": ""},
		},
	} {
		t.Run(reason, func(t *testing.T) {
			j := startWarm(t, setup)
			j.awaitLog(1, "steps aside.*"+reason)
			os.Remove(filepath.Join(j.folder, "lock"))
			j.fake.Burn("Unreachable")
			j.awaitStart(5, "cold")
		})
	}
}

func TestWarmRestartFallsBackToColdWhenAnImportOpensAGPU(t *testing.T) {
	j := startWarm(t, warmSetup{
		// A file stands in for the device.
		library: "import os, fusebox_warm.resources as r; r._GPUS += (os.path.abspath('gpu'),); held = open('gpu')",
		files:   map[string]string{"gpu": ""},
	})
	j.awaitLog(1, "steps aside.*importing library opens a GPU")
	j.fake.Burn("Unreachable")
	j.awaitStart(5, "cold")
}

func TestWarmSuccessorTakesOverOnlyAfterTheOldProcessHasReleasedItsGPU(t *testing.T) {
	j := startWarm(t, warmSetup{
		// A lock stands in for the device. The old process holds it until SIGKILL, and the new one fails if it is still
		// held.
		before: "import fcntl; gpu = open('gpu', 'w'); fcntl.flock(gpu, fcntl.LOCK_EX | fcntl.LOCK_NB); " +
			"signal.signal(signal.SIGTERM, signal.SIG_IGN)",
		later: "sys.exit(0)",
	})
	j.restart("warm")
	if code := j.exitCode(t); code != 0 {
		t.Error(code)
	}
}

func TestInstalledSitecustomizeStillRunsUnderWarm(t *testing.T) {
	j := startWarm(t, warmSetup{
		before: "import sitecustomize; sys.exit(sitecustomize.code)",
		files:  map[string]string{"site-packages/sitecustomize.py": "code = 8"},
	})
	if code := j.exitCode(t); code != 8 {
		t.Error(code)
	}
}

func TestWarmRunsANonPythonCommandNormallyAndLogsThatItHasNoEffect(t *testing.T) {
	j := startWarm(t, warmSetup{words: []string{"true"}})
	if code := j.exitCode(t); code != 0 || strings.Count(j.logText(), "--warm has no effect") != 1 {
		t.Error(code)
	}
}
