"""Four pods that run job/lockstep.py under fusebox-run on the embedded cluster, and the faults that they can have."""

import contextlib
import itertools
import json
import subprocess
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

import cluster

Json = dict[str, Any]

NAMESPACE = "dashboard"
GROUP = f"{NAMESPACE}/trainer"
SIZE = 4
WAIT_SECONDS = 300


class LockstepJob:
    def __init__(self, kube: Any) -> None:
        self.kube = kube
        # Each status, with the time at which kubectl's watch printed it.
        self.statuses: list[tuple[float, Json]] = [(0, {})]
        # Successive faults hit different pods, so that a page cannot pass with the name from the fault before.
        self.victims = itertools.cycle(f"trainer-{rank}" for rank in reversed(range(SIZE)))

    @property
    def status(self) -> Json:
        return self.statuses[-1][1]

    @contextlib.contextmanager
    def running(self) -> Iterator["LockstepJob"]:
        self.kube.kubectl("create", "namespace", NAMESPACE)
        self.kube.kubectl("label", "namespace", NAMESPACE, "fusebox.dev/inject=true")
        self.kube.kubectl("-n", NAMESPACE, "wait", "--for=create", "serviceaccount/default", "--timeout=300s")
        self.kube.apply(NAMESPACE, _group(), *map(_pod, range(SIZE)))
        command = ["kubectl", "-n", NAMESPACE, "get", "fgrp", "trainer", "--watch", '-o=jsonpath={.status}{"\\n"}']
        watch = subprocess.Popen(command, env=self.kube.environment, stdout=subprocess.PIPE, text=True)
        try:
            threading.Thread(target=self._record, args=[watch.stdout], daemon=True).start()
            yield self
        finally:
            watch.kill()
            watch.wait()

    def _record(self, lines: Iterable[str]) -> None:
        for line in filter(str.strip, lines):
            self.statuses.append((time.time(), json.loads(line)))

    def until(self, what: str, condition: Callable[[Json], object]) -> Json:
        cluster.until(what, lambda: condition(self.status), WAIT_SECONDS, lambda: f"the status is {self.status}")
        return self.status

    def until_true(self, name: str) -> Json:
        """Waits for a condition of the group, with all members healthy."""

        def holds(status: Json) -> bool:
            conditions = {each["type"]: each["status"] for each in status.get("conditions", [])}
            return conditions.get(name) == "True" and status["members"].get("healthy") == SIZE

        return self.until(f"the condition {name}", holds)

    def until_named(self, pod: str, after: float) -> float:
        """The time of the first status after that time whose hang or newest incident names the pod."""

        def names(status: Json) -> bool:
            causes = [each["cause"] for each in status.get("incidents", [])[:1]]
            return pod in status.get("hang", {}).get("pods", []) or any(pod in each.split("(")[0] for each in causes)

        def times() -> list[float]:
            return [at for at, status in self.statuses if at > after and names(status)]

        self.until(f"a status that names {pod}", lambda _: times())
        return times()[0]

    @contextlib.contextmanager
    def fault(self, kind: str, pod: str) -> Iterator[None]:
        """A hang, or a fault of the embedded cluster, for the time of the block."""
        with contextlib.ExitStack() as cleanup:
            if kind == "hang":
                self._shell(pod, "touch /tmp/hang")
                cleanup.callback(self._shell, pod, "rm /tmp/hang")
            else:
                fault = json.loads(cluster.fusebox("cluster", "fault", kind, f"pod/{NAMESPACE}/{pod}", "--json"))
                # The kubelet restarts a killed pod.
                if kind != "kill":
                    cleanup.callback(cluster.fusebox, "cluster", "fault", "heal", "--id", fault["id"])
            yield

    def crash(self, pod: str, error: str) -> None:
        self._shell(pod, 'printf %s "$0" >/tmp/error && mv /tmp/error /tmp/crash', error)

    def _shell(self, pod: str, *script: str) -> None:
        self.kube.kubectl("-n", NAMESPACE, "exec", pod, "-c", "job", "--", "sh", "-c", *script)


def _group() -> Json:
    kind = {"apiVersion": "fusebox.dev/v1alpha1", "kind": "FailureGroup"}
    spec = {"selector": {"matchLabels": {"app": "trainer"}}, "minMembers": SIZE}
    return {**kind, "metadata": {"name": "trainer"}, "spec": spec}


def _pod(rank: int) -> Json:
    mounts, volumes = cluster.mounts("job", Path(__file__).resolve().with_name("job"))
    container = {
        "name": "job",
        "image": cluster.IMAGE,
        "command": ["/var/run/fusebox/bin/fusebox-run", "--torchrun", "--", "/usr/bin/python3", "/job/lockstep.py"],
        "resources": {"requests": {"cpu": "20m"}},
        "volumeMounts": [*mounts, {"name": "tmp", "mountPath": "/tmp"}],
    }
    spec = {
        "nodeName": f"node{rank % 3 + 1}",
        "terminationGracePeriodSeconds": 1,
        "containers": [container],
        "volumes": [*volumes, {"name": "tmp", "emptyDir": {}}],
    }
    metadata = {"name": f"trainer-{rank}", "labels": {"app": "trainer"}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
