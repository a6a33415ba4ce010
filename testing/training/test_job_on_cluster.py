"""The demanding job goes through faults on the embedded cluster, and ends with the weights of an undisturbed run.

The incident of each fault names the pod that was hit.
"""

import blame
import pytest
from cluster_job import MOUNTED_SOURCES
from driver.manifests import PATIENT
from fault_injection import run_faults
from fault_plan import Fault, draw
from hiccups import Hiccups
from running_job import under_torchrun


def start_job(job, warm, detection=None):
    job.start(under_torchrun(MOUNTED_SOURCES), 2, ["--warm"] if warm else [], detection)


def run(job, faults, warm, report):
    blames = run_faults(job, faults, warm, report)
    report(blame.table(blames))
    report(f"finished after {job.finish()} steps with the weights of an undisturbed run")
    job.assert_none([f"{one.title}: {mistake}" for one in blames for mistake in one.mistakes()])


# The first run on a machine installs PyTorch.
@pytest.mark.timeout(3600)
def test_job_keeps_its_weights_after_hiccups_a_killed_rank_and_a_deleted_pod_that_saves(cluster_job, report):
    start_job(cluster_job, False, PATIENT)
    Hiccups(cluster_job, report).run(["no network for 3 s", "agent killed"], rounds=1)
    run(cluster_job, [Fault("kill process", pod=1), Fault("delete pod", pod=0)], False, report)


@pytest.mark.long
@pytest.mark.timeout(0)  # The number of faults is an option, and each wait has its own deadline.
@pytest.mark.parametrize("start", ["cold", "warm"])
@pytest.mark.rotating
def test_job_keeps_its_weights_through_random_faults(start, cluster_job, report, pytestconfig):
    seed, count, warm = pytestconfig.getoption("seed"), pytestconfig.getoption("faults"), start == "warm"
    report(f"--seed {seed} --faults {count}; the logs are in {cluster_job.folder}")
    start_job(cluster_job, warm)
    run(cluster_job, draw(f"{seed} {start}", (count + warm) // 2), warm, report)
