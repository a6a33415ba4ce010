"""What 0.4.0 and 0.5.0 have stored for unattended jobs goes through an upgrade and a rollback."""

import json
import sys

import pytest
from driver import node_marks
from driver.cluster import ONE_OPERATOR, OPERATOR_NODE
from driver.manifests import FUSEBOX_API, GROUP, true_condition
from release_changes import change_release, roll_back
from released_clients import PROGRAMS

# The first run on a machine builds the release.
pytestmark = [pytest.mark.usefixtures("injection"), pytest.mark.timeout(3600)]


class Workload:
    """The release's Job, under this name and profile."""

    def __init__(self, job, release, name, profile):
        self.job, self.name, self.epoch = job, name, 0
        (manifest,) = job.cluster.read(PROGRAMS / release / "job.yaml")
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

    def crash(self, rank, exit_code=3):
        self.job.shell(self.ranks[rank].pod, f"echo {exit_code} >/dev/shm/fail")
        self.until_next_epoch()

    def freeze_until_replaced(self, rank):
        before = self.ranks
        self.job.fault("freeze", before[rank].pod)
        self.until_next_epoch()
        self.job.cluster.heal()
        assert [old for old, new in zip(before, self.ranks) if old.uid != new.uid] == [before[rank]]

    def group(self):
        (own,) = (each for each in self.job.groups() if each["metadata"]["labels"]["fusebox.dev/workload"] == self.name)
        return own

    def status(self):
        return self.group()["status"]

    def attempts(self):
        """Waits until the status has the step that followed the last epoch."""

        def complete():
            stored = self.status().get("recovery", {}).get("attempts", [])
            return any(each["epoch"] == self.epoch - 1 and "next" in each for each in stored) and stored

        return self.job.until("the history of attempts", complete)

    def fence(self):
        """Waits until the status has the fence of this epoch."""

        def current():
            stored = self.status().get("fence", {})
            return stored.get("epoch") == self.epoch and stored

        return self.job.until("the fence", current)

    def report(self):
        program = PROGRAMS / "0.4.0/night_report.py"
        return self.job.cluster.output(sys.executable, program, self.job.namespace, self.name)


class Stored:
    """Groups, profiles, a kept group's incidents, a bad node's marks and the job's repairs, as they are now."""

    def __init__(self, ended, train, bad_node):
        self.job, self.ended, self.train, self.bad_node = train.job, ended, train, bad_node
        assert self.marks()[1] == ["fusebox.dev/unreachable"]
        self.before, self.repairs = self.read(), train.status()["repairs"]["actions"]

    def marks(self):
        node = self.job.cluster.get("node", self.bad_node)
        annotations = node["metadata"]["annotations"].items()
        # The new leader may add a record, which no release reads.
        own = {key: text for key, text in annotations if key.startswith("fusebox.dev/") and key != node_marks.RECORD}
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


def start_jobs(job, release):
    """Returns a deleted job whose group is kept, and a running one whose profile extends another."""
    ended = Workload(job, release, "ended", "unattended")
    ended.crash(1)
    job.until("the first error", lambda: "a bad batch" in job.plugin("why", "ended"))
    job.kubectl("delete", "job", "ended")
    job.until("the group to end", lambda: "fusebox.dev/ended" in ended.group()["metadata"]["labels"])

    job.apply(job.cluster.read(PROGRAMS / "0.4.0/profile.yaml"))
    train = Workload(job, release, "train", "slow-saves")
    spec = train.group()["spec"]
    assert (spec["remediation"]["replace"], spec["detection"]["hang"]["burnWhenLifelessAfterSeconds"]) == (True, 900)
    job.cluster.until_warm()
    return ended, train


def node_to_break(train, rank):
    node = train.ranks[rank].node
    train.job.cleanup.callback(train.job.patch, f"node/{node}", spec={"taints": None})
    return node


# A release must pass this on the same code as its long tests.
@pytest.mark.parametrize("tier", ["rest", pytest.param("release", marks=pytest.mark.long)])
def test_fence_attempts_bad_node_and_kept_group_of_0_5_0_outlast_an_upgrade_and_a_rollback(
    empty_cluster, cluster, job, tier
):
    # A second replica of 0.5.0 could lead during the rollout, and would then remove the fence and the attempts.
    options = ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}"
    cluster.install(*options, release="0.5.0")
    ended, train = start_jobs(job, "0.5.0")
    moved, other = (0, 1) if train.ranks[1].node == OPERATOR_NODE else (1, 0)
    bad = node_to_break(train, moved)
    # A node is bad only after a second pod has failed there.
    job.kubectl("cordon", f"--selector=kubernetes.io/hostname notin ({','.join(job.nodes().values())})")
    train.crash(moved)
    train.crash(moved)
    cluster.restore_nodes()
    train.crash(moved)
    assert train.ranks[moved].node != bad
    train.crash(other, exit_code=4)
    attempts, fence = train.attempts(), train.fence()
    assert [each["next"] for each in attempts] == ["Restart", "NewPod", "AnotherNode", "Restart"]
    stored, report = Stored(ended, train, bad), train.report()

    change_release(job, lambda: cluster.install(*options))
    # A restart in the same pods makes the new leader write a fence of its own.
    train.crash(other, exit_code=5)
    assert train.fence() == fence | {"epoch": train.epoch}
    # The new leader replaces a pod of the release, after the first minute in which it would release no node either.
    # A second failure on a node would close it, and so would a frozen pod that outlasts the Job's grown back-off. The
    # job would then find no room, and reopen the bad node too.
    # The operator may write the crash into the node's record after the job runs again.
    job.until("the record of the crash", lambda: node_marks.record(node_marks.read(train.ranks[other].node)))
    node_marks.clear(train.ranks[other].node)
    train.freeze_until_replaced(other)
    node_marks.clear(train.ranks[other].node)
    train.crash(other, exit_code=7)
    assert train.attempts()[: len(attempts)] == attempts
    stored.assert_is_kept()
    job.until("the same forecast", lambda: train.report() == report)

    attempts, avoided = train.attempts(), train.ranks[other].node
    cluster.avoid(avoided, f"{job.namespace}/{train.group()['metadata']['name']}")
    change_release(job, lambda: roll_back(cluster))
    job.until("the release to remove the soft taint", lambda: cluster.node_marks(avoided) == {node_marks.RECORD})
    train.crash(moved, exit_code=6)
    assert train.attempts()[: len(attempts)] == attempts
    stored.assert_is_kept()
    assert [each["how"] for each in train.status()["incidents"]] == ["Crashed"] * 2 + ["Frozen"] + ["Crashed"] * 2


@pytest.mark.long
def test_bad_node_extending_profile_and_kept_group_of_0_4_0_outlast_an_upgrade_and_a_rollback(
    empty_cluster, cluster, job
):
    grant = f"--set=unattended.namespaces={{{job.namespace}}}"
    cluster.install(grant, release="0.4.0")
    ended, train = start_jobs(job, "0.4.0")
    bad = node_to_break(train, 1)
    train.crash(1)
    train.crash(1)
    assert train.ranks[1].node != bad
    stored, report = Stored(ended, train, bad), train.report()

    change_release(job, lambda: cluster.install(grant))
    train.freeze_until_replaced(0)
    stored.assert_is_kept()
    # The release promised a restart after a hang, although this program has no rank that a probe could watch.
    assert train.report() == report.replace("Hang Restart", "Hang Unknown")

    change_release(job, lambda: roll_back(cluster))
    train.crash(0)
    stored.assert_is_kept()
    assert [each["how"] for each in train.status()["incidents"]] == ["Crashed", "Frozen", "Crashed", "Crashed"]
