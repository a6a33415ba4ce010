"""A PyTorch job without a sign of life burns its fuse, and one that visibly works does not."""

import re
import time
from pathlib import Path

import pytest
from driver import LocalAgents
from driver.host import tool
from lifeless_job import LIMIT_SECONDS, RENDEZVOUS, STORE_HOST, LifelessJob, own_network

HANGS = ["lock", "gil", "stopped", "loader", "teardown", "lock_file", "deadlock", "only_sends"]
# Each has words of the sign of life that the agents name.
WORK = {
    "save": "begins with save",
    "polls": "wakes|main thread",
    "asks": "main thread",
    "computes": "computes|processor",
    "writes": "writes|disk",
    "sends": "network",
    "runs_tools": "starts processes",
    "awaits_grader": "waits for one that works",
    "marked": "as busy",
}
DECLARED = ["raised_timeout", "only_sends_raised_timeout", "barrier_timeout"]


@pytest.fixture
def watched(job_folder, fusebox_run, agent_home, torch_environment):
    with own_network() as is_allowed, LocalAgents(job_folder, STORE_HOST) as local:
        if not is_allowed:
            pytest.skip("it needs the right to make a network namespace")
        yield LifelessJob(local, fusebox_run, agent_home, torch_environment)


@pytest.fixture(scope="session")
def frameworks(pytestconfig):
    return tool("tools/frameworks-packages", pytestconfig.getoption("torch"))


@pytest.mark.parametrize("rendezvous", RENDEZVOUS)
def test_blocked_rank_burns_the_fuse_and_its_stack_is_logged(watched, rendezvous):
    watched.start("standstills", "lock", rendezvous, limit=5, STEPS_BETWEEN=20)
    assert watched.await_burn()
    watched.local.until("the stack", lambda: "the stack of rank 1 " in watched.log())


def test_agents_give_the_remedy_for_a_script_that_replaces_pythonpath(watched):
    watched.run("PYTHONPATH=/code exec python3 -c 'import signal; signal.pause()'", limit=2)
    watched.local.until("the warning", lambda: "Hangs will not be restarted" in watched.agent_log())
    assert "PYTHONPATH=$PYTHONPATH:/code" in watched.agent_log()


@pytest.mark.parametrize("rendezvous", RENDEZVOUS)
@pytest.mark.parametrize("case", HANGS)
@pytest.mark.rotating(each="case rendezvous")
def test_hang_burns_the_fuse_within_the_bound(watched, case, rendezvous, bounds_time, report):
    bound = LIMIT_SECONDS + 5 if bounds_time else 300
    watched.start("standstills", case, rendezvous)
    cause = watched.await_burn(2 * bound)
    report(f"{case}, {rendezvous}: {watched.outcome(cause)}")
    assert cause and watched.paused() <= bound
    watched.local.until("the stacks", lambda: all("the stack of" in each.output() for each in watched.supervisors))


@pytest.mark.long
@pytest.mark.parametrize("rendezvous", RENDEZVOUS)
@pytest.mark.parametrize("case", [*WORK, *DECLARED])
@pytest.mark.rotating(cases=3, each="rendezvous")
def test_pause_that_works_or_is_declared_burns_nothing(watched, case, rendezvous):
    watched.start("standstills", case, rendezvous)
    assert not watched.await_burn()
    assert case in DECLARED or re.search(f"holds the restart back.*({WORK[case]})", watched.agent_log())


@pytest.mark.long
@pytest.mark.parametrize("framework, last_rank", [("fsdp", 1), ("deepspeed", 1), ("lightning", 3)])
@pytest.mark.rotating("minutes on loopback")
def test_labelled_framework_survives_a_crash_and_a_hang(frameworks, watched, framework, last_rank, report):
    script = f"exec python3 $PROGRAMS/crash_and_hang.py {framework}"
    watched.run(script, path=frameworks, FUSEBOX_RUN_OPTIONS="--fail-with-rank", DS_ACCELERATOR="cpu")
    watched.restart()
    assert (watched.local.folder / "crashed").exists(), watched.log()
    cause = watched.await_burn(300)
    report(f"{framework}: {watched.outcome(cause)}")
    assert re.search(rf"Rank {last_rank} .* is in `crash_and_hang.py", cause["detail"])
    watched.restart()
    assert not watched.await_burn()
    assert [each.wait() for each in watched.supervisors] == [0, 0]


@pytest.mark.long
@pytest.mark.parametrize("framework", ["transformers", "lightning"])
@pytest.mark.rotating("minutes on loopback")
def test_long_work_of_a_framework_burns_nothing_beside_busy_neighbours(frameworks, watched, framework, report):
    watched.start(f"long_work_{framework}", "", path=frameworks)
    assert not watched.await_burn(0)
    for _ in range(2):
        watched.local.spawn(["timeout", "600", "sh", "-c", "while :; do :; done"])
    cause = watched.await_burn()
    report(f"{framework}: {watched.outcome(cause)}")
    assert not cause
    # Accelerate also asks for the optimizer's state at its start.
    assert (watched.local.folder / "work").read_text().split()[-4:] == ["tokenising", "evaluation", "save", "archive"]
    # After its last step, rank 0 sleeps while the others wait for it.
    (watched.local.folder / "ended").unlink()
    assert watched.await_burn(watched.paused() + 300), "the agents have not watched the job"


@pytest.mark.long
@pytest.mark.rotating("minutes on loopback")
def test_silent_pause_of_five_limits_at_each_checkpoint_costs_at_most_three_restarts(watched, report):
    watched.start("standstills", "silent", PAUSE_SECONDS=5 * LIMIT_SECONDS, PAUSES=3)
    while cause := watched.await_burn():
        report(f"epoch {watched.local.epoch}: {watched.outcome(cause)}; {cause['lifeless']}")
        assert watched.local.epoch <= 3
        watched.restart()
    assert (watched.local.folder / "checkpoint").read_text() == "3"


@pytest.mark.measurement
@pytest.mark.parametrize("steps", [100_000, 40], ids=["training", "hung"])
def test_probe_and_supervisor_take_at_most_half_a_percent_of_a_core_for_each_rank(watched, steps, report):
    watched.start("standstills", "loader", limit=3600, STEPS_BETWEEN=steps)
    probes = watched.local.until("four probes", lambda: len(found := watched.probe_threads()) == 4 and found, 600)
    if steps == 40:
        watched.await_burn(0)

    def seconds():
        own = [task for each in watched.supervisors for task in Path(f"/proc/{each.popen.pid}/task").iterdir()]
        return [sum(int((task / "schedstat").read_text().split()[0]) for task in part) / 1e9 for part in (probes, own)]

    before = seconds()
    time.sleep(120)
    probe, supervisor = ((after - earlier) / 120 / 4 for earlier, after in zip(before, seconds()))
    report(f"for each rank, the probe takes {probe:.2%} of a core, and all of fusebox-run {supervisor:.2%}")
    assert probe + supervisor <= 0.005
