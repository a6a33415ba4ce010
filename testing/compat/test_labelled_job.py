"""A labelled job, its profile and a reader of the plugin's JSON, all written for 0.3.0."""

import sys

import pytest
from driver.cluster import SYSTEM, TIMEOUT
from driver.manifests import FUSEBOX_API
from released_clients import PROGRAMS

pytestmark = pytest.mark.usefixtures("injection", "built_plugin")
# The profile evicts pods.
RIGHTS = "--set=podActions.enabled=true"


def roll_back(cluster):
    cluster.output("helm", "rollback", "fusebox", SYSTEM, "--wait", TIMEOUT)


def change_release(job, change):
    """The job's processes stay the same."""

    def processes():
        return {pod: job.pids(pod, "fusebox-run") for pod in job.nodes()}, len(job.logs.lines("starts in epoch"))

    cluster, before = job.cluster, processes()
    old = cluster.operators().keys()
    change()
    job.until("another release to lead", lambda: old.isdisjoint(cluster.operators()) and cluster.leader())
    # The status stays Ready through a change of leader, but a first error needs an attached agent.
    job.until("the agents to attach to it", lambda: cluster.operator_metrics().get("fusebox_agents_attached") == 2)
    assert processes() == before


def until_running(job, epoch):
    job.until(f"both ranks in epoch {epoch}", lambda: len(job.logs.lines(f"of 2 starts in epoch {epoch}")) == 2)


def assert_survives_a_failure(job, epoch):
    """The report also shows the failures of all earlier epochs."""

    def is_counted():
        lost = job.status().get("timeLost", {})
        return job.group_is("Ready", 2) and lost.get("interruptions") == epoch and job.incidents()[0].get("firstError")

    until_running(job, epoch)
    job.shell(sorted(job.nodes())[epoch % 2], ": >/dev/shm/fail")
    until_running(job, epoch + 1)
    job.until("the status to count the failure", is_counted)
    assert job.cluster.output(sys.executable, PROGRAMS / "0.3.0/morning_report.py", job.namespace).splitlines() == [
        f"Intact in epoch {epoch + 1}, 2 of 2 healthy, Enforce, problems: []",
        f"{epoch} interruptions",
        *(f"epoch {ended}: Crashed with exit code 3" for ended in range(epoch, 0, -1)),
        "2 agents answer",
    ]


def test_job_restarts_under_its_profile_and_the_report_reads_the_plugins_json(job):
    job.apply(job.cluster.read(PROGRAMS / "0.3.0/job.yaml"))
    assert_survives_a_failure(job, 1)


@pytest.mark.long
@pytest.mark.timeout(3600)
def test_job_keeps_its_profile_group_and_timelines_through_an_upgrade_and_a_rollback(empty_cluster, cluster, job):
    def stored():
        objects = [job.group(), *job.items(FUSEBOX_API, "failuregroupprofiles")]
        return [(each["metadata"]["uid"], each["spec"]) for each in objects], job.incidents()[-1]["timeline"]

    cluster.install(RIGHTS, release="0.3.0")
    job.apply(cluster.read(PROGRAMS / "0.3.0/job.yaml"))
    assert_survives_a_failure(job, 1)
    objects, timeline = stored()
    for epoch, change in enumerate([lambda: cluster.install(RIGHTS), lambda: roll_back(cluster)], 2):
        change_release(job, change)
        assert_survives_a_failure(job, epoch)
        assert stored()[0] == objects
        assert all(entry in stored()[1] for entry in timeline)


@pytest.mark.long
def test_job_that_this_release_has_admitted_restarts_after_a_rollback(empty_cluster, cluster, job):
    cluster.install(RIGHTS, release="0.3.0")
    cluster.install(RIGHTS)
    job.apply(cluster.read(PROGRAMS / "0.3.0/job.yaml"))
    assert_survives_a_failure(job, 1)
    change_release(job, lambda: roll_back(cluster))
    assert_survives_a_failure(job, 2)
