"""The six faults of the README under the profile `unattended`, and the emergency stop.

Nodes 2 to 4 have no faults. Node 5 is the bad one, and node 6 gets lost. test_promises.py explains the yield.
"""

import signal
import time
from collections.abc import Iterator
from pathlib import Path

import lasting_faults as faults
from driver import Job
from driver.host import send
from printed_page import Page
from stepless_job import STATIC, SteplessJob
from testbed import TAINT, Testbed, nodes
from unattended_job import UnattendedJob, jobset_restarts
from workloads import Workload

SOUND = nodes(2, 3, 4)
# Without the pause, a frozen pod is evicted within seconds of its verdict.
_WATCHED_SECONDS = 40


def killed_rank(bed: Testbed, torch: Path) -> Iterator[None]:
    """Each pod has two PyTorch ranks behind torchrun, and the job ends with the weights of an undisturbed run."""
    with bed.running("killed-rank", Workload("JobSet", SOUND, torch=torch)) as (job,):
        yield
        began = time.monotonic()
        send(signal.SIGKILL, [job.pid(job.pods[1], job.epoch)])
        _assert_told_and_recovered(bed, job, job.pods[1], "a rank is killed", began)
        assert (job.removed_pods(), jobset_restarts(job.driver)) == ([], 0)
        job.finish()


def killed_pod(bed: Testbed, _: Path) -> Iterator[None]:
    with bed.running("killed-pod", Workload("JobSet", SOUND)) as (job,):
        yield
        began = job.driver.fault("kill", job.pods[1]).at_nanos / 1e9
        _assert_told_and_recovered(bed, job, job.pods[1], "a pod is killed", began)
        assert jobset_restarts(job.driver) == 1


def frozen_pod(bed: Testbed, _: Path) -> Iterator[None]:
    with bed.running("frozen-pod", Workload("JobSet", SOUND)) as (job,):
        yield
        with faults.frozen_pod(bed, job, 1) as began:
            _assert_replaced(bed, job, job.pods[1], "a pod is frozen", began)
        assert not bed.ever_tainted(job)


def lost_node(bed: Testbed, _: Path) -> Iterator[None]:
    """The program on that node runs on, so the job's log would show a rank that runs twice."""
    with bed.running("lost-node", Workload("JobSet", nodes(2, 3, 6), nodes(4))) as (job,):
        yield
        with bed.bad_node_turn, faults.lost_node(bed, "node6") as began:
            _assert_replaced(bed, job, job.pod_on("node6"), "a node is lost", began)


def bad_node(bed: Testbed, _: Path) -> Iterator[None]:
    with bed.running("bad-node", Workload("JobSet", nodes(2, 3, 5), nodes(4))) as (job,), bed.bad_node_turn:
        yield
        bed.cluster.until_warm()
        pod = job.pod_on("node5")
        with faults.defect(bed, job, "node5") as began:
            _assert_told_and_recovered(bed, job, pod, "a node is bad", began)
        assert (job.crashes().total(), len(job.removed_pods()), jobset_restarts(job.driver)) == (3, 2, 0)
        assert (bed.ever_tainted(job), bed.taints("node5")) == ({"node5"}, [TAINT])
        bed.release("node5")


def hung_rank(bed: Testbed, torch: Path) -> Iterator[None]:
    """The hang begins before the other jobs start, because the profile waits for two minutes."""
    with bed.job("hung-rank") as driver:
        job = SteplessJob(driver, Workload("JobSet", SOUND[:2], torch=torch))
        # Beside ten other jobs, no core is free to spin.
        job.start(command=f"{STATIC} --no-spin")
        pods, began = job.pod_uids(), job.order("block", rank=1)
        yield
        bed.report("a rank hangs", "JobSet", f"trains again after {job.standstill(began):.1f} s")
        assert job.times("start", began)[0] - began >= 120
        assert ([incident["how"] for incident in driver.incidents()], job.pod_uids()) == (["Hung"], pods)
        _assert_told(driver, 1, list(driver.nodes()), max(driver.nodes()))


def emergency_stop(bed: Testbed, _: Path) -> Iterator[None]:
    """The manual's command pauses all groups that exist, so this case must start first."""
    page = Page(bed.cluster, "docs/operate/stop.md")
    with bed.running("stop", Workload("JobSet", SOUND)) as (job,):
        page.run("kubectl fusebox pause --all")
        yield
        bed.cluster.until_warm()
        with faults.frozen_pod(bed, job, 1):
            job.until("the verdict", job.driver.incidents)
            assert not job.driver.wait(lambda: job.removed_pods() or bed.ever_tainted(job), _WATCHED_SECONDS)
            resumed = time.monotonic()
            page.run("kubectl fusebox resume --all")
            _assert_replaced(bed, job, job.pods[1], "the emergency stop ends", resumed)


def _assert_replaced(bed: Testbed, job: UnattendedJob, pod: str, fault: str, began: float) -> None:
    _assert_told_and_recovered(bed, job, pod, fault, began)
    assert (job.removed_pods(), jobset_restarts(job.driver)) == ([pod], 0)


def _assert_told_and_recovered(bed: Testbed, job: UnattendedJob, failed: str, fault: str, began: float) -> None:
    epoch, survivors = job.epoch, [pod for pod in job.pods if pod != failed]
    bed.report(fault, job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
    _assert_told(job.driver, epoch, survivors, failed)


def _assert_told(driver: Job, epoch: int, pods: list[str], failed: str) -> None:
    """The agent of each pod has logged one burn, and the incident names the pod that has failed."""
    assert {pod: len(driver.logs.lines(f"#{epoch} fuse burnt: ", pod)) for pod in pods} == dict.fromkeys(pods, 1)
    (incident,) = (each for each in driver.incidents() if each["epoch"] == epoch)
    assert [member["name"] for member in incident.get("members", [])] == [failed], incident
