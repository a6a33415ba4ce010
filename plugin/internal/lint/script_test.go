package lint

import (
	"strings"
	"testing"
)

func TestScriptThatCanExitWithZeroAfterACrashGetsItsRemedy(t *testing.T) {
	for _, c := range []struct{ shell, script, remedy string }{
		{"bash -c", "torchrun a.py\necho done", "set -eo pipefail"},
		{"/bin/bash -lc", "cd /code && torchrun a.py; python upload.py", "set -eo pipefail"},
		{"bash -c", "set -e\ntorchrun \\\n a.py 2>&1 | tee log", "set -eo pipefail"},
		{"bash -c", "# don't set -e\npython3 a.py\nsleep 60 # for the logs", "set -eo pipefail"},
		{"sh -c", "accelerate launch a.py; date", `"set -e"`},
		{"sh -c", "python a.py | tee log", "with bash"},
		{"bash -ec", "torchrun a.py || true", "remove ||"},
		{"bash -ec", "torchrun a.py &\nwait", "remove the &"},
	} {
		if got := hiddenCrash(append(strings.Fields(c.shell), c.script)); !strings.Contains(got.Remedy, c.remedy) {
			t.Errorf("%q: got %q, want %q", c.script, got, c.remedy)
		}
	}
}

func TestScriptThatPassesOnItsExitCodeIsLeftAlone(t *testing.T) {
	for _, script := range []string{
		"",
		"echo start\ntorchrun a.py 2>&1\n",
		"torchrun a.py --name 'a|b; c' &> log # then done; or not",
		"set -euxo pipefail\ntorchrun a.py | tee log\necho done",
		"set -o errexit; torchrun a.py; echo done",
		"torchrun a.py &&\n  echo done",
		"torchrun a.py || exit 1\necho done",
		"torchrun a.py\ncode=$?\necho done\nexit $code",
		"torchrun a.py &\nwait $!",
		"exec torchrun a.py\necho unreachable",
		"if [ -f x ]; then\n torchrun a.py\nelse\n torchrun b.py\nfi",
		"if [ -f x ]; then\n torchrun a.py\nelse\n sleep 9\nfi",
		"pip install deepspeed\n./train.sh",
		"echo torchrun follows; ./train.sh",
		"python prepare.py\n./train.sh",
	} {
		if got := hiddenCrash([]string{"bash", "-c", script}); got.Exists() {
			t.Errorf("%q: %s", script, got)
		}
	}
}

func TestCommandWithoutAScriptHidesNothing(t *testing.T) {
	for _, words := range [][]string{nil, {"bash"}, {"bash", "-c"}, {"bash", "train.sh"}, {"python", "-c", "torchrun a; echo"}} {
		if got := hiddenCrash(words); got.Exists() {
			t.Errorf("%q: %s", words, got)
		}
	}
}
