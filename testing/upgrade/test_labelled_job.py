"""A labelled job, its profile and a reader of the plugin's JSON, all written for 0.3.0."""

import sys

import pytest
import yaml
from driver.manifests import FUSEBOX_API, GROUP, PATIENT, one
from release_changes import change_release, roll_back
from released_clients import PROGRAMS

pytestmark = pytest.mark.usefixtures("injection")
# The profile evicts pods.
RIGHTS = "--set=podActions.enabled=true"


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


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("prepared", [True, False], ids=["as-documented", "unprepared"])
def test_unattended_job_restarts_after_a_rollback_and_is_unattended_after_the_next_upgrade(
    empty_cluster, cluster, job, root, prepared
):
    def until_replace_is(value):
        job.until(f"replace to be {value}", lambda: job.group()["spec"]["remediation"].get("replace") is value)

    grant = f"--set=unattended.namespaces={{{job.namespace}}}"
    workload = one(cluster.read(PROGRAMS / "0.3.0/job.yaml"), "Job")
    workload["spec"]["template"]["metadata"]["labels"][GROUP] = "unattended"
    cluster.install(release="0.3.0")
    cluster.install(grant)
    job.apply([workload])
    until_replace_is(True)
    until_running(job, 1)

    if prepared:
        steps = (root / "docs/operate/upgrade.md").read_text(encoding="utf-8").partition("### Unattended jobs")[2]
        job.apply([yaml.safe_load(steps.partition("```yaml")[2].partition("```")[0])])
        until_replace_is(None)
    change_release(job, lambda: roll_back(cluster))
    job.shell(min(job.nodes()), ": >/dev/shm/fail")
    until_running(job, 2)
    if prepared:
        assert job.group()["spec"]["detection"].items() >= PATIENT.items()
        assert not job.group_is("Stalled")

    change_release(job, lambda: cluster.install(grant))
    job.kubectl("delete", "failuregroupprofiles", "--all")
    until_replace_is(True)
