"""What remains of an unattended Job that Kubernetes deletes the moment that it fails.

Its logs go with it, so the Job takes the changelog's step that copies its error lines into the status.
"""

from pathlib import Path

import pytest
from driver import Cluster, Job, Json
from driver.manifests import GROUP, RUN, STAY, batch_job, true_condition

ERROR = "RuntimeError: the only error of the night"
# Rank 1 fails when the test creates the file, so both ranks have started by then.
FAILING = f"""echo working; [ $RANK = 1 ] || {{ {STAY}; }}
until [ -e /dev/shm/fail ]; do sleep 1; done; echo "{ERROR}" >&2; exit 3"""


def night(script: str) -> Json:
    workload = batch_job("night", 2, script, {GROUP: "unattended", RUN: "torchrun"}, ttlSecondsAfterFinished=0)
    workload["spec"]["template"]["metadata"]["annotations"] = {
        "fusebox.dev/run-options": "--restarts=0 --error-lines=10"
    }
    return workload


def reasons(group: Json) -> list[str]:
    return [condition["reason"] for condition in group.get("status", {}).get("conditions", [])]


@pytest.mark.usefixtures("injection")
def test_failed_job_that_was_deleted_at_once_still_gives_its_first_error(installed: Cluster, job_folder: Path) -> None:
    with Job(installed, "night", job_folder, unattended=True) as job:
        job.apply([night(FAILING)])
        job.until("both programs", lambda: len(job.logs.lines("working")) == 2)
        (failing,) = (pod for pod in job.nodes() if pod.startswith("night-1-"))
        job.shell(failing, "touch /dev/shm/fail")
        job.until("the Job and its pods to go", lambda: not job.items("batch/v1", "jobs") and not job.pods())
        job.until("the group to end", lambda: any(reasons(group) == ["Ended"] for group in job.groups()))

        kept = job.group()
        name = kept["metadata"]["name"]
        assert not kept["metadata"].keys() & {"ownerReferences", "finalizers"}
        assert "problems" not in kept["status"]
        assert ERROR in job.plugin("why", "night")
        assert ERROR in job.plugin("why", failing)
        assert ERROR in job.plugin("report", "job/night", "--file", "-")
        assert not any(f'group="{name}"' in series for series in installed.operator_metrics())

        job.apply([night(f"echo second-run; {STAY}")])
        job.until("both programs of the new Job", lambda: len(job.logs.lines("second-run")) == 2)
        job.until("its own group", lambda: any(true_condition(group, "Ready") for group in job.groups()))
        why = job.plugin("why", "night")
        assert ERROR not in why
        assert f"kubectl fusebox why {job.namespace}/{name}" in why
        assert ERROR in job.plugin("why", name)
