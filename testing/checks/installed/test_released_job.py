"""A labelled job, its own profile and a reader of the plugin's JSON, which all follow the last release's manual."""

import sys

import pytest
from last_release import PROGRAMS

pytestmark = pytest.mark.usefixtures("injection")


def test_job_restarts_under_its_profile_and_the_report_reads_the_plugins_json(job):
    def until_running(epoch):
        job.until(f"both ranks in epoch {epoch}", lambda: len(job.logs.lines(f"of 2 starts in epoch {epoch}")) == 2)

    def is_counted():
        lost = job.status().get("timeLost", {})
        return job.group_is("Ready", 2) and lost.get("interruptions") == 1 and job.incidents()[0].get("firstError")

    job.apply(job.cluster.read(PROGRAMS / "job-with-own-profile.yaml"))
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
