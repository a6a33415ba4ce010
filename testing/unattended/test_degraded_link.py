"""A job that a narrow link slows down leaves that node. The operator's five minutes are compressed to ten seconds."""

import statistics
from itertools import pairwise

import pytest
import sysfs
from cluster_job import MOUNTED_SOURCES
from driver.manifests import pod_templates, true_condition
from driver.node_marks import AVOIDED
from testbed import nodes
from unattended_job import UnattendedJob
from workloads import Workload

# An agent reports every 10 s, so each report completes a block.
BLOCK_SECONDS = 8
NARROW, SPARE = "node3", "node1"
# The gradients then take longer than the computation.
NARROW_KILOBITS = 1000
VARIABLES = {"JOB_STEP_SECONDS": "0.5", "JOB_GRADIENT_BYTES": "65536"}


@pytest.fixture(scope="module")
def node_count(cluster):
    return max(4, cluster.node_count())


def start(driver, torch_environment):
    """A JobSet with one rank in each of three pods, which saves only on SIGTERM."""
    workload = Workload("JobSet", nodes(2, 3, 4), [SPARE], torch_environment)
    objects = workload.objects(driver.folder)
    (template,) = pod_templates(objects)
    template["metadata"]["annotations"] = {"fusebox.dev/run-options": "--save-within=60s"}
    (container,) = template["spec"]["containers"]
    container["command"] = ["python3", f"{MOUNTED_SOURCES}/drained_script.py"]
    container["env"] += [{"name": name, "value": value} for name, value in VARIABLES.items()]
    job = UnattendedJob(driver, workload, objects)
    job.ranks_per_pod = 1
    job.until_next_epoch()
    return job


def seconds_of_last_steps(job, epoch):
    times = [line.at for line in job.events(epoch) if (line.process, line.what) == ("rank 0", "step")]
    return statistics.median(later - earlier for earlier, later in pairwise(times[-20:]))


def until_seen(driver, pod, lanes):
    driver.until(f"{pod} to read {lanes} lanes", lambda: sysfs.lanes_seen(driver, pod) == [lanes], poll_seconds=1)


@pytest.mark.long
@pytest.mark.timeout(0)  # The first case builds the controllers, and each wait has its own deadline.
def test_job_that_a_narrow_link_slows_saves_moves_once_and_regains_its_pace(bed, torch_environment):
    with bed.cluster.pace_compressed(BLOCK_SECONDS), bed.job("narrow") as driver:
        job = start(driver, torch_environment)
        first_epoch, narrow_pod = job.epoch, job.pod_on(NARROW)
        for pod in job.pods:
            sysfs.show_gpu(driver, pod, lanes=16)
        for pod in job.pods:
            until_seen(driver, pod, lanes=16)

        # The agent's minute between two readings is not compressed, so the job becomes slower only at the next one.
        sysfs.show_gpu(driver, narrow_pod, lanes=4)
        until_seen(driver, narrow_pod, lanes=4)
        before = seconds_of_last_steps(job, first_epoch)
        bed.note(f"the link of {NARROW} narrows")
        driver.limit_rate(narrow_pod, NARROW_KILOBITS)

        job.until_next_epoch()
        sysfs.show_gpu(driver, job.pod_on(SPARE), lanes=16)
        job.until("the usual pace", lambda: "slowdown" not in driver.status()["pace"])
        job.until("twenty steps of each rank", lambda: sum(e.what == "step" for e in job.events(job.epoch)) >= 60)
        slow, after = (seconds_of_last_steps(job, epoch) for epoch in (first_epoch, job.epoch))
        bed.report("narrow link", f"steps of {before:.2f} s, {slow:.2f} s with it, and {after:.2f} s after the move")

        assert max(before, after) < slow / 1.5
        (loaded,) = {line.value for line in job.events(job.epoch) if line.what == "loaded"}
        assert loaded == max(line.value for line in job.events(first_epoch) if line.what == "step")
        assert (job.removed_pods(), job.evictions()) == ([narrow_pod], 1)
        assert {line.epoch for line in job.events() if line.what == "step"} == {first_epoch, job.epoch}
        assert bed.effects(NARROW) == [AVOIDED]
        assert "Slow" in bed.record(NARROW)
        assert bed.ever_tainted(job) == {NARROW}

        groups = [change.object for change in driver.history]
        conditions = filter(None, (true_condition(group, "ApplicationProgressing") for group in groups))
        assert "MemberStraggles" in {condition["reason"] for condition in conditions}
        suspects = [each for group in groups for each in group.get("status", {}).get("pace", {}).get("suspects", [])]
        assert {each["node"] for each in suspects if each["reason"] == "DegradedLink"} == {NARROW}
        job.assert_no_rank_ran_twice()
