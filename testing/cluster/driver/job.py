"""A workload in a namespace of its own: what its owner does to it, and sees of it."""

import json
import sys
import time
from collections.abc import Callable
from contextlib import AbstractContextManager, ExitStack, closing, suppress
from pathlib import Path
from typing import Any, ClassVar

from . import api, timeline, waiting
from .cluster import Cluster, Fault
from .host import ROOT, processes_in
from .logs import PodLogs
from .manifests import FUSEBOX_API, Json, true_condition, without_fusebox
from .waiting import WAIT_SECONDS


class Job(AbstractContextManager[Any]):
    """One thread at a time uses it. Closing it saves its timeline and objects in the folder, and deletes it."""

    # The jobs whose timelines a failed test prints.
    running: ClassVar[list[Job]] = []

    def __init__(
        self, cluster: Cluster, name: str, folder: Path | None = None, fusebox: bool = True, unattended: bool = False
    ) -> None:
        """An unattended job takes one of the namespaces that the installation has reserved."""
        self.cluster, self.fusebox, self.began = cluster, fusebox, time.time()
        prefix = name if fusebox else f"{name}-without"
        self.namespace = cluster.unattended_namespaces.pop(0) if unattended else cluster.create_namespace(prefix)
        self.folder = folder or ROOT / "target/jobs" / self.namespace
        self.folder.mkdir(parents=True, exist_ok=True)
        self.cleanup = ExitStack()
        self.logs = self.cleanup.enter_context(closing(PodLogs(self.namespace)))
        # Every version of every group that the namespace has had.
        self.history = self.watch(FUSEBOX_API, "failuregroups")
        self._events = self.watch("v1", "events")
        self._kinds = {"fgrp", "jobs", "pods"}
        self.until("a service account", lambda: self.items("v1", "serviceaccounts"))
        Job.running.append(self)

    def apply(self, objects: list[Json], namespace_labels: Json | None = None) -> None:
        """Moves the objects into the job's namespace, which also takes the labels of a Namespace among them."""
        others = [each for each in objects if each["kind"] != "Namespace"]
        labels: Json = next((each["metadata"].get("labels", {}) for each in objects if each not in others), {})
        moved = [each | {"metadata": each["metadata"] | {"namespace": self.namespace}} for each in others]
        if labels := labels | (namespace_labels or {}):
            metadata = {"name": self.namespace, "labels": labels}
            moved.insert(0, {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
        self._kinds |= {each["kind"] for each in others}
        self.cluster.apply(self.namespace, *(moved if self.fusebox else without_fusebox(moved)))

    def kubectl(self, *words: str, stdin: str = "") -> str:
        return self.cluster.kubectl("-n", self.namespace, *words, stdin=stdin)

    def plugin(self, *words: str) -> str:
        """Runs the plugin in the job's namespace. kubectl takes no option before a plugin's name."""
        return self.cluster.kubectl("fusebox", *words, "-n", self.namespace)

    def patch(self, target: str, **parts: object) -> None:
        self.kubectl("patch", target, "--type=merge", "--patch", json.dumps(parts))

    def patch_group(self, **spec: object) -> None:
        self.patch(f"fgrp/{self.group()['metadata']['name']}", spec=spec)

    def shell(self, pod: str, script: str, *arguments: str) -> str:
        return self.kubectl("exec", pod, "--", "sh", "-c", script, *arguments)

    def fault(self, kind: str, pod: str, *options: str) -> Fault:
        return self.cluster.fault(kind, f"pod/{self.namespace}/{pod}", *options)

    def limit_rate(self, pod: str, kilobits: int) -> None:
        """Limits what a pod that runs Python can send in a second."""
        shape = f"qdisc replace dev eth0 root tbf rate {kilobits}kbit burst 4kb limit 1mb"
        self.cluster.output("nsenter", f"--target={self.pids(pod)[0]}", "--net", "tc", *shape.split())

    def evict(self, pod: str, dry_run: bool = False) -> None:
        """Raises RefusedError if a disruption budget forbids it."""
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}
        api.request("POST", self._path("v1", f"pods/{pod}/eviction{'?dryRun=All' if dry_run else ''}"), eviction)

    def items(self, version: str, resource: str) -> list[Json]:
        return list(api.request("GET", self._path(version, resource))["items"])

    def watch(self, version: str, resource: str, selector: str = "") -> list[api.Change]:
        """Returns a list that grows with each change."""
        return self.cleanup.enter_context(closing(api.Watch(self._path(version, resource), selector))).changes

    def _path(self, version: str, resource: str) -> str:
        return f"/{'apis' if '/' in version else 'api'}/{version}/namespaces/{self.namespace}/{resource}"

    def pods(self) -> list[Json]:
        return self.items("v1", "pods")

    def pod(self, name: str) -> Json:
        return dict(api.request("GET", self._path("v1", f"pods/{name}")))

    def nodes(self) -> dict[str, str]:
        """The node of each pod that is not being deleted."""
        staying = [pod for pod in self.pods() if "deletionTimestamp" not in pod["metadata"]]
        return {pod["metadata"]["name"]: pod["spec"].get("nodeName", "") for pod in staying}

    def pids(self, pod: str, program: str = "python") -> list[int]:
        """The IDs on this machine of that program's processes in a pod that has logged. It needs no API server."""
        return processes_in(self.logs.lines(pod=pod)[-1].uid, program)

    def groups(self) -> list[Json]:
        return self.items(FUSEBOX_API, "failuregroups")

    def group(self) -> Json:
        (only,) = self.until("a group", self.groups)
        return only

    def status(self) -> Json:
        return dict(self.group().get("status", {}))

    def incidents(self) -> list[Json]:
        return list(self.status().get("incidents", []))

    def group_is(self, condition: str, healthy: int = 0) -> Json | None:
        """That condition if it is true, and at least so many members are healthy."""
        group = self.group()
        enough = group.get("status", {}).get("members", {}).get("healthy", 0) >= healthy
        return true_condition(group, condition) if enough else None

    def wait[T](self, condition: Callable[[], T | None], seconds: float) -> T | None:
        return waiting.wait(lambda: self._poll(condition), seconds)

    def until[T](
        self, what: str, condition: Callable[[], T | None], seconds: float = WAIT_SECONDS, poll_seconds: float = 0.25
    ) -> T:
        return waiting.until(f"{what} in {self.namespace}", lambda: self._poll(condition), seconds, poll_seconds)

    def _poll[T](self, condition: Callable[[], T | None]) -> T | None:
        self.logs.follow()
        return condition()

    def timeline(self, lines_per_container: int = 15) -> str:
        """Faults, events, changes of the groups and the last lines of each log. It needs no API server."""
        with closing(PodLogs("fusebox-system")) as operator:
            lines = self.logs.lines() + operator.lines(after=self.began)
        entries = [(at, f"FAULT {what}") for at, what in self.cluster.faults if at > self.began]
        entries += [*timeline.of_groups(self.history), *timeline.of_events(self._events)]
        return timeline.text([*entries, *timeline.of_logs(lines, lines_per_container)], self.began)

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        if failure:
            # A log that is cut keeps only the beginning of the timeline.
            changes = timeline.text([*timeline.of_groups(self.history), *timeline.of_events(self._events)], self.began)
            last = [line for line in changes.splitlines() if "probe failed" not in line][-20:]
            print(f"The last changes of {self.namespace}:", *last, sep="\n", file=sys.stderr)
            print(f"The timeline of {self.namespace}; more is in {self.folder}:\n{self.timeline()}", file=sys.stderr)
        self.close()

    def close(self) -> None:
        Job.running.remove(self)
        with self.cleanup:
            (self.folder / f"{self.namespace}.log").write_text(self.timeline(sys.maxsize), encoding="utf-8")
            state = self.cluster.run("kubectl", "-n", self.namespace, "get", ",".join(self._kinds), "-oyaml")
            (self.folder / f"{self.namespace}.yaml").write_text(state.stdout + state.stderr, encoding="utf-8")
        with suppress(api.RefusedError):
            self.cluster.delete_namespace(self.namespace)
