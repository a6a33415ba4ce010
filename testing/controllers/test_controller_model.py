"""The real Job and JobSet controllers do what lab/world's model of them does in ControllerModelTest."""

import csv
from concurrent.futures import ThreadPoolExecutor

import pytest
from driver import ROOT, Job
from driver.manifests import true_condition
from shape_manifests import CONTROLLER_VERSIONS, IGNORES_DISRUPTIONS, job, pod, roles

TABLE = ROOT / "lab/world/src/test/resources/controller-cases.csv"
CASES = {row["name"]: row for row in csv.DictReader(TABLE.read_text(encoding="utf-8").splitlines())}
PROGRAM = "trap 'exit 143' TERM; until [ -e /crash ]; do sleep 1; done; sleep 2; exit 1"
INDEX = "batch.kubernetes.io/job-completion-index"


def workload(case):
    limit = int(case["backoffLimit"])
    spec = (
        {"backoffLimitPerIndex": limit, "maxFailedIndexes": 0}
        if case["perIndex"] == "true"
        else {"backoffLimit": limit}
    )
    if case["ignoresDisruptions"] == "true":
        spec["podFailurePolicy"] = IGNORES_DISRUPTIONS
    made = job(pod(PROGRAM, restartPolicy=case["restartPolicy"]), **spec)
    return made if case["kind"] == "Job" else roles(made, failurePolicy={"maxRestarts": int(case["maxRestarts"])})


def containers(driver):
    """The pod's name and the container's id, for each index whose program runs."""
    return {
        each["metadata"]["labels"][INDEX]: (each["metadata"]["name"], status["containerID"])
        for each in driver.pods()
        for status in each["status"].get("containerStatuses", [])
        if "running" in status["state"] and "deletionTimestamp" not in each["metadata"]
    }


def play(cluster, case):
    manifest, hit = workload(case), set()

    def owner():
        return driver.items(manifest["apiVersion"], manifest["kind"].lower() + "s")[0]

    def runs_again():
        found = containers(driver)
        return len(found) == 2 and hit.isdisjoint(found.values()) and found

    with Job(cluster, case["name"].replace(" ", "-"), fusebox=False) as driver:
        changes = driver.watch("v1", "pods")
        driver.apply([manifest])
        for fault in case["faults"].split():
            target = driver.until("both programs", runs_again)[fault[-1]]
            hit.add(target)
            if fault.startswith("crash"):
                driver.shell(target[0], ": >/crash")
            else:
                driver.evict(target[0])
        driver.until(
            "the end", lambda: true_condition(owner(), "Failed") or (case["failed"] == "false" and runs_again())
        )
        created = len({change.object["metadata"]["uid"] for change in changes})
        return created, owner()["status"].get("restarts", 0), bool(true_condition(owner(), "Failed"))


@pytest.fixture(scope="class")
def outcomes(installed):
    installed.add_controllers("jobset")
    with ThreadPoolExecutor(len(CASES)) as pool:
        yield {name: pool.submit(play, installed, case) for name, case in CASES.items()}


@pytest.mark.long
@pytest.mark.when_changed(str(TABLE.relative_to(ROOT)), *CONTROLLER_VERSIONS)
class TestControllerModel:
    @pytest.mark.parametrize("name", CASES)
    def test_real_controller_counts_pods_and_restarts_as_the_model_does(self, outcomes, name):
        case = CASES[name]
        assert outcomes[name].result() == (int(case["createdPods"]), int(case["restarts"]), case["failed"] == "true")
