"""With patient settings, the demanding job outlives hiccups, and still learns of a failure that lasts."""

import time
from collections.abc import Callable

import pytest
from cluster_job import MOUNTED_SOURCES, ClusterJob
from driver.manifests import PATIENT
from hiccups import KINDS, Hiccups
from running_job import under_torchrun

SUSPICION_SECONDS = PATIENT["suspicionTimeoutMilliseconds"] / 1000
UNRESPONSIVE_SECONDS = PATIENT["unresponsiveTimeoutMilliseconds"] / 1000
ALLOWANCE_SECONDS = 1.5

Report = Callable[[str], None]
pytestmark = pytest.mark.timeout(7200)


@pytest.fixture
def job(empty_cluster, job, torch_environment):
    """One hiccup kills the operator's leader, so this installation has the default of two replicas."""
    job.cluster.install()
    training = ClusterJob(job, torch_environment)
    training.start(under_torchrun(MOUNTED_SOURCES), 2, [], PATIENT)
    return training


@pytest.mark.long
def test_job_keeps_its_processes_through_hiccups(job: ClusterJob, report: Report, pytestconfig: pytest.Config) -> None:
    hiccups = Hiccups(job, report)

    hiccups.run(list(KINDS), pytestconfig.getoption("hiccups"))

    # A vote that the last hiccup has left behind would become a verdict within this time.
    time.sleep(SUSPICION_SECONDS + ALLOWANCE_SECONDS)
    hiccups.assert_undisturbed()
    report(hiccups.table())
    report(f"finished after {job.finish()} steps with the weights of an undisturbed run")


def notify_of_lasting_failure(
    job: ClusterJob, kind: str, index: int, timeout: float, report: Report, bounds_time: bool
) -> list[str]:
    """Holds the fault until all members that run are notified, and returns what was wrong with the notifications."""
    epoch, hit = job.until_training(), job.pods[index]
    frozen = kind == "freeze"
    running = [pod for pod in job.pods if not (frozen and pod == hit)]
    job.note_fault(hit, epoch, kind)
    began = (job.driver.fault(kind, hit) if frozen else job.cluster.fault(kind, f"node/node{index + 1}")).at
    if frozen:
        job.note(hit, epoch, "frozen")
    job.until("all members to be notified", lambda: all(job.burns(pod, epoch) for pod in running))
    job.cluster.heal()
    if frozen:
        job.note(hit, epoch, "woken")
    job.until_training(after_epoch=epoch)

    seconds = {pod: job.burns(pod, epoch)[0] - began for pod in running}
    times = ", ".join(f"{pod} after {after:.2f} s" for pod, after in seconds.items())
    report(f"{kind} of {hit}, with a timeout of {timeout:g} s: notified {times}")
    counts = {pod: len(job.burns(pod, epoch)) for pod in job.pods}
    return [f"{kind}: {pod} was notified {count} times" for pod, count in counts.items() if count != 1] + [
        f"{kind}: {pod} was notified after {after:.2f} s"
        for pod, after in seconds.items()
        if bounds_time and after > timeout + ALLOWANCE_SECONDS
    ]


def test_every_member_is_notified_once_of_a_lasting_failure(job: ClusterJob, report: Report, bounds_time: bool) -> None:
    # The freeze comes first, because a member that answers soon after its verdict gets a longer suspicion timeout.
    mistakes = notify_of_lasting_failure(job, "freeze", 1, UNRESPONSIVE_SECONDS, report, bounds_time)
    mistakes += notify_of_lasting_failure(job, "cut", 2, SUSPICION_SECONDS, report, bounds_time)

    report(f"finished after {job.finish()} steps with the weights of an undisturbed run")
    job.assert_none(mistakes)
