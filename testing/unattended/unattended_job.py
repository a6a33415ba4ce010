"""An unattended job under its real controller, as its programs' log and its pods show it."""

from collections import Counter

import checker
from driver import Job, Json
from driver.manifests import true_condition
from running_job import RunningJob
from workloads import Workload

_OWNERS = {"Job": "batch/v1", "JobSet": "jobset.x-k8s.io/v1alpha2", "PyTorchJob": "kubeflow.org/v1"}


def jobset_restarts(driver: Job) -> int:
    (jobset,) = driver.items(_OWNERS["JobSet"], "jobsets")
    return int(jobset["status"].get("restarts", 0))


def assert_told(driver: Job, epoch: int, pods: list[str], failed: str) -> None:
    """The agent of each pod has logged one burn, and the incident names the pod that has failed."""
    assert {pod: len(driver.logs.lines(f"#{epoch} fuse burnt: ", pod)) for pod in pods} == dict.fromkeys(pods, 1)
    (incident,) = driver.until("the incident", lambda: [each for each in driver.incidents() if each["epoch"] == epoch])
    assert [member["name"] for member in incident.get("members", [])] == [failed], incident


class UnattendedJob(RunningJob):
    def __init__(self, driver: Job, workload: Workload, objects: list[Json] | None = None) -> None:
        """Applies the workload, or those objects in its place."""
        super().__init__(driver)
        self.workload, self.kind = workload, workload.kind
        self.ranks_per_pod = 2 if workload.torch else 1
        # The epoch in which the test last saw all ranks run.
        self.epoch = 0
        self._pod_changes = driver.watch("v1", "pods")
        driver.apply(objects or workload.objects(driver.folder))
        if self.kind == "Job":
            # It keeps each failed pod until there is a replacement, so its namespace would never end.
            driver.cleanup.callback(driver.kubectl, "delete", "jobs", "--all", "--wait=false")

    def training_epoch(self) -> int:
        """Takes the pods from the log, in the order of their ranks, and so needs no API server."""
        self.events()
        lines = self.events(max(self._by_epoch, default=0))
        ranks = sorted({(line.process, line.pod) for line in lines if line.what == "step"})
        if len(ranks) < len(self.workload.nodes) * self.ranks_per_pod:
            return 0
        self.pods = list(dict.fromkeys(pod for _, pod in ranks))
        return int(super().training_epoch())

    def until_next_epoch(self) -> float:
        """Returns when the last rank made its first step, on the monotonic clock."""
        self.epoch = self.until_training(after_epoch=self.epoch)
        first_steps = {line.process: line.at for line in reversed(self.events(self.epoch)) if line.what == "step"}
        return float(max(first_steps.values()))

    def recovery_seconds(self, fault_began: float) -> float:
        """Waits until all ranks run again."""
        seconds = self.until_next_epoch() - fault_began
        assert seconds > 0, f"the {self.kind} had restarted before the fault; see {self.folder}"
        return seconds

    def node_of(self, index: int) -> str:
        return str(self.driver.nodes()[self.pods[index]])

    def pod_on(self, node: str) -> str:
        (pod,) = (pod for pod, place in self.driver.nodes().items() if place == node)
        return str(pod)

    def crashes(self) -> Counter[str]:
        """For each node, the number of epochs in which a defect has struck there."""
        return Counter(node for node, _ in {(one.value, one.epoch) for one in self.events() if one.what == "crashed"})

    def removed_pods(self) -> list[str]:
        """A name is listed once for each pod that had it."""
        versions = [(change.type, change.object["metadata"]) for change in self._pod_changes]
        removed = [pod for change, pod in versions if change == "DELETED" or "deletionTimestamp" in pod]
        return list({pod["uid"]: pod["name"] for pod in removed}.values())

    def evictions(self) -> int:
        pods = (change.object for change in self._pod_changes)
        return len({pod["metadata"]["uid"] for pod in pods if true_condition(pod, "DisruptionTarget")})

    def seconds_to_new_pod(self, since: float) -> float:
        """From that time on the wall clock until the next pod was created. The machine's load hardly changes it."""
        return min(change.at for change in self._pod_changes if change.type == "ADDED" and change.at > since) - since

    def until_steps(self, count: int) -> None:
        """Returns when each rank has made that many steps in the epoch in which the test last saw all run."""

        def has_worked() -> bool:
            assert self.training_epoch() == self.epoch, f"the job was interrupted without a fault; see {self.folder}"
            return any(line.what == "step" and line.value > count for line in self.events(self.epoch))

        self.until(f"{count} steps", has_worked)

    def owner_is(self, condition: str) -> bool:
        (owner,) = self.driver.items(_OWNERS[self.kind], f"{self.kind.lower()}s")
        return bool(true_condition(owner, condition))

    def has_succeeded(self) -> bool:
        return self.owner_is("Completed" if self.kind == "JobSet" else "Succeeded")

    def assert_no_rank_ran_twice(self) -> None:
        self.assert_none(checker.violations(self.events()))
