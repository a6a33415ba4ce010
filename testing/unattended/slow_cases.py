"""Cases that mostly wait, and so run beside the bad night. Those that use its nodes, 2 to 6, run before it.

A failure counts against its node for all jobs, so cases that share nodes take turns.
"""

import signal
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager

import lasting_faults as faults
from driver.host import processes_in, send
from fault_injection import agent_stopped
from testbed import Testbed, nodes
from unattended_job import UnattendedJob
from workloads import Workload

NIGHT_NODES, PAIR_NODES, CUT_NODES = nodes(2, 3, 4, 5, 6), nodes(7, 8), nodes(9, 10, 11)
_PEER_PORT, _OPERATOR_PORT = "7946", "7443"
# The deadline for what Fusebox does after ten minutes.
_LONG_WAIT_SECONDS = 900


def assert_undisturbed(bed: Testbed, job: UnattendedJob, what: str, seconds: float = 40) -> None:
    """Watches for longer than the fence time. The same processes must still make steps then."""
    job.driver.wait(lambda: job.training_epoch() != job.epoch or job.removed_pods(), seconds)
    seen = len(job.events())

    def all_ranks_step() -> bool:
        assert (job.training_epoch(), job.removed_pods(), bed.ever_tainted(job)) == (job.epoch, [], set()), what
        return {line.pod for line in job.events()[seen:] if line.what == "step"} == set(job.pods)

    job.until("a healthy group", lambda: all_ranks_step() and job.driver.group_is("Ready", len(job.pods)))
    bed.report(what, job.kind, "nothing is replaced or killed")


def long_save(bed: Testbed) -> None:
    with bed.running("save", Workload("JobSet", NIGHT_NODES[:2])) as (job,):
        (job.folder / "save-seconds").write_text("90")
        began = time.monotonic()
        send(signal.SIGUSR1, [job.pid(job.pods[1], job.epoch)])
        seconds = job.recovery_seconds(began)
        assert any(line.what == "saved" for line in job.events()), "rank 0 was killed while it saved"
        assert not job.removed_pods()
        bed.report("a save of 90 s", job.kind, f"nothing is replaced or killed; runs again after {seconds:.1f} s")


def no_spare_node(bed: Testbed) -> None:
    """The first wait for room takes 20 s. Only the next one takes ten minutes, and is recorded as NoRoom."""
    with bed.running("no-spare", Workload("Job", PAIR_NODES)) as (job,), bed.bad_node_turn:
        with faults.defect(bed, job, "node8") as began:
            job.driver.until("the taint", lambda: bed.ever_tainted(job))
        job.driver.until("the node to be reopened", lambda: not bed.closed(job), 120, 1)
        bed.report("no spare node", job.kind, f"the node is reopened after {time.monotonic() - began:.0f} s")
        bed.report("no spare node", job.kind, f"runs there again after {job.recovery_seconds(began):.0f} s")
        assert (job.evictions(), set(bed.record("node8"))) == (1, {"Crash", "Left"})


def agents_cut_from_peers(bed: Testbed) -> None:
    """The job restarts once, and then runs unprotected in the same pods."""
    with _blocked_ports(bed, "agents-cut-from-peers", CUT_NODES, [_PEER_PORT]) as job:

        def orders() -> list[int]:
            return [len(job.driver.logs.lines("fusebox-run: stepping aside: ", pod)) for pod in job.pods]

        job.driver.until("all commands to step aside", lambda: all(orders()))
        assert not job.driver.wait(job.removed_pods, 120)
        seen = len(job.events())
        job.until("steps", lambda: {line.pod for line in job.events()[seen:] if line.what == "step"} == set(job.pods))
        assert orders() == [1, 1, 1]
        bed.report("agents cut from peers", job.kind, "runs unprotected; no pod is deleted")


def agents_cut_from_all(bed: Testbed) -> None:
    name = "agents-cut-from-all"
    with _blocked_ports(bed, name, CUT_NODES[1:], [_PEER_PORT, _OPERATOR_PORT]) as job:
        _assert_stalls(bed, job, name, lambda: None)


@contextmanager
def _blocked_ports(bed: Testbed, name: str, on: list[str], ports: list[str]) -> Iterator[UnattendedJob]:
    """The embedded cluster enforces no NetworkPolicy, so the nodes drop the frames, also those of replacements."""
    with bed.running(name, Workload("StatefulSet", on)) as (job,), ExitStack() as stack:
        for port in ports:
            stack.enter_context(faults.injected(bed, "cut", ["node/node10", "node/node11"], f"--tcp-port={port}"))
        yield job


def all_agents_crash(bed: Testbed) -> None:
    _crash_agents(bed, "all-agents-crash", 2)


def one_agent_crashes(bed: Testbed) -> None:
    _crash_agents(bed, "one-agent-crashes", 1)


def _crash_agents(bed: Testbed, name: str, count: int) -> None:
    """The agents of that many ranks are killed at each start, also in replacements, as if their image crashed."""
    uids: list[str] = []
    over = threading.Event()

    def find_pods() -> None:
        uids[:] = [pod["metadata"]["uid"] for pod in job.driver.pods() if pod["metadata"]["name"] in job.pods[:count]]

    def crash() -> None:
        # An agent that lives for half a second can join an epoch, and the job then runs again.
        while not over.wait(0.2):
            for uid in uids.copy():
                send(signal.SIGKILL, processes_in(uid, "java"))

    # Two pods in a row are lost on a node, which is then closed.
    with bed.bad_node_turn, bed.running(name, Workload("StatefulSet", PAIR_NODES)) as (job,):
        bed.note(name)
        with ThreadPoolExecutor(1) as pool:
            crashes = pool.submit(crash)
            try:
                _assert_stalls(bed, job, name, find_pods)
            finally:
                over.set()
        crashes.result()


def _assert_stalls(bed: Testbed, job: UnattendedJob, name: str, keep_broken: Callable[[], None]) -> None:
    """The job is a StatefulSet, because the back-off of a Job would hide a loop of deletions."""

    def stall_reason() -> str:
        keep_broken()
        removed = Counter(job.removed_pods())
        # Two replacements lead to the stall, and the third follows the first back-off.
        assert max(removed.values(), default=0) <= 3, f"pods are deleted in a loop: {removed}"
        return str((job.driver.group_is("Stalled") or {}).get("reason", ""))

    began = time.monotonic()
    reason = job.driver.until("the condition Stalled", stall_reason, _LONG_WAIT_SECONDS, 1)
    stalled = time.monotonic()
    job.driver.until("a stall two minutes later", lambda: stall_reason() and time.monotonic() > stalled + 120, 300, 1)
    result = f"Stalled ({reason}) after {stalled - began:.0f} s; {len(job.removed_pods())} pods deleted"
    bed.report(name.replace("-", " "), job.kind, result)


def other_controllers(bed: Testbed) -> None:
    """Each recovers from a lost node, and then from a frozen pod."""
    with ExitStack() as running:
        jobs = []
        # They start in turn, because twelve pods at once overload a small machine.
        for kind in ("TrainJob", "PyTorchJob", "StatefulSet", "LeaderWorkerSet"):
            jobs += running.enter_context(bed.running("others", Workload(kind, NIGHT_NODES[:3], NIGHT_NODES[3:])))
        with faults.lost_node(bed, "node4") as began:
            for job in jobs:
                bed.report("lost node", job.kind, f"{job.recovery_seconds(began):.1f} s")
        # Some replacements have their predecessors' names, by which a fault finds its target.
        jobs[0].until("the replaced pods to end", lambda: not processes_in("/node4/kubepods/"))
        bed.release(*NIGHT_NODES)
        with ExitStack() as frozen:
            for job, began in [(job, frozen.enter_context(faults.frozen_pod(bed, job, 1))) for job in jobs]:
                bed.report("frozen pod", job.kind, f"{job.recovery_seconds(began):.1f} s")


def hiccups(bed: Testbed) -> None:
    with bed.running("hiccups", Workload("JobSet", NIGHT_NODES[:3], NIGHT_NODES[3:])) as (job,):
        job.driver.fault("cut", job.pods[0], "--for=8s")
        assert_undisturbed(bed, job, "8 s without network")
        job.driver.fault("kill", job.pods[1], "--container=fusebox-agent")
        assert_undisturbed(bed, job, "an agent is killed")
        with agent_stopped(job, job.pods[2]):
            bed.note(f"the agent of {job.pods[2]} is stopped")
            time.sleep(20)
        assert_undisturbed(bed, job, "an agent is stopped for 20 s")
