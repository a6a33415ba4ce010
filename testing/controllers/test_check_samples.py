"""kubectl fusebox check has no complaint about the samples while they run under their controllers."""

import contextlib
import json

import pytest
from bench import Bench
from driver.cluster import ONE_OPERATOR
from samples import SAMPLES


def until_forecast(job):
    """The operator forecasts only after it has read the disruption budgets, some seconds after the group's creation."""
    job.until("the forecast", lambda: "wrappedContainers" in job.groups()[0]["status"].get("protection", {}))


def assert_no_complaint(job, workload):
    result = json.loads(job.plugin("check", workload, "-ojson"))
    assert (result["problems"], result["unknown"]) == ([], []), workload
    (forecast,) = result["forecasts"]
    assert forecast["wrappedContainers"], workload


@pytest.mark.long
@pytest.mark.timeout(3600)  # The first run on a machine builds the controllers.
@pytest.mark.usefixtures("injection", "sample_images")
@pytest.mark.rotating("under controllers")
def test_check_finds_no_problem_in_a_running_sample_by_any_of_its_names(empty_cluster, cluster, job_folder, report):
    cluster.add_controllers(*SAMPLES)
    cluster.install(ONE_OPERATOR, cluster.reserve_unattended(jobs=len(SAMPLES)))
    with contextlib.closing(Bench(cluster, job_folder, report)) as bench:
        for controller in SAMPLES:
            job = bench.job(controller, unattended=True)
            bench.start([job])
            until_forecast(job)
            name = job.owner()["metadata"]["name"]
            report(job.cluster.run("kubectl", "fusebox", "check", f"{controller}/{name}", "-n", job.namespace).stdout)
            for workload in f"{controller}/{name}", name, min(job.nodes()), job.groups()[0]["metadata"]["name"]:
                assert_no_complaint(job, workload)
            bench.remove([job])
