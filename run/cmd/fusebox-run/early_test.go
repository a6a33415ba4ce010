package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/install"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/testenv"
)

// installedProgram is fusebox-run as the agent's postStart hook installs it.
var installedProgram = sync.OnceValue(func() string {
	// A process that another test forks meanwhile would keep the copy open for writing, and so from being executed.
	syscall.ForkLock.Lock()
	defer syscall.ForkLock.Unlock()
	if err := install.BeforeAgent(program, filepath.Dir(program)); err != nil {
		panic(err)
	}
	return filepath.Join(filepath.Dir(program), "bin", install.Program)
})

// interpreter is Python itself. The python3 on the PATH may be a wrapper.
var interpreter = sync.OnceValue(func() string {
	path, _ := exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output()
	return string(path)
})

func (j *warmJob) beforeAgent() {
	j.fake.DropConnections()
	j.Path = installedProgram()
	j.Env = append(j.Env, "PATH="+filepath.Dir(interpreter())+":"+os.Getenv("PATH"))
}

// answer lets the agent answer once the log has the line. The program must not have begun by then.
func (j *warmJob) answer(line string) {
	j.t.Helper()
	j.awaitLog(1, line)
	if strings.Contains(j.logText(), "job 0 ") {
		j.t.Fatal("the program ran before the agent answered")
	}
	j.fake.AcceptConnections()
}

func TestEarlySuccessorImportsBeforeTheAgentAnswersAndRunsTheFirstEpoch(t *testing.T) {
	j := startWarm(t, warmSetup{early: true, words: []string{"python3", "-u", "job.py"}, files: map[string]string{
		"job.py": "'''A job.'''\nimport json, sys\nfrom library import part\n" + strings.Replace(installedJob,
			`"library" in`, `"FUSEBOX_WARM_EARLY" not in os.environ and "library.part" in`, 1),
		"site-packages/library/__init__.py": "import sys; print('a warning', file=sys.stderr)",
		"site-packages/library/part.py":     "import os; open(f'part-{os.getpid()}', 'w')",
	}})
	j.answer("early successor of -u job.py has imported library\n")
	j.awaitLog(1, "a warning\n(.*\n)*job 4 ")
	j.awaitLog(1, "starts in its successor")

	testenv.Eventually(t, "the early successor and the next one have imported the module", func() bool {
		imports, _ := filepath.Glob(filepath.Join(j.folder, "part-*"))
		return len(imports) == 2
	})
	j.fake.Burn("Unreachable")
	j.awaitLog(2, "starts in its successor")
	j.awaitStart(5, "warm")
}

func TestFirstCommandWaitsForAnEarlySuccessorThatStillImports(t *testing.T) {
	j := startWarm(t, warmSetup{early: true, files: map[string]string{"job.py": "import library\n" + installedJob},
		library: `import glob, os, time
open("log", "a").write("importing\n")
while len(glob.glob("fusebox-warm*/*.journal")) < 2:
    time.sleep(0.01)
import json`})
	j.answer("importing")
	j.awaitLog(1, "starts in its successor")
}

func TestEarlySuccessorOfALauncherImportsItsPackageButDoesNotRunIt(t *testing.T) {
	const script = "from torch.distributed.run import main\nmain()\n"
	command, ofConda := filepath.Join(t.TempDir(), "torchrun"), filepath.Join(t.TempDir(), "torchrun")
	python, err := exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output()
	if err != nil {
		t.Fatal(err)
	}
	syscall.ForkLock.Lock()
	os.WriteFile(command, []byte("#!/usr/bin/env python3\n"+script), 0o755)
	os.WriteFile(ofConda, []byte("#!/bin/sh\n'''exec' "+string(python)+" \"$0\" \"$@\"\n' '''\n"+script), 0o755)
	syscall.ForkLock.Unlock()
	for name, words := range map[string][]string{
		"module": {"python3", "-m", "torch.distributed.run"}, "command": {command}, "command from conda": {ofConda},
	} {
		t.Run(name, func(t *testing.T) {
			j := startWarm(t, warmSetup{early: true, words: words, files: map[string]string{
				"job.py":                          noteImport + installedJob,
				"site-packages/torch/__init__.py": "import library",
				"site-packages/torch/distributed/__init__.py": "",
				"site-packages/torch/distributed/run.py": "def main(): exec(open('job.py').read())\n" +
					"if __name__ == '__main__': main()",
			}})
			j.answer("has imported torch\n")
			j.awaitLog(1, "starts in its successor")
			j.awaitStart(4, "warm")
			j.requireImports("4")
		})
	}
}

func TestNothingRunsBeforeTheAgentAnswersWhenAnImportCouldDependOnIt(t *testing.T) {
	const noLibrary, notPython = "begins with no listed library", "the command is not a Python script"
	script := func(text string, more ...string) map[string]string {
		files := map[string]string{"job.py": text + "\n" + installedJob}
		for _, name := range more {
			files[name] = noteImport
		}
		return files
	}
	for name, test := range map[string]struct {
		line string
		warmSetup
	}{
		"a statement first":   {noLibrary, warmSetup{library: noteImport}},
		"an own module first": {noLibrary, warmSetup{files: script("import own, library", "own.py")}},
		"an unlisted package first": {
			noLibrary, warmSetup{files: script("import other, library", "site-packages/other.py")},
		},
		"an own module hides the library": {noLibrary, warmSetup{files: script("import library", "library.py")}},
		"the library imports an own module": {
			"steps aside.*imports own, which is the program's own",
			warmSetup{library: "import own", files: script("import library", "own.py")},
		},
		"the library opens a socket": {"steps aside.*opens a socket", warmSetup{
			library: "import socket; held = socket.socket()", files: script("import library\n" + noteImport),
		}},
		"a shell": {notPython, warmSetup{library: noteImport, words: []string{"sh", "-c", "python3 job.py"}}},
		"an option that hides sitecustomize": {notPython, warmSetup{
			words: []string{"python3", "-E", "job.py"},
			files: script(noteImport + "import sys; sys.path.append('site-packages')"),
		}},
		"a sitecustomize that breaks --warm": {"imports nothing .* exited with 1", warmSetup{files: map[string]string{
			"job.py": "import library\n" + noteImport + installedJob,
			"site-packages/sitecustomize.py": "import fusebox_warm, sys\n" +
				"if sys.argv[0] != '-c': fusebox_warm.start_early = None",
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			test.early = true
			j := startWarm(t, test.warmSetup)
			j.answer(test.line)
			j.awaitLog(1, "job 4 ")
			if test.library == noteImport {
				// The successor for the next epoch imports the library too.
				j.awaitLog(1, "is ready, with library")
				j.requireImports("44")
			} else {
				j.requireImports("4")
			}
		})
	}
}

func TestEarlySuccessorStepsAsideWhenAnImportHasReadTheRank(t *testing.T) {
	j := startWarm(t, warmSetup{
		early: true, library: "import os; rank = int(os.environ['FUSEBOX_RANK'])",
		files: map[string]string{"job.py": "import library, sys\nsys.exit(10 + library.rank)"},
	})
	j.answer("has imported library")
	j.awaitLog(1, "steps aside.*FUSEBOX_RANK has changed")
	if code := j.exitCode(t); code != 11 {
		t.Error(code)
	}
}

func TestProgramInstalledBeforeItsAgentWaitsForItAsLongAsForTheGroupAndNeverRunsAlone(t *testing.T) {
	r := prepare(t, agenttest.RefusingEndpoint(t), "--agent-wait=0s", "--agent-optional", "--wait=300ms", "true")
	r.Path = installedProgram()
	if code := r.start(t).exitCode(t); code != 125 || !strings.Contains(r.err.String(), "not answered within --wait") {
		t.Errorf("%d, %q", code, r.err.String())
	}
}

func TestProgramInstalledBeforeItsAgentRunsTheCommandAloneWhenTheOperatorStepsAside(t *testing.T) {
	fake := agenttest.Start(t)
	fake.SetBarrier(agent.Answer{Advice: agent.Advice{StepAside: true, Reason: "the workload gets no group"}})
	r := prepare(t, fake.Endpoint, "--watch-ranks", "--", "sh", "-c", `test -z "$PYTHONPATH" && exit 7`)
	r.Path, r.Env = installedProgram(), append(r.Env, options.LabelVariable+"=")
	if code := r.start(t).exitCode(t); code != 7 || !strings.Contains(r.err.String(), "the workload gets no group") {
		t.Errorf("%d, %q", code, r.err.String())
	}
}
