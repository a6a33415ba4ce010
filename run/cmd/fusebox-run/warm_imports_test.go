package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// noteImport appends the epoch in which a module is imported to the file imports.
const noteImport = "import os; open('imports', 'a').write(os.environ['FUSEBOX_EPOCH'])\n"

// installedJob is job without its placeholders, for a file other than job.py.
var installedJob = strings.NewReplacer("%BEFORE%", "", "%LATER%", "pass").Replace(job)

func (j *warmJob) requireImports(epochs string) {
	j.t.Helper()
	if noted, _ := os.ReadFile(filepath.Join(j.folder, "imports")); string(noted) != epochs {
		j.t.Errorf("the module was imported in the epochs %q, not %q", noted, epochs)
	}
}

// requireTakeoverThatPreloadsOnly restarts the job. The module with noteImport must run once in each epoch.
func (j *warmJob) requireTakeoverThatPreloadsOnly(library string) {
	j.t.Helper()
	j.awaitLog(1, "job 4 ")
	j.awaitLog(1, "is ready, with "+library+"\n")
	j.fake.Burn("Unreachable")
	j.awaitLog(1, "starts in its successor")
	j.awaitLog(1, "job 5 ")
	j.requireImports("45")
}

func TestWarmSuccessorPreloadsALibraryButNotTheCodeThatImportsIt(t *testing.T) {
	const module = noteImport + "import library\n"
	trainer := func(name, text string) map[string]string {
		return map[string]string{
			name:                                text,
			"site-packages/trainer/__init__.py": module,
			"site-packages/trainer/cli.py":      "def main(): exec(open('job.py').read())",
		}
	}
	for name, setup := range map[string]warmSetup{
		"own module": {before: "import own", files: map[string]string{"own.py": module}},
		"own module with a listed name": {
			before: "import datasets", files: map[string]string{"datasets.py": module},
		},
		"installed package that is not listed": {before: "import trainer", files: trainer("unused", "")},
		"listed package of the command": {
			listed: "library,trainer", words: []string{"python3", "train"},
			files: trainer("train", "import sys\nfrom trainer.cli import main\nsys.exit(main())"),
		},
		"listed package of the module": {
			listed: "library,trainer", words: []string{"python3", "-umtrainer", "-m"},
			files: trainer("site-packages/trainer/__main__.py", installedJob),
		},
		"listed package of the script": {
			listed: "library,trainer", words: []string{"python3", "site-packages/trainer/run.py"},
			files: trainer("site-packages/trainer/run.py", "import trainer\n"+installedJob),
		},
	} {
		t.Run(name, func(t *testing.T) {
			j := startWarm(t, setup)
			j.requireTakeoverThatPreloadsOnly("library")
		})
	}
}

func TestWarmSuccessorOfAKnownLauncherPreloadsItsPackageButNotItsMainModule(t *testing.T) {
	j := startWarm(t, warmSetup{words: []string{"python3", "-m", "torch.distributed.run"}, files: map[string]string{
		"site-packages/torch/__init__.py":             "import library",
		"site-packages/torch/distributed/__init__.py": "",
		"site-packages/torch/distributed/run.py":      noteImport + installedJob,
	}})
	j.requireTakeoverThatPreloadsOnly("torch")
}

func TestWarmSuccessorStepsAsideBeforeALibraryImportsTheProgramsPackage(t *testing.T) {
	j := startWarm(t, warmSetup{
		library: "import trainer", words: []string{"python3", "train"},
		files: map[string]string{
			"train":                    "from trainer import main\nmain()",
			"site-packages/trainer.py": noteImport + installedJob,
		},
	})
	j.awaitLog(1, "steps aside.*imports trainer, which is the program's own code")
	j.requireImports("4")
}

func TestWarmRestartIsColdWhenTheProgramPreparesAnImport(t *testing.T) {
	const setOutput = "os.environ['OUTPUT'] = os.environ['FUSEBOX_EPOCH']"
	withPart := func(part string) map[string]string {
		return map[string]string{"site-packages/library/__init__.py": "", "site-packages/library/part.py": part}
	}
	for reason, setup := range map[string]warmSetup{
		"changes OUTPUT before it imports library\n": {before: setOutput},
		"changes OUTPUT before it imports library.part, which uses it": {
			before: "import library; " + setOutput + "; import library.part",
			files:  withPart("import os; output = os.getenv('OUTPUT')"),
		},
		"changes MODE before it imports library.part, which uses it": {
			before: "import library; os.environ['MODE'] = 'program'; import library.part",
			files:  withPart("import os; os.environ['MODE'] = 'library'"),
		},
		"changes the working directory before": {before: "os.chdir('site-packages')"},
		"changes a resource limit before": {
			before: "import resource; resource.setrlimit(resource.RLIMIT_NOFILE, (299, 299))",
		},
		"importing library draws or seeds random numbers": {
			before: "import random; random.seed(1)", library: "import random; random.random()",
		},
		"takes helper from a folder that it adds": {
			before: "sys.path.insert(0, 'other/site-packages')", library: "import helper",
			files: map[string]string{"other/site-packages/helper.py": "", "site-packages/helper.py": ""},
		},
	} {
		t.Run(reason, func(t *testing.T) {
			j := startWarm(t, setup)
			j.awaitLog(1, "steps aside.*"+reason)
			j.fake.Burn("Unreachable")
			j.awaitStart(5, "cold")
		})
	}
}

func TestWarmSuccessorLeavesALibraryToTheProgramThatSetsAVariableForIt(t *testing.T) {
	j := startWarm(t, warmSetup{
		listed: "library,second",
		before: "import library; os.environ['OUTPUT'] = os.environ['FUSEBOX_EPOCH']; import second",
		later:  "sys.exit(int(second.output))",
		files:  map[string]string{"site-packages/second.py": "import os; output = os.environ['OUTPUT']"},
	})
	j.awaitLog(1, "leaves the remaining imports to the program: the program changes OUTPUT before it imports second")
	j.restart("warm")
	if code := j.exitCode(t); code != 5 {
		t.Error(code)
	}
}

func TestImportUnderWarmSucceedsWhenTheProgramHasDisturbedWhatTheHookReads(t *testing.T) {
	for name, before := range map[string]string{
		// As when another thread removes the variable between the two steps of a copy.
		"a variable vanishes":           "type(os.environ).__iter__ = lambda _: iter(['GONE'])",
		"os.environ is replaced":        "os.environ = dict(os.environ)",
		"the working directory is gone": "os.mkdir('gone'); os.chdir('gone'); os.rmdir('../gone')",
	} {
		t.Run(name, func(t *testing.T) {
			j := startWarm(t, warmSetup{before: before + "; import library; sys.exit(7)"})
			if code := j.exitCode(t); code != 7 {
				t.Error(code)
			}
		})
	}
}

func TestProgramUnderWarmGetsItsOwnModuleWithTheNameOfOneThatTheHookUses(t *testing.T) {
	j := startWarm(t, warmSetup{
		before: "import __future__; sys.exit(__future__.code)", files: map[string]string{"__future__.py": "code = 7"},
	})
	if code := j.exitCode(t); code != 7 {
		t.Error(code)
	}
}

func TestWarmSuccessorTakesOverWhenALibraryOnlySearchesAllVariables(t *testing.T) {
	j := startWarm(t, warmSetup{library: `import os
found = [name for all in (dict(os.environ), os.environ.copy(), os.environ) for name, _ in all.items() if name == "A"]`})
	j.restart("warm")
}

func TestWarmSuccessorPreloadsAModuleWhoseParentPackageSetsAVariable(t *testing.T) {
	j := startWarm(t, warmSetup{
		before: "import library.part", later: "sys.exit(int(library.part.mode))",
		files: map[string]string{
			"site-packages/library/__init__.py": "import os; os.environ['MODE'] = '7'",
			"site-packages/library/part.py": "import os; mode = os.environ['MODE']\n" +
				"open(f'part-{os.getpid()}', 'w')",
		},
	})
	testenv.Eventually(t, "the program and its successor have imported the module", func() bool {
		imports, _ := filepath.Glob(filepath.Join(j.folder, "part-*"))
		return len(imports) == 2
	})
	j.restart("warm")
	if code := j.exitCode(t); code != 7 {
		t.Error(code)
	}
}
