"""What 0.4.0 has stored for unattended jobs goes through an upgrade and a rollback."""

import json
import sys

import pytest
from driver.manifests import FUSEBOX_API, GROUP, true_condition
from release_changes import change_release, roll_back
from released_clients import PROGRAMS

RELEASE = "0.4.0"
FILES = PROGRAMS / RELEASE
# The first run on a machine builds the release.
pytestmark = [pytest.mark.usefixtures("injection", "built_plugin"), pytest.mark.timeout(3600)]


class Workload:
    """The release's Job, under this name and profile."""

    def __init__(self, job, name, profile):
        self.job, self.name, self.epoch = job, name, 0
        (manifest,) = job.cluster.read(FILES / "job.yaml")
        manifest["metadata"]["name"] = name
        manifest["spec"]["template"]["metadata"]["labels"][GROUP] = profile
        job.apply([manifest])
        self.until_next_epoch()

    def until_next_epoch(self):
        def starts():
            lines = self.job.logs.lines(f"of 2 starts in epoch {self.epoch}")
            return sorted((line for line in lines if line.pod.startswith(self.name)), key=lambda line: line.text)

        self.epoch += 1
        self.job.until(f"both ranks of {self.name} in epoch {self.epoch}", lambda: len(starts()) == 2)
        self.ranks = starts()
        self.job.until(f"{self.name} to be ready", lambda: true_condition(self.group(), "Ready"))

    def crash(self, rank):
        self.job.shell(self.ranks[rank].pod, ": >/dev/shm/fail")
        self.until_next_epoch()

    def group(self):
        (own,) = (each for each in self.job.groups() if each["metadata"]["labels"]["fusebox.dev/workload"] == self.name)
        return own

    def report(self):
        return self.job.cluster.output(sys.executable, FILES / "night_report.py", self.job.namespace, self.name)


def keep_a_group(job):
    ended = Workload(job, "ended", "unattended")
    ended.crash(1)
    job.until("the first error", lambda: "a bad batch" in job.plugin("why", "ended"))
    job.kubectl("delete", "job", "ended")
    job.until("the group to end", lambda: "fusebox.dev/ended" in ended.group()["metadata"]["labels"])
    return ended


def marks(cluster, name):
    node = cluster.get("node", name)
    annotations = {key: text for key, text in node["metadata"]["annotations"].items() if key.startswith("fusebox.dev/")}
    return annotations, [taint["key"] for taint in node["spec"].get("taints", [])]


# A release must pass this on the same code as its long tests.
@pytest.mark.parametrize("tier", ["rest", pytest.param("release", marks=pytest.mark.long)])
def test_job_bad_node_extending_profile_and_kept_group_outlast_an_upgrade_and_a_rollback(
    empty_cluster, cluster, job, tier
):
    def stored():
        objects = [*job.groups(), *job.items(FUSEBOX_API, "failuregroupprofiles")]
        why = json.loads(job.plugin("why", ended.name, "-o", "json"))
        return (
            {each["metadata"]["uid"]: each["spec"] for each in objects},
            why["status"]["incidents"],
            marks(cluster, bad),
        )

    def assert_all_is_kept():
        assert stored() == before
        assert train.group()["status"]["repairs"]["actions"][-len(repairs) :] == repairs
        series = "fusebox_bad_node{", f'node="{bad}"', 'evidence="RepeatedFailure"'
        job.until("the bad node", lambda: any(all(map(each.count, series)) for each in cluster.operator_metrics()))

    grant = f"--set=unattended.namespaces={{{job.namespace}}}"
    cluster.install(grant, release=RELEASE)
    ended = keep_a_group(job)
    job.apply(cluster.read(FILES / "profile.yaml"))
    train = Workload(job, "train", "slow-saves")
    spec = train.group()["spec"]
    assert (spec["remediation"]["replace"], spec["detection"]["hang"]["burnWhenLifelessAfterSeconds"]) == (True, 900)
    cluster.until_warm()
    bad = train.ranks[1].node
    job.cleanup.callback(cluster.kubectl, "patch", "node", bad, "--type=merge", '--patch={"spec":{"taints":null}}')
    train.crash(1)
    train.crash(1)
    assert train.ranks[1].node != bad
    assert marks(cluster, bad)[1] == ["fusebox.dev/unreachable"]
    before, report, repairs = stored(), train.report(), train.group()["status"]["repairs"]["actions"]

    change_release(job, lambda: cluster.install(grant))
    # The new leader replaces a pod of the release, after the first minute in which it would release no node either.
    frozen, survivor = train.ranks
    job.fault("freeze", frozen.pod)
    train.until_next_epoch()
    cluster.heal()
    assert [rank.uid in (frozen.uid, survivor.uid) for rank in train.ranks] == [False, True]
    assert_all_is_kept()
    # The release promised a restart after a hang, although this program has no rank that a probe could watch.
    assert train.report() == report.replace("Hang Restart", "Hang Unknown")

    change_release(job, lambda: roll_back(cluster))
    train.crash(0)
    assert_all_is_kept()
    assert [each["how"] for each in train.group()["status"]["incidents"]] == ["Crashed", "Frozen", "Crashed", "Crashed"]
