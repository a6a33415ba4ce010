"""A rank's failure is known at once and named, behind real launchers and in JAX."""

import os
import re
import signal
import time

import pytest
from driver import ROOT
from driver.host import free_port, tool
from driver.host_pods import ONE_THREAD

GRACE_SECONDS = 10
PROGRAMS = ROOT / "testing/training/job"
TORCHRUN = "torchrun --nproc-per-node=$RANKS $PROGRAM"
ACCELERATE = """python3 -m accelerate.commands.launch --multi_gpu --num_machines=2 --num_processes=8 \
    --machine_rank=$NODE_RANK --main_process_ip=$MASTER_ADDR --main_process_port=$MASTER_PORT $PROGRAM"""
# Each is a script, and the annotation that it needs beside the label.
LAUNCHERS = {
    "torchrun": (f"exec {TORCHRUN}", ""),
    "script": (f"{TORCHRUN}; echo finished", "--fail-with-rank"),
    "accelerate": (f"exec {ACCELERATE}", ""),
    "lightning": ("exec python3 $PROGRAM lightning", ""),
    "spawn": ("exec python3 $PROGRAM spawn", "--fail-with-rank"),
}
# The ways of ending_ranks.py that need no special launcher.
HEALTHY_ENDS = (
    *("return", "destroy", "sys-exit", "system-exit", "caught-exit", "os-exit", "native-exit", "exec"),
    *("late-death", "thread-fails", "helper-dies", "loader-runs", "group-of-one"),
)
ELASTIC = "torchrun --nnodes=1:2 --nproc-per-node=2 --rdzv-backend=c10d --rdzv-endpoint=127.0.0.1:$PORT"
ELASTIC += " --rdzv-conf=last_call_timeout=1 $PROGRAM second-node"
# Each is a script for one pod, and how many of its ranks complete a stage.
OWN_LAUNCHES = {
    "spawn": ("python3 $PROGRAM return --spawn", 2),
    "max-restarts": ("torchrun --standalone --nproc-per-node=2 --max-restarts=1 $PROGRAM first-try", 4),
    "elastic": (f"{ELASTIC} & until [ -e waits ]; do sleep 0.1; done; {ELASTIC}; wait", 6),
}
FAULTS = {"killed": signal.SIGKILL, "raises": signal.SIGUSR1}
TRAINS = r"rank (\d) trains as process (\d+)"


@pytest.fixture(scope="module")
def launchers(pytestconfig):
    return tool("tools/frameworks-packages", pytestconfig.getoption("torch"))


def environment(python):
    path = f"{python}/bin:{os.environ['PATH']}"
    return ONE_THREAD | {"PATH": path, "GLOO_SOCKET_IFNAME": "lo", "PET_LOCAL_ADDR": "127.0.0.1"}


def start_pair(local, agent_home, python, command, **variables):
    return [
        agent.start(command, f"run-{number}", RANKS=1 + 3 * number, **environment(python), **variables)
        for number, agent in enumerate(local.start([agent_home] * 2))
    ]


def start_alone(local, agent_home, python, fusebox_run, script):
    """Runs the script in one of two pods."""
    agent, _ = local.start([agent_home] * 2)
    options = ["--fail-with-rank", "--watch-ranks", "--restarts=0", "--grace=1m", "--wait-for-all=false"]
    command = [fusebox_run, *options, "--", "sh", "-c", script]
    variables = {"PROGRAM": PROGRAMS / "ending_ranks.py", "PORT": free_port(), "MASTER_PORT": free_port()}
    # Otherwise torchrun's own restart finds the keys of the last try in its store, and can fail.
    variables["TORCH_DISABLE_SHARE_RDZV_TCP_STORE"] = 1
    return agent.start(command, "run", **environment(python), **variables)


def printed(run, pattern):
    """After a failure, fusebox-run repeats the last lines behind a bar, so those are left out."""
    return re.findall(pattern, re.sub(r"(?m)^  \| .*", "", run.output()))


def break_and_restart(local, runs, pid, number):
    """Returns the seconds until the first member is notified, and until both commands have started again."""
    began = time.monotonic()
    os.kill(pid, number)
    local.until("the burn", lambda: local.agents[0].group()["fuse"] == "Burnt")
    notified = time.monotonic() - began
    local.begin_epoch()
    local.until("the restart", lambda: all(f"trainer, epoch {local.epoch}" in run.output() for run in runs))
    return notified, time.monotonic() - began


def row(launcher, fault, notified, restarted):
    times = f"notified after {notified:.2f} s | restarted after {restarted:.1f} s"
    return f"| {launcher} | {fault} | {times} | load {os.getloadavg()[0]:.1f} |"


@pytest.mark.parametrize("launcher", LAUNCHERS)
@pytest.mark.rotating("launchers", cases=2)
def test_failure_of_one_of_four_ranks_is_named_and_restarts_all(
    launcher, local, agent_home, fusebox_run, torch_environment, launchers, report, bounds_time
):
    script, annotation = LAUNCHERS[launcher]
    convention = "--lightning" if launcher == "lightning" else "--torchrun"
    options = [convention, "--watch-ranks", f"--grace={GRACE_SECONDS}s", f"--master-port={free_port()}"]
    runs = start_pair(
        local,
        agent_home,
        torch_environment,
        [fusebox_run, *options, "--", "sh", "-c", script],
        FUSEBOX_RUN_OPTIONS=annotation,
        PROGRAM=PROGRAMS / "blocking_ranks.py",
        PYTHONPATH=launchers,
    )
    for fault, number in FAULTS.items():
        local.until("four ranks", lambda: len(printed(runs[1], TRAINS)) == 4 * local.epoch)
        # The lowest rank can be the command itself.
        _, pid = max(printed(runs[1], TRAINS)[-4:])
        notified, restarted = break_and_restart(local, runs, int(pid), number)
        report(row(launcher, fault, notified, restarted))
        assert f"(process {pid})" in runs[1].output()
        assert not bounds_time or notified < 1
        assert not bounds_time or restarted < 1.5 * GRACE_SECONDS
    assert "ValueError: a bad batch" in runs[1].output()


@pytest.mark.long
@pytest.mark.parametrize("way", HEALTHY_ENDS)
@pytest.mark.rotating("healthy ends", cases=2)
def test_healthy_end_burns_nothing_in_two_stages_of_a_script(way, local, agent_home, fusebox_run, torch_environment):
    # A shell reaps its child at once, so the second stage leaves less evidence than the first.
    script = f"torchrun --nproc-per-node=1 $PROGRAM {way}; MASTER_PORT=$PORT python3 $PROGRAM {way}; echo finished"
    options = ["--torchrun", "--watch-ranks", "--fail-with-rank", "--restarts=0", f"--master-port={free_port()}"]
    command = [fusebox_run, *options, "--", "sh", "-c", script]
    runs = start_pair(
        local, agent_home, torch_environment, command, PROGRAM=PROGRAMS / "ending_ranks.py", PORT=free_port()
    )
    assert local.agents[0].outcome() == "Left"
    assert [(run.wait(), run.output().count("a stage is done")) for run in runs] == [(0, 2)] * 2


@pytest.mark.long
@pytest.mark.parametrize("launch", OWN_LAUNCHES)
@pytest.mark.rotating("healthy ends", cases=2)
def test_healthy_end_burns_nothing_under_a_launcher_that_spawns_or_restarts(
    launch, local, agent_home, fusebox_run, torch_environment
):
    script, stages = OWN_LAUNCHES[launch]
    run = start_alone(local, agent_home, torch_environment, fusebox_run, script)
    assert local.agents[0].outcome() == "Left"
    assert (run.wait(), run.output().count("a stage is done")) == (0, stages)


@pytest.mark.long
@pytest.mark.parametrize("launcher", ["torchrun --standalone --nproc-per-node=2", "python3"], ids=["torchrun", "spawn"])
@pytest.mark.rotating
def test_rank_that_raises_writes_its_traceback_and_its_checkpoint_after_the_burn(
    launcher, local, agent_home, fusebox_run, torch_environment
):
    script = f"{launcher} $PROGRAM raise-and-save {'--spawn' * (launcher == 'python3')}"
    run = start_alone(local, agent_home, torch_environment, fusebox_run, script)
    assert run.wait() == 1
    assert "ValueError: a bad batch" in run.output()
    assert "the checkpoint is saved" in run.output().partition("the command has failed")[2]


@pytest.mark.rotating("launchers", cases=2)
def test_jax_sample_resumes_after_a_kill_and_an_exception(
    local, agent_home, fusebox_run, torch_environment, launchers, report, bounds_time
):
    sample = ROOT / "deploy/samples/frameworks/jax/train.py"
    program = "import os, runpy, signal; signal.signal(signal.SIGUSR1, lambda *_: 1 / 0)"
    program += f"; print('process', os.getpid()); runpy.run_path('{sample}')"
    command = [fusebox_run, "--fail-with-rank", f"--grace={GRACE_SECONDS}s", "--", "python3", "-c", program]
    port = free_port()
    runs = start_pair(
        local,
        agent_home,
        torch_environment,
        command,
        PYTHONPATH=launchers,
        JAX_PLATFORMS="cpu",
        PORT=port,
        JAX_COORDINATOR_BIND_ADDRESS=f"127.0.0.1:{port}",
    )
    for fault, number in FAULTS.items():
        local.until("a checkpoint", lambda: f"saved step {20 * local.epoch}" in runs[0].output())
        pid = re.findall(r"(?m)^process (\d+)", runs[1].output())[-1]
        notified, restarted = break_and_restart(local, runs, int(pid), number)
        report(row("JAX", fault, notified, restarted))
        assert not bounds_time or notified < 1
    assert [run.wait() for run in runs] == [0, 0]
    assert printed(runs[1], r"starts at step (\d+)") == ["0", "20", "40"]
    weight = float(re.search(r"ends with the weight (\S+)", runs[0].output())[1])
    # Each step shrinks the error by the mean of 0.02 x * x over both ranks.
    assert weight == pytest.approx(3 - 3 * 0.9675**100, abs=1e-4)
