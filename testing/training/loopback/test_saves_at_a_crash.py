"""A rank crashes in the middle of a real save, and the job resumes from the newest checkpoint that can be complete."""

import os
import re
import signal
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

import pytest
from driver import ROOT, LocalAgents
from driver.host import free_port, proc, tool
from driver.host_pods import ONE_THREAD

PROGRAMS = ROOT / "testing/training/job"
TENSORBOARD = "tensorboard==2.20.0"
HELD = "holding SIGTERM back"
KILLS_IN_A_TURN = 3


@pytest.fixture
def start_pair(agent_home, torch_environment):
    """Returns a function that starts two agents, and a command beside each."""
    variables = {"PATH": f"{torch_environment}/bin:{os.environ['PATH']}", "GLOO_SOCKET_IFNAME": "lo"} | ONE_THREAD

    def start(local, supervisor, script, *packages):
        # No case waits for this grace, so a signal that is held for too long fails the case.
        options = ["--torchrun", "--watch-ranks", "--grace=1h", "--restarts=1000", f"--master-port={free_port()}"]
        command = [supervisor, *options, "--", "sh", "-c", f"exec {script}"]
        more = {"PYTHONPATH": ":".join(map(str, packages)), "PET_LOCAL_ADDR": "127.0.0.1", "FUSEBOX_RUN_OPTIONS": ""}
        return [
            agent.start(command, f"run-{number}", RANKS=2 - number, **variables, **more)
            for number, agent in enumerate(local.start([agent_home] * 2))
        ]

    return start


def found_in(runs, pattern):
    return re.findall(pattern, "".join(run.output() for run in runs))


def has_ended(pid):
    return not proc(pid, "cmdline")


def kill_and_begin_epoch(local, pid):
    """No command of the new epoch starts until all of the old one have ended."""
    os.kill(pid, signal.SIGKILL)
    local.until("the burn", lambda: local.fuse_is("Burnt"))
    local.begin_epoch()


@pytest.mark.long
@pytest.mark.parametrize(
    ("launcher", "framework", "victim", "resumed_step"),
    [
        pytest.param("python3", "torch_save", 1, 4, id="torch.save"),
        pytest.param("torchrun --nproc-per-node=$RANKS", "torch_save", 2, 4, id="torch.save-beside-a-failing-rank"),
        pytest.param("python3", "transformers", 1, 4, id="transformers"),
        pytest.param("python3", "transformers", 0, 2, id="transformers-loses-the-rank-that-saves"),
        pytest.param("python3", "lightning", 1, 4, id="lightning"),
        pytest.param("python3", "shards", 1, 2, id="shards-need-the-lost-rank"),
    ],
)
@pytest.mark.rotating(each="resumed_step")
def test_job_resumes_from_the_interrupted_save_only_if_the_survivors_can_finish_it(
    launcher, framework, victim, resumed_step, local, start_pair, fusebox_run, pytestconfig
):
    packages = tool("tools/frameworks-packages", pytestconfig.getoption("torch")), ROOT / "deploy/samples/save"
    runs = start_pair(local, fusebox_run, f"{launcher} {PROGRAMS}/interrupted_saves.py {framework}", *packages)
    local.until("the second save", lambda: "in the middle" in runs[0].output())
    pids = {int(rank): int(pid) for rank, pid in found_in(runs, r"rank (\d) is process (\d+)")}

    kill_and_begin_epoch(local, pids[victim])
    local.until("the end of the other ranks", lambda: all(has_ended(pids[rank]) for rank in pids if rank))
    local.until("a signal that is held or sent", lambda: HELD in runs[0].output() or has_ended(pids[0]))
    (local.folder / "go").touch()

    local.until("all ranks to resume", lambda: len(found_in(runs, "begins epoch 2")) == len(pids))
    assert set(found_in(runs, r"begins epoch 2 at (\d+)")) == {str(resumed_step)}


def seconds_until_all_train_again(local, runs):
    def pids(step):
        found = found_in(runs, rf"step {step} of epoch {local.epoch} in process (\d+)")
        return found if len(found) == len(runs) else None

    victim = int(local.until("fifty steps", lambda: pids(50))[1])
    began = time.monotonic()
    kill_and_begin_epoch(local, victim)
    local.until("the first step", lambda: pids(0))
    return time.monotonic() - began


@pytest.mark.measurement
def test_job_that_writes_logs_and_tensorboard_events_restarts_as_fast_as_under_the_last_release(
    tmp_path, start_pair, fusebox_run, released_fusebox_run, torch_environment, report
):
    packages = tmp_path / "packages"
    pip = [torch_environment / "bin/python3", "-m", "pip", "install", "--quiet", "--prefix", packages, TENSORBOARD]
    subprocess.run(pip, check=True, timeout=600)
    seconds = {released_fusebox_run: [], fusebox_run: []}
    for supervisor in released_fusebox_run, fusebox_run, fusebox_run, released_fusebox_run:
        with LocalAgents(Path(tempfile.mkdtemp(dir=tmp_path))) as local:
            script = f"python3 {PROGRAMS}/logging_ranks.py"
            runs = start_pair(local, supervisor, script, *packages.glob("lib/*/site-packages"))
            seconds[supervisor] += [seconds_until_all_train_again(local, runs) for _ in range(KILLS_IN_A_TURN)]
            assert not found_in(runs, HELD)
    released, today = map(statistics.median, seconds.values())
    report(f"| last release {released:.2f} s | today {today:.2f} s | ratio {today / released:.2f} |")
    report(f"| load {os.getloadavg()[0]:.1f} | {[[round(each, 2) for each in turns] for turns in seconds.values()]} |")
    assert today <= 1.1 * released
