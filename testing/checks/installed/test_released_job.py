"""Jobs, a profile and a reader of the plugin's JSON, which all follow the last release's manual."""

import sys

import pytest
from driver.manifests import one, true_condition
from last_release import PROGRAMS

pytestmark = pytest.mark.usefixtures("injection")


def test_job_restarts_under_its_profile_and_the_report_reads_the_plugins_json(job):
    def until_running(epoch):
        job.until(f"both ranks in epoch {epoch}", lambda: len(job.logs.lines(f"of 2 starts in epoch {epoch}")) == 2)

    def is_counted():
        lost = job.status().get("timeLost", {})
        return job.group_is("Ready", 2) and lost.get("interruptions") == 1 and job.incidents()[0].get("firstError")

    objects = job.cluster.read(PROGRAMS / "job-with-own-profile.yaml")
    # The changelog's step for a workload that allows no retry.
    one(objects, "Job")["spec"]["template"]["metadata"]["annotations"] = {"fusebox.dev/run-options": "--restarts=3"}
    job.apply(objects)
    until_running(1)
    job.shell(max(job.nodes()), ": >/dev/shm/fail")
    until_running(2)
    job.until("the status to count the failure", is_counted)
    assert job.cluster.output(sys.executable, PROGRAMS / "morning_report.py", job.namespace).splitlines() == [
        "Intact in epoch 2, 2 of 2 healthy, Enforce, problems: []",
        "1 interruptions",
        "epoch 1: Crashed with exit code 3",
        "2 agents answer",
    ]


def test_job_without_retries_gets_its_ranks_and_fails_at_its_first_error(job):
    job.apply(job.cluster.read(PROGRAMS / "job-with-own-profile.yaml"))
    job.until("both ranks", lambda: len(job.logs.lines("of 2 starts")) == 2 and job.group_is("Ready", 2))
    assert job.status()["protection"]["faults"][0]["outcome"] == "Notify"
    assert not job.status().get("problems")
    job.shell(max(job.nodes()), ": >/dev/shm/fail")
    job.until("the Job to fail", lambda: true_condition(job.items("batch/v1", "jobs")[0], "FailureTarget"))
    assert sorted(line.text for line in job.logs.lines("of 2 starts")) == [
        f"rank {rank} of 2 starts in epoch 1" for rank in range(2)
    ]


def test_job_of_three_waits_for_a_missing_pod_until_the_changelogs_step_makes_it_elastic(job):
    group, workload = job.cluster.read(PROGRAMS / "elastic-job.yaml")
    job.apply([group])
    job.kubectl("create", "quota", "two", "--hard=pods=2")
    job.apply([workload])
    job.until("the two pods to wait for the third", lambda: job.logs.lines("waiting for 1 of 3 members"))
    assert not job.logs.lines("starts in epoch")

    job.patch_group(elastic=True)

    job.until("two ranks", lambda: len(job.logs.lines("of 2 starts in epoch 1")) == 2)
