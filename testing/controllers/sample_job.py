"""A shipped sample under its real controller."""

import signal
import time
from pathlib import Path

from driver import Cluster, Job, Json
from driver.host import processes_in, send
from driver.logs import Line
from driver.manifests import true_condition
from samples import PODS, Sample

# What image/sitecustomize.py makes of a signal.
FAIL, HURRY, FAIL_AT_THE_END = signal.SIGUSR1, signal.SIGUSR2, signal.SIGALRM


class SampleJob(Job):
    def __init__(self, cluster: Cluster, sample: Sample, folder: Path, fusebox: bool, unattended: bool) -> None:
        super().__init__(cluster, sample.controller, folder, fusebox, unattended)
        self.sample = sample
        # The line with which each rank has last said that it runs.
        self.ranks: dict[int, Line] = {}

    def owner(self) -> Json:
        return self.items(self.sample.api, f"{self.sample.kind.lower()}s")[0]

    def total(self, figure: str) -> float:
        """One of the operator's sums for this namespace."""
        return self.cluster.operator_metrics()[f'fusebox_namespace_{figure}_total{{namespace="{self.namespace}"}}']

    def delete_workloads(self, kinds: str = "") -> None:
        """Returns when their pods and groups have gone too."""
        self.kubectl("delete", kinds or self.sample.kind, "--all", "--wait=false")
        self.until("all pods and groups to go", lambda: not self.pods() and not self.groups())

    def owner_is(self, condition: str | None) -> Json | None:
        return true_condition(self.owner(), condition)

    def charged_restarts(self) -> int:
        """What counts against the owner's limit."""
        if self.sample.kind in ("JobSet", "TrainJob"):
            return int(self.items("jobset.x-k8s.io/v1alpha2", "jobsets")[0]["status"].get("restarts", 0))
        lists = ("initContainerStatuses", "containerStatuses")
        return sum(each["restartCount"] for pod in self.pods() for key in lists for each in pod["status"].get(key, []))

    def allow_repairs(self, force_delete: bool) -> None:
        """With podAction, which a job without remediation.replace may use."""
        remediation = {"mode": "Enforce", "podAction": "Evict", **({"forceDelete": True} if force_delete else {})}
        self.patch_group(remediation=remediation)

    def running_after(self, since: float) -> float | None:
        """The seconds after which all ranks had met again, if they have, and still run."""
        ranks = {int(line.text.split()[1]): line for line in self.logs.lines(f" of {PODS} runs", after=since)}
        if len(ranks) < PODS or not all(map(programs_of, ranks.values())):
            return None
        self.ranks = ranks
        return max(line.at for line in ranks.values()) - since

    def until_running(self, since: float) -> float:
        seconds = self.until("all ranks to run", lambda: self.running_after(since))
        if self.fusebox:
            self.until(
                "a Ready group that is not Stalled", lambda: self.group_is("Ready") and not self.group_is("Stalled")
            )
        return seconds

    def send(self, number: signal.Signals, *ranks: int) -> float:
        """Signals the programs of these ranks, and returns the time."""
        found = [pid for rank in ranks for pid in programs_of(self.ranks[rank])]
        assert len(found) == len(ranks), f"{self.namespace}: a program has ended without a fault"
        now = time.time()
        send(number, found)
        return now

    def group_sizes(self) -> list[tuple[str, int]]:
        """The workload and size of each group so far, sorted. A group is listed with each size that it has had."""
        versions = [(change.object["metadata"], change.object["spec"]) for change in self.history]
        seen = {(meta["uid"], meta["labels"]["fusebox.dev/workload"], spec["minMembers"]) for meta, spec in versions}
        return sorted((workload, size) for _, workload, size in seen)

    def assert_no_failure(self) -> None:
        """Call it when the groups have gone: the sums then include everything."""
        last = {each.object["metadata"]["uid"]: each.object.get("status", {}) for each in self.history}
        events = self.items("v1", "events")
        signs = {
            "incidents": [incident["cause"] for status in last.values() for incident in status.get("incidents", [])],
            "events": [each["message"] for each in events if each["reason"] in ("MemberUnreachable", "MemberFailed")],
            "counted incidents": self.total("incidents"),
            "counted seconds": self.total("lost_member_seconds"),
        }
        assert not any(signs.values()), signs


def programs_of(line: Line) -> list[int]:
    """The Python processes in the pod that wrote this line."""
    return processes_in(line.uid, "python")
