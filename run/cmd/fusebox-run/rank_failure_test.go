package main

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

const losesExitCode = "python3 job.py; echo finished"

// parent starts job.py in the way that its argument names, and ignores how that ends.
const parent = `import multiprocessing, runpy, subprocess, sys
if __name__ == "__main__":
    if sys.argv[1] == "rank":
        runpy.run_path("job.py")
    elif sys.argv[1] == "itself":
        subprocess.call([sys.executable, __file__, "rank"])
    else:
        child = multiprocessing.get_context(sys.argv[1]).Process(target=runpy.run_path, args=["job.py"])
        child.start()
        child.join()
`

// runRank runs the shell script to its end. job.py joins a group, and then runs the lines.
func runRank(t *testing.T, option, script, lines string, variables ...string) (*invocation, int) {
	return runAdvisedRank(t, agent.Advice{}, option, script, lines, variables...)
}

func runAdvisedRank(t *testing.T, advice agent.Advice, option, script, lines string, variables ...string) (*invocation, int) {
	t.Parallel()
	r := startRank(t, advice, option, script, lines, variables...)
	return r, r.exitCode(t)
}

func startRank(t *testing.T, advice agent.Advice, option, script, lines string, variables ...string) *invocation {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	fake.SetBarrier(agent.Answer{Advice: advice})
	return startRankWith(t, fake, option, script, lines, variables...)
}

func startRankWith(t *testing.T, fake *agenttest.Agent, option, script, lines string, variables ...string) *invocation {
	r := prepare(t, fake.Endpoint, option, "--restarts=0", "--grace=1m", "--", "sh", "-c", script)
	r.Dir = t.TempDir()
	for name, text := range fakeTorch {
		writeBelow(t, r.Dir, name, text)
	}
	writeBelow(t, r.Dir, "torchrun", "import subprocess, sys\nsubprocess.call(sys.argv[1:])")
	writeBelow(t, r.Dir, "parent.py", parent)
	writeBelow(t, r.Dir, "job.py", "from os import _exit\nimport atexit, ctypes, os, sys, threading, time\n"+
		"import torch.distributed as dist\ndist.init_process_group()\ndef die(): os.kill(os.getpid(), 9)\n"+lines)
	r.Env = append(append(r.Env, "PYTHONPATH="+filepath.Join(r.Dir, "site-packages")), variables...)
	return r.start(t)
}

func TestHealthyEndOfARankIsNoFailure(t *testing.T) {
	for name, words := range map[string][]string{
		"the end of the file":        {""},
		"sys.exit":                   {"sys.exit()"},
		"SystemExit":                 {"raise SystemExit(0)"},
		"a caught exit":              {"try: sys.exit(2)\nexcept SystemExit: pass\nexit(0)"},
		"an exit in a thread":        {"t = threading.Thread(target=sys.exit, args=[1]); t.start(); t.join(); exit(0)"},
		"os._exit":                   {"_exit(0)"},
		"exit in native code":        {"ctypes.CDLL(None).exit(0)"},
		"exec":                       {"os.execlp('true', 'true')"},
		"a death in an exit handler": {"atexit.register(die)"},
		"a death after sys.exit":     {"atexit.register(die); sys.exit(0)"},
		"a death in a late thread":   {"threading.Timer(0.3, die).start()"},
		"an exception in a thread":   {"threading.Thread(target=lambda: 1/0).start()"},
		"a printed exception":        {"sys.excepthook(KeyError, KeyError(), None)"},
		"forked helpers that fail":   {"for end in die, lambda: 1/0, lambda: _exit(3):\n  os.wait() if os.fork() else end()"},
		"SIGTERM after its group":    {"dist.destroy_process_group(); os.kill(os.getpid(), 15)"},
		"closed descriptors":         {"os.closerange(3, 100); time.sleep(0.2)"},
		"a group of one":             {"die()", "SIZE=1"},
		"a restart by torchrun":      {"die()", "TORCHELASTIC_MAX_RESTARTS=2", "TORCHELASTIC_RESTART_COUNT=1"},
		"a new node for torchrun":    {"import torch.distributed.elastic.agent.server.api as api\napi.SimpleElasticAgent()._restart_workers(die)"},
		"a probe that gives up":      {"time.sleep(0.5)", "DUMP=no JSON", "FUSEBOX_RUN_OPTIONS=--watch-ranks"},
	} {
		t.Run(name, func(t *testing.T) {
			r, code := runRank(t, "--fail-with-rank", "python3 job.py; "+losesExitCode, words[0], words[1:]...)
			if code != 0 || r.out.String() != "finished\n" || strings.Contains(r.err.String(), "(process ") {
				t.Errorf("exit code %d after two stages, with %q", code, r.out.String())
			}
		})
	}
}

func TestFailureOfARankEndsAScriptThatWouldHideIt(t *testing.T) {
	for lines, want := range map[string]int{
		"die()": 137, "1/0": 1, "sys.exit(42)": 42, "_exit(3)": 3,
		"raise SystemExit(5)": 5, "exit(-1)": 255, "ctypes.CDLL(None).exit(6)": 6,
		"(os.wait(), die()) if os.fork() else sys.exit()": 137,
		"try: sys.exit(4)\nfinally: print()":              4,
		"sys.excepthook = print; 1/0":                     1,
		"try: 1/0\nfinally: dist.destroy_process_group()": 1,
		"die() if os.fork() else time.sleep(1000)":        137,
	} {
		for _, script := range []string{losesExitCode, "python3 job.py; sleep 1000"} {
			t.Run(lines, func(t *testing.T) {
				if _, code := runRank(t, "--fail-with-rank", script, lines); code != want {
					t.Errorf("%s: exit code %d, wanted %d", script, code, want)
				}
			})
		}
	}
}

func TestFailureCountsWhenTheScriptEndsBeforeFuseboxRunHasReadAnythingFromTheRank(t *testing.T) {
	// When fusebox-run continues, it finds the script's exit and the rank's connection at once, in either order.
	for range 10 {
		for lines, want := range map[string]int{"_exit(3)": 3, "die()": 137} {
			t.Run(lines, func(t *testing.T) {
				t.Parallel()
				r := startRank(t, agent.Advice{}, "--fail-with-rank", "kill -STOP $PPID; "+losesExitCode, lines)
				testenv.Eventually(t, "the script has ended", func() bool {
					return r.out.Len() > 0 && len(processesIn(r.Dir)) == 1
				})
				r.Process.Signal(syscall.SIGCONT)
				if code := r.exitCode(t); code != want {
					t.Errorf("exit code %d, wanted %d", code, want)
				}
			})
		}
	}
}

func TestRankThatRaisesStillPrintsItsTracebackAndSaves(t *testing.T) {
	const saves = `import signal
@atexit.register
def save():
    while not os.path.exists("told"): time.sleep(0.05)
    for number in signal.SIGTERM, signal.SIGINT, signal.SIGCHLD: signal.raise_signal(number)
    open("saved", "w").close()
`
	for name, lines := range map[string]string{
		"no handler":           "1/0",
		"a handler that exits": "signal.signal(signal.SIGTERM, lambda *_: _exit(143)); 1/0",
		"a loader's handler":   "__name__ = 'torch.utils.data'; signal.signal(signal.SIGCHLD, lambda *_: [][0]); 1/0",
		"a child of spawn":     "__name__ = 'torch.multiprocessing.spawn'\ntry: 1/0\nexcept Exception: sys.exit(1)",
	} {
		t.Run(name, func(t *testing.T) {
			r, code := runRank(t, "--fail-with-rank", "trap ': >told' TERM; python3 job.py & wait", saves+lines)
			if _, err := os.Stat(filepath.Join(r.Dir, "saved")); code != 1 || err != nil || !strings.Contains(r.err.String(), "ZeroDivisionError") {
				t.Errorf("exit code %d, %v", code, err)
			}
		})
	}
}

func TestChildOfMultiprocessingThatExitsWithAnErrorFailsBeforeItsProcessEnds(t *testing.T) {
	lingers := "threading.Timer(1000, print).start(); sys.exit(7)"
	if _, code := runRank(t, "--fail-with-rank", "python3 parent.py spawn", lingers, "FUSEBOX_RUN_OPTIONS=--grace=1s"); code != 7 {
		t.Errorf("exit code %d", code)
	}
}

func TestLabelFailsTheProgramItselfAndOnlyWarnsBehindAScript(t *testing.T) {
	const warns, fails = "add the option --fail-with-rank", "raised an exception: the command has failed"
	for script, logs := range map[string]string{
		losesExitCode:                                         warns,
		"exec python3 job.py":                                 fails,
		"exec python3 torchrun python3 job.py":                fails,
		"exec python3 parent.py itself":                       fails,
		"exec python3 parent.py fork":                         "exit code 1, but the command has exited with 0",
		"exec python3 torchrun sh -c '" + losesExitCode + "'": warns,
	} {
		t.Run(script, func(t *testing.T) {
			if r, _ := runRank(t, "--watch-ranks", script, "atexit.register(time.sleep, 1); 1/0", "FUSEBOX_RUN_OPTIONS="); !strings.Contains(r.err.String(), logs) {
				t.Errorf("the log lacks %q", logs)
			}
		})
	}
}

func TestKillOfAWorkerThatGotNoSIGTERMNamesTheOption(t *testing.T) {
	r, _ := runRank(t, "--fail-with-rank", losesExitCode, "atexit.register(os.wait) if os.fork() else time.sleep(1000)\n1/0", "FUSEBOX_RUN_OPTIONS=--grace=1s")
	if !strings.Contains(r.err.String(), "add --sigterm-all") {
		t.Error("the log does not name it")
	}
}

func TestAdviceFailsARankBehindAWrappedScriptUnlessTheUserRefuses(t *testing.T) {
	for variable, want := range map[string]int{
		"FUSEBOX_RUN_OPTIONS=":                       1,
		"FUSEBOX_RUN_OPTIONS=--watch-ranks":          1,
		"FUSEBOX_RUN_OPTIONS=--warm":                 1,
		"FUSEBOX_RUN_OPTIONS=--fail-with-rank=false": 0,
		"WRAPPED=no": 0,
	} {
		t.Run(variable, func(t *testing.T) {
			advice := agent.Advice{FailWithRank: true}
			r, _ := runAdvisedRank(t, advice, "--torchrun", losesExitCode, "1/0", variable)
			if got := strings.Count(r.err.String(), "raised an exception: the command has failed"); got != want {
				t.Errorf("the rank has failed the command %d times, and not %d", got, want)
			}
		})
	}
}

func TestRankThatAbortsIsJudgedByItsOwnErrorAndNotByItsSiblings(t *testing.T) {
	const aborts = "terminate called after throwing an instance of 'c10::DistBackendError'\n  what():  "
	const ecc, timeout = aborts + "CUDA error: uncorrectable ECC error encountered\n", aborts + "collective operation timeout\n"
	const raises = "[rank0]: Traceback (most recent call last):\n[rank0]:   File \"train.py\", line 1, in f\n[rank0]: "
	const loss, other = raises + "RuntimeError: Connection closed by peer\n", raises + "KeyError: 3\n"
	for name, c := range map[string]struct {
		option, output string
		victim         bool
	}{
		"an ECC error, and then a loss":      {"--fail-with-rank", ecc + loss, false},
		"the same without a probe":           {"--torchrun", ecc + loss, false},
		"an ECC error after a caught loss":   {"--fail-with-rank", loss + ecc, false},
		"a timeout, and then another error":  {"--fail-with-rank", timeout + other, true},
		"a timeout after a caught error":     {"--fail-with-rank", other + timeout, true},
		"a loss, and then a sibling's abort": {"--torchrun", loss + ecc, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// A write of this size returns only when the errors before it have been read.
			const lines = `os.write(2, os.environb[b"OUTPUT"] + b"\r" * 200_000); os.abort()`
			r := startRank(t, agent.Advice{}, c.option, "ulimit -c 0; python3 job.py; exit 1", lines, "OUTPUT="+c.output, "FUSEBOX_RUN_OPTIONS=--restarts=1")
			testenv.Eventually(t, "the failure is logged", func() bool { return strings.Contains(r.err.String(), "the command ended with") })
			if got := strings.Contains(r.err.String(), "after it lost a peer"); got != c.victim {
				t.Errorf("taken for a victim: %v", got)
			}
		})
	}
}
