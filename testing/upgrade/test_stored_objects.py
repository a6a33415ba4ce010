"""What the last release has stored for unattended jobs goes through an upgrade and a rollback."""

import json

import pytest
from driver import node_marks
from driver.cluster import ONE_OPERATOR, OPERATOR_NODE, SYSTEM
from driver.manifests import FUSEBOX_API
from last_release import PROGRAMS, RELEASE
from release_changes import QUIET_SECONDS, change_release, roll_back
from released_workloads import TrainingJob

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("injection"), pytest.mark.timeout(3600)]


def attempts_of(train):
    """Waits until the status has the step that followed the last epoch."""

    def complete():
        stored = train.status().get("recovery", {}).get("attempts", [])
        return any(each["epoch"] == train.epoch - 1 and "next" in each for each in stored) and stored

    return train.job.until("the history of attempts", complete)


def fence_of(train):
    """Waits until the status has the fence of this epoch."""

    def current():
        stored = train.status().get("fence", {})
        return stored.get("epoch") == train.epoch and stored

    return train.job.until("the fence", current)


def until_recorded(train, rank):
    """The operator may write a crash into the node's record after the job runs again."""
    train.job.until("the record of the crash", lambda: node_marks.record(node_marks.read(train.ranks[rank].node)))


class Stored:
    """Groups, profiles, a kept group's incidents, a bad node's marks and the job's repairs, as they are now."""

    def __init__(self, ended, train, bad_node):
        self.job, self.ended, self.train, self.bad_node = train.job, ended, train, bad_node
        assert self.marks()[1] == ["fusebox.dev/unreachable"]
        self.before, self.repairs = self.read(), train.status()["repairs"]["actions"]

    def marks(self):
        node = self.job.cluster.get("node", self.bad_node)
        annotations = node["metadata"]["annotations"].items()
        own = {key: text for key, text in annotations if key.startswith("fusebox.dev/")}
        return own, [taint["key"] for taint in node["spec"].get("taints", [])]

    def read(self):
        objects = [*self.job.groups(), *self.job.items(FUSEBOX_API, "failuregroupprofiles")]
        why = json.loads(self.job.plugin("why", self.ended.name, "-o", "json"))
        return {each["metadata"]["uid"]: each["spec"] for each in objects}, why["status"]["incidents"], self.marks()

    def assert_is_kept(self):
        assert self.read() == self.before
        assert self.train.status()["repairs"]["actions"][-len(self.repairs) :] == self.repairs
        series = "fusebox_bad_node{", f'node="{self.bad_node}"', 'evidence="RepeatedFailure"'
        metrics = self.job.cluster.operator_metrics
        self.job.until("the bad node", lambda: any(all(map(each.count, series)) for each in metrics()))


def start_jobs(job):
    """Returns a deleted job whose group is kept, and a running one whose profile extends another."""
    ended = TrainingJob(job, "ended", "unattended")
    ended.until_next_epoch()
    ended.crash(1)
    job.until("the first error", lambda: "a bad batch" in job.plugin("why", "ended"))
    job.kubectl("delete", "job", "ended")
    job.until("the group to end", lambda: "fusebox.dev/ended" in ended.group()["metadata"]["labels"])

    job.apply(job.cluster.read(PROGRAMS / "profile.yaml"))
    train = TrainingJob(job, "train", "slow-saves")
    train.until_next_epoch()
    spec = train.group()["spec"]
    assert (spec["remediation"]["replace"], spec["detection"]["hang"]["burnWhenLifelessAfterSeconds"]) == (True, 900)
    job.cluster.until_warm()
    # The first job's crash must not count against a node of the second.
    node_marks.clear_all()
    return ended, train


def test_fence_and_attempts_stay_stored_while_an_upgrade_waits_for_its_image(empty_cluster, cluster, job):
    def loses_a_field():
        return job.wait(lambda: not {"fence", "recovery"} <= train.status().keys(), QUIET_SECONDS)

    cluster.install(ONE_OPERATOR, release=RELEASE)
    train = TrainingJob(job, "train", "training")
    train.until_next_epoch()
    train.crash(0)
    assert len(attempts_of(train)) == 1

    cluster.output("helm", "upgrade", "fusebox", "helm/fusebox", SYSTEM, ONE_OPERATOR, "--set=image.tag=missing")
    assert not loses_a_field()
    train.crash(1)
    assert not loses_a_field()
    assert len(attempts_of(train)) == 2


def test_fence_attempts_bad_node_and_kept_group_outlast_an_upgrade_and_a_rollback(empty_cluster, cluster, job):
    options = ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}"
    cluster.install(*options, release=RELEASE)
    ended, train = start_jobs(job)
    moved, other = (0, 1) if train.ranks[1].node == OPERATOR_NODE else (1, 0)
    bad = train.ranks[moved].node
    train.crash(moved)
    until_recorded(train, moved)
    train.crash(moved)
    assert train.ranks[moved].node != bad
    attempts, fence = attempts_of(train), fence_of(train)
    assert [each["next"] for each in attempts] == ["Restart", "AnotherNode"]
    stored, forecast = Stored(ended, train, bad), train.forecast()

    change_release(lambda: cluster.install(*options), train)
    # A restart in the same pods makes the new leader write a fence of its own.
    train.crash(other, exit_code=4)
    assert fence_of(train) == fence | {"epoch": train.epoch}
    # A second failure on a node would close it. The job would then find no room, and reopen the bad node too.
    cluster.until_warm()
    until_recorded(train, other)
    node_marks.clear(train.ranks[other].node)
    # The new leader replaces a pod of the release, after the first minute in which it would release no node either.
    train.freeze_until_replaced(other)
    node_marks.clear(train.ranks[other].node)
    assert attempts_of(train)[: len(attempts)] == attempts
    stored.assert_is_kept()
    job.until("the same forecast", lambda: train.forecast() == forecast)

    attempts = attempts_of(train)
    change_release(lambda: roll_back(cluster), train)
    train.crash(moved, exit_code=5)
    assert attempts_of(train)[: len(attempts)] == attempts
    stored.assert_is_kept()
    assert [each["how"] for each in train.status()["incidents"]] == ["Crashed", "Frozen"] + ["Crashed"] * 3
