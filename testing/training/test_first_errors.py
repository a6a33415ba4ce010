"""An incident names a rank's own error."""

import re
import signal

import pytest
from driver.host_pods import host_spec
from driver.manifests import TRAINING, batch_job
from running_job import SOURCES


@pytest.mark.long
@pytest.mark.rotating("first errors")
def test_script_that_loses_the_exit_code_restarts_with_the_ranks_own_error(job, injection, torch_environment):
    script = "torchrun --nproc-per-node=$RANKS $PROGRAM; echo finished"
    workload = batch_job("train", 2, "", TRAINING, backoffLimit=1)
    template = workload["spec"]["template"]
    template["metadata"]["annotations"] = {"fusebox.dev/run-options": "--fail-with-rank"}
    variables = {"RANKS": 2, "PROGRAM": "/job/blocking_ranks.py"}
    template["spec"] |= host_spec(["sh", "-c", script], {"/job": SOURCES}, torch_environment, variables)
    template["spec"]["terminationGracePeriodSeconds"] = 3
    job.apply([workload])
    for epoch, (number, error) in enumerate([(signal.SIGKILL, "was killed by"), (signal.SIGUSR1, "ValueError at")], 1):
        job.until("all ranks", lambda epoch=epoch: len(job.logs.lines("trains as")) == 4 * epoch)
        rank = job.logs.lines("rank 3 trains")[-1]
        job.shell(rank.pod, f"kill -{number} {rank.text.split()[-1]}")
        job.until("the next epoch", lambda epoch=epoch: job.status()["epoch"] > epoch)
        first = job.incidents()[0]["firstError"]
        assert first["pod"] == rank.pod
        assert error in str(first)
    assert "ValueError: a bad batch" in job.plugin("why", "train")


def test_incident_names_the_memory_limit_whether_a_process_or_the_container_is_killed(job, injection):
    grow = "exec busybox dd if=/dev/zero of=/dev/null bs=200M count=1"
    script = f"until rm /grow 2>/dev/null; do sleep 1; done; {grow}"
    watched = {"fusebox.dev/group": "training"}
    workloads = [
        batch_job("process", 2, script, TRAINING, backoffLimit=1),
        batch_job("container", 2, script, watched, backoffLimit=1),
    ]
    for each in workloads:
        each["spec"]["template"]["spec"]["containers"][0]["resources"] = {"limits": {"memory": "64Mi"}}
    job.apply(workloads)

    def statuses():
        return [group.get("status", {}) for group in job.groups()]

    job.until("two groups", lambda: [status.get("fuse") for status in statuses()] == ["Intact"] * 2)
    job.until("running pods", lambda: all(pod["status"]["phase"] == "Running" for pod in job.pods()))
    for pod in (name for name in job.nodes() if "-1-" in name):
        job.shell(pod, ": >/grow")
    job.until(
        "both incidents",
        lambda: all(re.search("OOMKilled.*memory limit.*64Mi", str(each.get("incidents"))) for each in statuses()),
    )
