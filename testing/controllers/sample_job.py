"""A sample in a namespace of its own: what its owner does to it, and sees of it."""

import json
import os
import re
import signal
import time
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path
from typing import TypeVar

from cluster_client import ClusterClient
from embedded import api
from pod_logs import Line, PodLogs
from running_job import processes_where
from samples import PODS, Json, Sample

T = TypeVar("T")
WAIT_SECONDS = 300
_METRICS = "/api/v1/namespaces/fusebox-system/services/fusebox-operator:metrics/proxy/metrics"
# What image/sitecustomize.py makes of a signal.
FAIL, HURRY, FAIL_AT_THE_END = signal.SIGUSR1, signal.SIGUSR2, signal.SIGALRM


class SampleJob:
    """One thread at a time uses it. Frequent reads go to the API server directly, because kubectl costs much CPU."""

    def __init__(self, kube: ClusterClient, sample: Sample, fusebox: bool, namespace: str) -> None:
        self.kube = kube
        self.sample = sample
        self.fusebox = fusebox
        self.namespace = namespace
        self.logs = PodLogs(namespace)
        # The line with which each rank has last said that it runs.
        self.ranks: dict[int, Line] = {}

    def apply(self, objects: list[Json], namespace_labels: Json | None = None) -> None:
        metadata = {"name": self.namespace, "labels": namespace_labels or {}}
        self.kube.apply(self.namespace, {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}, *objects)

    def kubectl(self, *words: str, stdin: str = "") -> str:
        return str(self.kube.kubectl("-n", self.namespace, *words, stdin=stdin))

    def items(self, version: str, resource: str) -> list[Json]:
        status, body = api.get(
            f"/{'apis' if '/' in version else 'api'}/{version}/namespaces/{self.namespace}/{resource}"
        )
        if status == 0:  # A busy API server may take longer than that call waits.
            status, body = HTTPStatus.OK, self.kubectl("get", resource, "--output=json")
        assert status == HTTPStatus.OK, body
        return list(json.loads(body)["items"])

    def pods(self) -> list[Json]:
        return self.items("v1", "pods")

    def groups(self) -> list[Json]:
        return self.items("fusebox.dev/v1alpha1", "failuregroups")

    def group(self) -> Json:
        (only,) = self.until("a group", self.groups)
        return only

    def owner(self) -> Json:
        return self.items(self.sample.api, f"{self.sample.kind.lower()}s")[0]

    def operator_metrics(self) -> dict[str, float]:
        lines = (line.rsplit(" ", 1) for line in self.kubectl("get", "--raw", _METRICS).splitlines() if line[:1] != "#")
        return {series: float(value) for series, value in lines}

    def total(self, figure: str) -> float:
        """One of the operator's sums for this namespace."""
        return self.operator_metrics()[f'fusebox_namespace_{figure}_total{{namespace="{self.namespace}"}}']

    def evict(self, pod: str, dry_run: bool = False) -> bool:
        """Returns False if a disruption budget refuses."""
        eviction = json.dumps({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}})
        path = f"/api/v1/namespaces/{self.namespace}/pods/{pod}/eviction{'?dryRun=All' if dry_run else ''}"
        done = self.kube.run("kubectl", "create", f"--raw={path}", "-f-", stdin=eviction)
        assert done.returncode == 0 or "disruption budget" in done.stderr, done.stderr
        return bool(done.returncode == 0)

    def delete_workloads(self, kinds: str = "") -> None:
        """Returns when their pods and groups have gone too."""
        self.kubectl("delete", kinds or self.sample.kind, "--all", "--wait=false")
        self.until("all pods and groups to go", lambda: not self.pods() and not self.groups())

    def describe(self) -> str:
        """What a person would look at first."""
        warnings = [each for each in self.items("v1", "events") if each["type"] == "Warning"]
        events = [f"{each['involvedObject']['name']}: {each['reason']}: {each['message']}" for each in warnings]
        logs = [f"{line.pod}: {line.text}" for line in self.logs.lines()]
        return "\n".join([self.kubectl("get", "fgrp,pods"), *events[-10:], *logs[-10:]])

    def incidents(self) -> list[Json]:
        return list(self.group().get("status", {}).get("incidents", []))

    def group_is(self, condition: str) -> Json | None:
        return _true_condition(self.group(), condition)

    def owner_is(self, condition: str | None) -> Json | None:
        return _true_condition(self.owner(), condition)

    def charged_restarts(self) -> int:
        """What counts against the owner's limit."""
        if self.sample.kind in ("JobSet", "TrainJob"):
            return int(self.items("jobset.x-k8s.io/v1alpha2", "jobsets")[0]["status"].get("restarts", 0))
        lists = ("initContainerStatuses", "containerStatuses")
        return sum(each["restartCount"] for pod in self.pods() for key in lists for each in pod["status"].get(key, []))

    def allow_repairs(self, force_delete: bool) -> None:
        """As docs/guides/controllers.md says."""
        remediation = {"mode": "Enforce", "podAction": "Evict", **({"forceDelete": True} if force_delete else {})}
        patch = json.dumps({"spec": {"remediation": remediation}})
        self.kubectl("patch", "fgrp", self.group()["metadata"]["name"], "--type=merge", "--patch", patch)

    def wait(self, condition: Callable[[], T | None], seconds: float) -> T | None:
        """The condition's first true result, or None."""
        deadline = time.monotonic() + seconds
        while not (result := condition()) and time.monotonic() < deadline:
            self.logs.lines()
            time.sleep(1)
        return result or None

    def until(self, what: str, condition: Callable[[], T | None], seconds: float = WAIT_SECONDS) -> T:
        result = self.wait(condition, seconds)
        assert result, f"{self.namespace}: waited {seconds} s for {what}\n{self.describe()}"
        return result

    def running_after(self, since: float) -> float | None:
        """The seconds after which all ranks had met again, if they have, and still run."""
        lines = [line for line in self.logs.lines() if line.at > since]
        ranks = {
            int(said[1]): line for line in lines if (said := re.fullmatch(rf"rank (\d) of {PODS} runs", line.text))
        }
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
        for pid in found:
            os.kill(pid, number)
        return now

    def target(self, rank: int) -> str:
        return f"pod/{self.namespace}/{self.ranks[rank].pod}"

    def save(self, folder: Path) -> None:
        self.logs.save_and_close(folder / f"{self.namespace}.log")
        state = self.kube.run(
            "kubectl", "-n", self.namespace, "get", f"fgrp,{self.sample.kind},jobs,pods,events", "-oyaml"
        )
        (folder / f"{self.namespace}.yaml").write_text(state.stdout + state.stderr, encoding="utf-8")


def programs_of(line: Line) -> list[int]:
    """The Python processes in the pod that wrote this line."""

    def matches(folder: Path) -> bool:
        return (folder / "cmdline").read_bytes().startswith(b"python") and line.uid in (folder / "cgroup").read_text()

    return list(processes_where(matches))


def _true_condition(resource: Json, name: str | None) -> Json | None:
    conditions = resource.get("status", {}).get("conditions", [])
    return next((each for each in conditions if (each["type"], each["status"]) == (name, "True")), None)
