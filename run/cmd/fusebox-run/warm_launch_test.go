package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// waitingSuccessors returns the folders in /proc of the successors that wait for a program with that argument.
func (j *warmJob) waitingSuccessors(argument string) (found []string) {
	for _, process := range processesIn(j.folder) {
		name, _ := os.ReadFile(process + "/comm")
		words, _ := os.ReadFile(process + "/cmdline")
		if string(name) == "fusebox-warm\n" && strings.Contains(string(words), argument) {
			found = append(found, process)
		}
	}
	return found
}

func TestWarmRestartIsColdWhenTheNewProcessInheritsSomethingElse(t *testing.T) {
	for condition, change := range map[string]string{
		"OMP_NUM_THREADS":       "export OMP_NUM_THREADS=7",
		"a resource limit":      "ulimit -n 299",
		"the umask":             "umask 057",
		"the working directory": "cd site-packages",
		"the set of open files": "exec 7</dev/null",
		"the set of ignored":    "trap '' USR2",
		"the priority":          "echo 999 >/proc/self/oom_score_adj",
	} {
		t.Run(condition, func(t *testing.T) {
			script := `job=$PWD/job.py python=$(python3 -c 'import sys; print(sys.executable)')
				[ $FUSEBOX_EPOCH = 4 ] || ` + change + `; exec env -u PWD -u OLDPWD "$python" $job`
			j := startWarm(t, warmSetup{words: []string{"sh", "-c", script}})
			j.restart("cold")
			j.awaitLog(1, "steps aside.*: "+condition+".* has changed")
		})
	}
}

// The launcher sets no rank, and reverses its order in the second epoch. Each worker starts after the one before.
func TestWorkersWithOneCommandLineKeepTheirOwnCoresAndVariablesUnderWarm(t *testing.T) {
	j := startWarm(t, warmSetup{
		words: []string{"python3", "-c", `import os, subprocess, sys, time
cores = sorted(os.sched_getaffinity(0))
for number in (0, -1) if os.environ["FUSEBOX_EPOCH"] == "4" else (-1, 0):
    os.sched_setaffinity(0, [cores[number]])
    variables = os.environ | {"DEVICE": str(number)}
    worker = subprocess.Popen([sys.executable, "job.py"], env=variables, stdout=subprocess.PIPE, text=True)
    assert worker.stdout.read() == f"{number} {{{cores[number]}}}\n"
print("both are right", file=sys.stderr, flush=True)
time.sleep(1000)`},
		before: "print(os.environ['DEVICE'], os.sched_getaffinity(0), flush=True); os.close(1)",
	})
	j.awaitLog(2, "job 4 cold")
	j.awaitLog(2, "is ready")
	j.fake.Burn("Unreachable")
	j.awaitLog(2, "job 5 warm")
	j.awaitLog(2, "both are right")
}

func TestWarmSuccessorDoesNotTakeOverWithinItsEpoch(t *testing.T) {
	j := startWarm(t, warmSetup{
		words: []string{"sh", "-c", "python3 job.py & until [ -e again ]; do sleep 0.05; done; python3 job.py & wait"},
	})
	j.awaitLog(1, "is ready")
	os.WriteFile(filepath.Join(j.folder, "again"), nil, 0o644)
	if second := j.awaitLog(2, `job 4 (\w+)`); second[1] != "cold" {
		t.Error(second[0])
	}
}

func TestWarmSuccessorOfAHelperEndsWhenTheHelperHasFinished(t *testing.T) {
	j := startWarm(t, warmSetup{
		before: "import subprocess; subprocess.run([sys.executable, 'helper.py'])",
		files: map[string]string{
			"helper.py": "import library, os, time\nwhile not os.path.exists('finish'): time.sleep(0.05)",
		},
	})
	j.awaitLog(1, "successor of helper.py is ready")
	os.WriteFile(filepath.Join(j.folder, "finish"), nil, 0o644)
	j.awaitLog(1, "successor of helper.py ends, because its program has finished")
	testenv.Eventually(t, "the successor has ended", func() bool { return len(j.waitingSuccessors("helper.py")) == 0 })
}

// The helper finishes after the worker, so the end of its successor shows that the worker's was not just slower.
func TestWarmSuccessorOfAWorkerWaitsWhenTheWorkerExitsLongBeforeItsLauncher(t *testing.T) {
	const untilFinish = "import library, os, time\nwhile not os.path.exists('finish'): time.sleep(0.05)\n"
	j := startWarm(t, warmSetup{
		words: []string{"sh", "-c", "python3 helper.py & LOCAL_RANK=0 python3 worker.py; touch done; sleep 1000"},
		files: map[string]string{
			"worker.py": untilFinish + "raise SystemExit(1)",
			"helper.py": strings.Replace(untilFinish, "finish", "done", 1),
		},
	})
	j.awaitLog(2, "is ready")
	os.WriteFile(filepath.Join(j.folder, "finish"), nil, 0o644)
	j.awaitLog(1, "successor of helper.py ends")
	j.fake.Burn("Unreachable")
	j.awaitLog(1, "worker.py starts in its successor")
}

func TestWarmSuccessorHasTheHighestOOMScoreOnlyWhileItWaits(t *testing.T) {
	j := startWarm(t, warmSetup{})
	score := func(process string) string {
		text, _ := os.ReadFile(process + "/oom_score_adj")
		return string(text)
	}
	j.awaitLog(1, "is ready")
	if waiting := j.waitingSuccessors("job.py"); len(waiting) != 1 || score(waiting[0]) != "1000\n" {
		t.Errorf("%q do not have the score 1000", waiting)
	}
	if running := score(fmt.Sprint("/proc/", j.restart("warm"))); running != score("/proc/self") {
		t.Error(running)
	}
}

// fullMachine stands in for /proc and /sys. The limit is that of the cgroup above the process's own.
var fullMachine = map[string]string{
	"full/proc/self/cgroup":                 "0::/pod/box\n",
	"full/sys/fs/cgroup/pod/box/memory.max": "max\n",
	"full/sys/fs/cgroup/pod/memory.max":     "1000\n",
	"full/sys/fs/cgroup/pod/memory.current": "900\n",
	"full/sys/fs/cgroup/pod/memory.stat":    "inactive_file 10\nactive_file 10\n",
}

func TestWarmRestartIsColdWhenMemoryIsShort(t *testing.T) {
	j := startWarm(t, warmSetup{
		library: "import fusebox_warm.resources as r; r.is_memory_short.__defaults__ = ('full',)", files: fullMachine,
	})
	j.awaitLog(1, "steps aside.*memory is short")
	j.fake.Burn("Unreachable")
	j.awaitStart(5, "cold")
}

func TestMemoryCountsAsShortWhenUsageWithoutCacheNearsALimit(t *testing.T) {
	const check = "import fusebox_warm.resources as r; print(r.is_memory_short('root'))"
	const v2, v1 = "0::/box\n", "5:cpu:/\n4:memory:/box\n"
	for name, c := range map[string]struct{ cgroup, folder, limit, statistics, available, short string }{
		"own cgroup":          {v2, "box", "1000", "inactive_file 10 active_file 10", "500", "True"},
		"cgroup at the top":   {v2, "", "1000", "inactive_file 10 active_file 10", "500", "True"},
		"cgroup of another":   {v2, "other", "1000", "inactive_file 10 active_file 10", "500", "False"},
		"inactive page cache": {v2, "box", "1000", "inactive_file 300 active_file 0", "500", "False"},
		"active page cache":   {v2, "box", "1000", "inactive_file 0 active_file 300", "500", "False"},
		"no limit":            {v2, "box", "max", "inactive_file 0 active_file 0", "500", "False"},
		"full machine":        {v2, "box", "max", "inactive_file 0 active_file 0", "40", "True"},
		"cgroup v1":           {v1, "memory/box", "1000", "total_inactive_file 0 total_active_file 0", "500", "True"},
	} {
		t.Run(name, func(t *testing.T) {
			folder := "root/sys/fs/cgroup/" + c.folder + "/memory."
			j := startWarm(t, warmSetup{
				words: []string{"python3", "-c", check},
				files: map[string]string{
					"root/proc/self/cgroup": c.cgroup,
					"root/proc/meminfo":     "MemTotal: 1000 kB\nMemAvailable: " + c.available + " kB\n",
					folder + "max":          c.limit, folder + "limit_in_bytes": c.limit,
					folder + "current": "900", folder + "usage_in_bytes": "900",
					folder + "stat": c.statistics,
				},
			})
			if j.exitCode(t); j.out.String() != c.short+"\n" {
				t.Errorf("%q", j.out.String())
			}
		})
	}
}
