"""A program observes the same with and without --warm, except for what the manual lists."""

import json
import re
import shutil
import sys
from pathlib import Path

import pytest
from driver import LocalAgents
from driver.agents import Agent
from driver.host import free_port

OBSERVER = Path(__file__).parents[1] / "observer/observer.py"
WAIT_SECONDS = 600
FAILURE = r'steps aside|observer\.py", line|the command ended'
FORMS = {"script": "observer.py", "module": "-m installed.observer", "command": "../bin/observe"}
COMMAND = "import sys\nfrom installed.observer import main\nsys.exit(main())\n"
# Stands in for PyTorch.
SMALL_LIBRARY = {
    "torch/__init__.py": "",
    "torch/distributed/__init__.py": "",
    "torch/distributed/rendezvous.py": "def _create_c10d_store(): pass\n",
    "scipy.py": "import os\nos.environ['FROM_LIBRARY'] = 'set'\n",
}
# Binds two workers to their cores as mpirun does, and gives each its own limit.
SMALL_LAUNCHER = """import os, resource, subprocess, sys
cores = sorted(os.sched_getaffinity(0))
for rank in (0, 1):
    os.sched_setaffinity(0, [cores[-rank]])
    resource.setrlimit(resource.RLIMIT_NOFILE, (500 - rank, 500 - rank))
    variables = {"OMPI_COMM_WORLD_LOCAL_RANK": str(rank), "PMIX_NAMESPACE": os.urandom(8).hex()}
    worker = subprocess.Popen(sys.argv[1:], env=os.environ | variables)
worker.wait()
"""


def differences_in_manual(root):
    """The names in the first column of the manual's table, by row."""
    section = (root / "docs/reference/warm.md").read_text().partition("## What a program can notice")[2]
    rows = re.findall(r"^\| (`.*?) \|", section.partition("\n## ")[0], re.MULTILINE)
    return [set(re.findall(r"`(.*?)`", row)) for row in rows]


class Observers:
    """Runs a shell command that starts observers under fusebox-run, through one burn."""

    def __init__(self, folder, fusebox_run, agent_home):
        self._folder, self._fusebox_run = folder, fusebox_run
        self._environment = {
            "FUSEBOX_AGENT": str(agent_home),
            "PYTHONPATH": str(folder / "site-packages"),
            "PYTHONDONTWRITEBYTECODE": "1",
            "OMPI_ALLOW_RUN_AS_ROOT": "1",
            "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1",
        }
        self.write({"work/observer.py": OBSERVER.read_text(), "bin/observe": COMMAND})
        self.write({"site-packages/installed/observer.py": OBSERVER.read_text()})

    def write(self, files):
        for name, text in files.items():
            (self._folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self._folder / name).write_text(text)

    def differences(self, command, observers, successors):
        """Returns the names of the observations that differ in the first epoch, and in the second."""
        cold = self._observe(command, observers, [], 0)
        # Listing the program's own package must not change the result.
        warm = self._observe(command, observers, ["--warm", "--warm-import=installed"], successors)
        assert cold.keys() == warm.keys()
        first, second = set(), set()
        for observer, (cold_1, cold_2) in cold.items():
            warm_1, warm_2 = warm[observer]
            for name in cold_1.keys() | cold_2.keys() | warm_1.keys() | warm_2.keys():
                if cold_1.get(name) != cold_2.get(name):
                    # Such a value is new at each start, as is a port of the launcher or an unseeded random number.
                    second |= {name} if warm_1.get(name) == warm_2.get(name) else set()
                else:
                    first |= {name} if cold_1.get(name) != warm_1.get(name) else set()
                    second |= {name} if cold_2.get(name) != warm_2.get(name) else set()
        return first, second

    def _observe(self, command, observers, options, successors):
        """Returns each observer's records of both epochs."""
        records, log = self._folder / "records", self._folder / f"{'warm' if options else 'cold'}.log"
        records.mkdir()
        self.write({"work/checkpoint": "44"})
        members = ["--members=127.0.0.1", f"--members-port={free_port()}"]
        words = ["env", "--chdir=work", "--unset=PYTHONHASHSEED", self._fusebox_run, *options, *members]

        def until(what, condition):
            local.until(what, lambda: condition() or re.search(FAILURE, log.read_text()), WAIT_SECONDS)
            assert condition(), log.read_text()

        with LocalAgents(self._folder) as local:
            local.spawn([*words, "--", "sh", "-c", command], log.stem, **self._environment)
            until("the first records", lambda: len(list(records.glob("1 *.json"))) == observers)
            until("the successors", lambda: log.read_text().count(" is ready, with ") >= successors)
            self.write({"work/checkpoint": "94"})
            endpoint = json.loads(next(records.glob("1 *.json")).read_text())["variable FUSEBOX_ENDPOINT"]
            Agent(local, endpoint).burn("job")
            until("the second records", lambda: len(list(records.glob("2 *.json"))) == observers)
            until("the takeovers", lambda: log.read_text().count("starts in its successor") == successors)
        found = {}
        for record in sorted(records.glob("*.json")):
            observed = json.loads(record.read_text())
            del observed["variable FUSEBOX_ENDPOINT"]
            found.setdefault(record.stem.partition(" ")[2], []).append(observed)
        records.rename(log.with_suffix(""))
        return found


@pytest.fixture
def observers(job_folder, fusebox_run, agent_home):
    return Observers(job_folder, fusebox_run, agent_home)


def test_program_in_each_form_observes_exactly_the_differences_that_the_manual_lists(observers, root):
    observers.write({f"site-packages/{name}": text for name, text in SMALL_LIBRARY.items()})
    observers.write({"bin/launch": SMALL_LAUNCHER})
    commands = [f"{sys.executable} {words} scipy {form}" for form, words in FORMS.items()]
    commands.append(f"{sys.executable} ../bin/launch {sys.executable} observer.py scipy worker")

    first, second = observers.differences(" & ".join([*commands, "wait"]), observers=5, successors=6)

    rows = differences_in_manual(root)
    assert first == set().union(*rows[:2])
    assert second == set().union(*rows)


@pytest.mark.long
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("launcher", ["none", "torchrun", "mpirun"])
@pytest.mark.rotating(each="launcher form")
def test_program_with_pytorch_observes_only_differences_that_the_manual_lists(
    observers, root, torch_environment, launcher, form
):
    assert launcher != "mpirun" or shutil.which("mpirun"), "this test needs Open MPI: put its mpirun on the PATH"
    prefix, ranks, successors = {
        "none": (f"{torch_environment}/bin/python3", 1, 1),
        "torchrun": (f"{torch_environment}/bin/torchrun --standalone --nproc-per-node=2", 2, 3),
        "mpirun": (f"mpirun -n 2 --oversubscribe --bind-to hwthread {torch_environment}/bin/python3", 2, 2),
    }[launcher]

    first, second = observers.differences(f"exec {prefix} {FORMS[form]} torch {form}", ranks, successors)

    rows = differences_in_manual(root)
    assert first <= set().union(*rows[:2])
    assert second <= set().union(*rows)
