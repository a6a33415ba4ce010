"""The job and the service that follow the last release's manual, and their faults."""

import sys

from driver import Job, Json
from driver.logs import Line
from driver.manifests import GROUP, true_condition
from last_release import PROGRAMS


def agent_version(job: Job, pod: str) -> str:
    return str(job.pod(pod)["spec"]["initContainers"][0]["image"].rpartition(":")[2])


class TrainingJob:
    """A Job of two ranks, under this name and profile."""

    size = 2

    def __init__(self, job: Job, name: str, profile: str) -> None:
        self.job, self.name, self.epoch = job, name, 0
        self.ranks: list[Line] = []
        (manifest,) = job.cluster.read(PROGRAMS / "job.yaml")
        manifest["metadata"]["name"] = name
        manifest["spec"]["template"]["metadata"]["labels"][GROUP] = profile
        job.apply([manifest])

    def starts(self, epoch: object = "") -> list[Line]:
        lines = self.job.logs.lines(f"of 2 starts in epoch {epoch}")
        return sorted((line for line in lines if line.pod.startswith(self.name)), key=lambda line: line.text)

    def programs(self) -> object:
        return self.starts(), [self.job.pids(rank.pod, "fusebox-run") for rank in self.ranks]

    def agent_versions(self) -> list[str]:
        return [agent_version(self.job, rank.pod) for rank in self.ranks]

    def until_next_epoch(self) -> None:
        self.epoch += 1
        self.job.until(f"both ranks of {self.name} in epoch {self.epoch}", lambda: len(self.starts(self.epoch)) == 2)
        self.ranks = self.starts(self.epoch)

        def is_ready() -> object:
            group = self.group()
            return true_condition(group, "Ready") and group["status"]["epoch"] == self.epoch

        self.job.until(f"{self.name} to be ready", is_ready)

    def crash(self, rank: int, exit_code: int = 3) -> None:
        self.job.shell(self.ranks[rank].pod, f"echo {exit_code} >/dev/shm/fail")
        self.until_next_epoch()

    def freeze_until_replaced(self, rank: int) -> None:
        before = self.ranks
        fault = self.job.fault("freeze", before[rank].pod)
        self.until_next_epoch()
        self.job.cluster.heal(fault)
        assert [old for old, new in zip(before, self.ranks) if old.uid != new.uid] == [before[rank]]
        self.job.until("the status to record the repair", lambda: before[rank].uid in self._repaired())

    def _repaired(self) -> list[str]:
        return [each.get("uid") for each in self.status().get("repairs", {}).get("actions", [])]

    def group(self) -> Json:
        (own,) = (each for each in self.job.groups() if each["metadata"]["labels"]["fusebox.dev/workload"] == self.name)
        return own

    def status(self) -> Json:
        return dict(self.group()["status"])

    def forecast(self) -> str:
        return self.job.cluster.output(sys.executable, PROGRAMS / "night_report.py", self.job.namespace, self.name)


class HandWrittenJob:
    """Three ranks in a group that has only the release's stored defaults."""

    size = 3

    def __init__(self, job: Job) -> None:
        self.job = job
        job.apply(job.cluster.read(PROGRAMS / "elastic-job.yaml"))

    def programs(self) -> object:
        return self.job.logs.lines("starts in epoch")

    def until_running(self) -> None:
        def all_run() -> bool:
            started = self.job.logs.lines(f"of 3 starts in epoch {self.job.status().get('epoch')}")
            return len(started) == self.size and bool(self.job.group_is("Ready", self.size))

        self.job.until("three ranks in one epoch", all_run)

    def frozen_pod_is_noticed(self) -> str:
        forecasts = self.job.status()["protection"]["faults"]
        return str(next(each["noticed"] for each in forecasts if each["fault"] == "FrozenPod"))

    def group(self) -> Json:
        return self.job.group()


class Service:
    """A StatefulSet of three members with an application check."""

    size = 3

    def __init__(self, job: Job) -> None:
        self.job = job
        job.apply(job.cluster.read(PROGRAMS / "service.yaml"))

    def starts(self, member: int) -> list[Line]:
        return self.job.logs.lines("serves", pod=f"store-{member}", container="store")

    def programs(self) -> object:
        return [self.starts(member) for member in range(self.size)]

    def agent_versions(self) -> list[str]:
        return [agent_version(self.job, f"store-{member}") for member in range(self.size)]

    def until_whole_after_starts(self, *counts: int) -> None:
        """Waits until each member has started that often, and all are healthy."""

        def is_whole() -> object:
            started = tuple(len(self.starts(member)) for member in range(self.size))
            ready = all(true_condition(pod, "Ready") for pod in self.job.pods())
            return started == counts and ready and self.job.group_is("Ready", self.size)

        self.job.until(f"three healthy members that have started {counts} times", is_whole)

    def hang(self, member: int) -> None:
        self.job.shell(f"store-{member}", "rm /dev/shm/healthz")

    def repairs(self) -> list[tuple[str, str]]:
        """The action and the pod's UID, newest first."""
        return [(each["action"], each["uid"]) for each in self.job.status().get("repairs", {}).get("actions", [])]

    def group(self) -> Json:
        return self.job.group()
