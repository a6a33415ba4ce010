"""The six faults of the README under the profile `unattended`, the emergency stop, and faults of Fusebox itself.

All cases use nodes 2 to 4. A second failure on one of them would close it, so each is hit by only one case. Nodes 5
and 6 belong to the faults in a row. test_promises.py explains the yield.
"""

import signal
import time
from collections.abc import Iterator
from pathlib import Path

import lasting_faults as faults
from driver.host import send
from driver.leaks import places_with
from driver.manifests import RUN, pod_templates, true_condition
from mixed_faults import SEVEN, MixedFaults
from printed_page import Page
from stepless_job import STATIC, SteplessJob
from testbed import Testbed, nodes
from unattended_job import UnattendedJob, assert_told, jobset_restarts
from workloads import Workload

SOUND = nodes(2, 3, 4)
# Without the pause, a frozen pod is evicted within seconds of its verdict.
_WATCHED_SECONDS = 40
_AGENT_PORT = "7946"


def killed_rank(bed: Testbed, torch: Path) -> Iterator[None]:
    """Each pod has two PyTorch ranks behind torchrun, and the job ends with the weights of an undisturbed run."""
    with bed.running("killed-rank", Workload("JobSet", SOUND, torch=torch)) as (job,):
        yield
        pod, began = job.pod_on("node3"), time.monotonic()
        send(signal.SIGKILL, [job.pid(pod, job.epoch)])
        _assert_told_and_recovered(bed, job, pod, "a rank is killed", began)
        assert (job.removed_pods(), jobset_restarts(job.driver)) == ([], 0)
        job.finish()


def faults_in_a_row(bed: Testbed, _: Path) -> Iterator[None]:
    """One job meets a bad node, three evictions, a frozen pod, a killed pod and a lost node."""
    with bed.running("in-a-row", Workload("JobSet", nodes(2, 3, 5), nodes(6), reports_steps=True)) as (job,):
        yield
        bed.cluster.until_warm()
        run = MixedFaults(bed, job, own_nodes=nodes(5, 6), steps_between=8)
        for fault in SEVEN:
            run.survive(fault, run.rank_on_own_node())
        run.assert_nothing_wore_out()


def hung_rank(bed: Testbed, torch: Path) -> Iterator[None]:
    """The hang begins before the other jobs start, because the profile waits for two minutes."""
    with bed.job("hung-rank") as driver:
        job = SteplessJob(driver, Workload("JobSet", SOUND[:2], torch=torch))
        # Beside ten other jobs, no core is free to spin.
        job.start(command=f"{STATIC} --no-spin")
        hung = next(pod for pod, node in driver.nodes().items() if node == "node2")
        pods, began = job.pod_uids(), job.order("block", rank=sorted(driver.nodes()).index(hung))
        yield
        bed.report("a rank hangs", "JobSet", f"trains again after {job.standstill(began):.1f} s")
        assert job.times("start", began)[0] - began >= 120
        assert ([incident["how"] for incident in driver.incidents()], job.pod_uids()) == (["Hung"], pods)
        assert_told(driver, 1, list(driver.nodes()), hung)
        assert driver.logs.lines("  | TOKEN: madeUpPassword", hung)
        assert places_with(driver, "madeUpPassword", hung) == []


def emergency_stop(bed: Testbed, _: Path) -> Iterator[None]:
    """The manual's command pauses all groups that exist, so this case must start first."""
    page = Page(bed.cluster, "docs/operate/stop.md")
    with bed.running("stop", Workload("JobSet", SOUND)) as (job,):
        page.run("kubectl fusebox pause --all")
        yield
        bed.cluster.until_warm()
        pod = job.pod_on("node4")
        with faults.frozen_pod(bed, job, job.pods.index(pod)):
            job.until("the verdict", job.driver.incidents)
            assert not job.driver.wait(lambda: job.removed_pods() or bed.ever_tainted(job), _WATCHED_SECONDS)
            resumed = time.monotonic()
            page.run("kubectl fusebox resume --all")
            _assert_told_and_recovered(bed, job, pod, "the emergency stop ends", resumed)
            assert (job.removed_pods(), jobset_restarts(job.driver)) == ([pod], 0)


def deleted_group(bed: Testbed, _: Path) -> Iterator[None]:
    """The label's new group adopts the epoch, and no program notices."""
    with bed.running("deleted-group", Workload("JobSet", SOUND[:2])) as (job,):
        yield
        old = job.driver.group()["metadata"]
        job.driver.kubectl("delete", "failuregroup", old["name"])

        def is_adopted() -> bool:
            new = [group for group in job.driver.groups() if group["metadata"]["uid"] != old["uid"]]
            return any(true_condition(group, "FuseIntact") for group in new)

        job.until("an intact new group", is_adopted)
        job.until_steps(max(line.value for line in job.events(job.epoch) if line.what == "step") + 5)
        assert (job.driver.status()["epoch"], job.driver.incidents(), job.removed_pods()) == (job.epoch, [], [])


def blocked_ports(bed: Testbed, _: Path) -> Iterator[None]:
    """The agents lose only each other. The programs need no ranks, so they start again without the group."""
    with bed.job("blocked-ports") as driver:
        workload = Workload("JobSet", SOUND)
        objects = workload.objects(driver.folder)
        for template in pod_templates(objects):
            template["metadata"]["labels"][RUN] = "plain"
            program = "import time; print('the program begins', flush=True); time.sleep(3600)"
            template["spec"]["containers"][0]["command"] = ["python3", "-c", program]
        job = UnattendedJob(driver, workload, objects)

        def starts() -> list[int]:
            pods = driver.nodes()
            return [sum(line.text == "the program begins" for line in driver.logs.lines(pod=pod)) for pod in pods]

        driver.until("all programs to begin", lambda: starts() == [1, 1, 1])
        yield
        targets = [f"pod/{driver.namespace}/{pod}" for pod in driver.nodes()]
        with faults.injected(bed, "cut", targets, f"--tcp-port={_AGENT_PORT}"):
            driver.until("all programs to begin again", lambda: starts() == [2, 2, 2])
            assert (job.removed_pods(), "fence" in driver.status()) == ([], False)


def _assert_told_and_recovered(bed: Testbed, job: UnattendedJob, failed: str, fault: str, began: float) -> None:
    epoch, survivors = job.epoch, [pod for pod in job.pods if pod != failed]
    bed.report(fault, job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
    assert_told(job.driver, epoch, survivors, failed)
