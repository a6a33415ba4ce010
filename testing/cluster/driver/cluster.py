"""The embedded cluster as its administrator uses it: kubectl, helm, images and faults."""

import contextlib
import json
import os
import subprocess
import time
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from embedded import record
from embedded.layout import KUBECONFIG

from . import api, metrics, node_marks
from .host import BUILD_SECONDS, ROOT, tool
from .manifests import INJECT, Json, manifest
from .node_marks import MARK, RECORD, TAINT
from .waiting import WAIT_SECONDS, until

TIMEOUT = f"--timeout={WAIT_SECONDS}s"
SYSTEM = "--namespace=fusebox-system"
# The operator of the tests' shared installation runs there, so no case takes that node away.
OPERATOR_NODE = "node1"
ONE_OPERATOR = rf"--set=replicas=1,nodeSelector.kubernetes\.io/hostname={OPERATOR_NODE}"
IMAGE_ARCHIVES = {
    module.name: ROOT / module / f"target/{module.name}-image.tar"
    for module in map(Path, ("agent", "operator", "testing/sample"))
}


class Fault(NamedTuple):
    id: str
    # Just before it took effect, in seconds on the wall clock.
    at: float
    # It took effect between these two times of the monotonic clock.
    at_nanos: int
    done_nanos: int


class Cluster:
    """Commands run in the checkout, and kubectl finds the plugin that `start` builds."""

    def __init__(self, kubeconfig: Path = KUBECONFIG) -> None:
        self.kubeconfig = kubeconfig
        # The time and description of each fault and healing.
        self.faults: list[tuple[float, str]] = []
        # The namespaces of the chart's unattended.namespaces that no job has taken yet.
        self.unattended_namespaces: list[str] = []
        self._installed_at = 0.0

    @property
    def environment(self) -> dict[str, str]:
        programs = [f"{found.binaries}/bin"] if (found := record.read()) else []
        path = os.pathsep.join([str(ROOT / "plugin/target"), *programs, os.environ["PATH"]])
        return os.environ | {"KUBECONFIG": str(self.kubeconfig), "PATH": path}

    def run(self, *command: str | Path, stdin: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            command, cwd=ROOT, env=self.environment, input=stdin, capture_output=True, text=True, timeout=BUILD_SECONDS
        )

    def output(self, *command: str | Path, stdin: str = "") -> str:
        """The standard output of a command that must succeed."""
        done = self.run(*command, stdin=stdin)
        if done.returncode != 0:
            raise ChildProcessError(f"{' '.join(map(str, command))} failed: {done.stdout}{done.stderr}".strip())
        return done.stdout

    def control(self, *words: str | Path) -> str:
        return self.output("./fusebox", "cluster", *words)

    def node_count(self) -> int:
        """That of the cluster that is up, or else the default."""
        return found.node_count if (found := record.read()) else 3

    def start(self, nodes: int = 0) -> Cluster:
        """Starts or repairs the cluster, builds the plugin, and loads the images of this checkout and BusyBox.

        With `nodes`, a cluster of another size is taken down first.
        """
        tool("tools/launch/build-images")
        tool("plugin/build")
        if nodes and nodes != self.node_count():
            self.control("down")
        tool("fusebox", "cluster", "up", f"--nodes={nodes or self.node_count()}")
        self.load(*IMAGE_ARCHIVES.values(), tool("tools/launch/busybox-image"))
        return self

    def load(self, *archives: str | Path) -> None:
        for archive in archives:
            self.control("load", archive)

    def add_controllers(self, *names: str) -> None:
        self.control("up", f"--nodes={self.node_count()}", "--controllers", ",".join(names))

    def kubectl(self, *words: str, stdin: str = "") -> str:
        return self.output("kubectl", *words, stdin=stdin)

    def get(self, *words: str) -> Any:
        return json.loads(self.kubectl("get", *words, "--output=json", "--show-managed-fields"))

    def read(self, file: str | Path) -> list[Json]:
        """The objects of a manifest."""
        lines = self.kubectl("create", "--dry-run=client", "--validate=false", f"-f={file}", '-o=jsonpath={@}{"\\n"}')
        return [json.loads(line) for line in lines.splitlines()]

    def apply(self, namespace: str, *objects: Json) -> None:
        self.kubectl("apply", "-n", namespace, "-f-", stdin="\n".join(map(json.dumps, objects)))

    def admit(self, namespace: str, pod: Json) -> Json:
        """The pod as the API server would store it."""
        return dict(api.request("POST", f"/api/v1/namespaces/{namespace}/pods?dryRun=All", pod))

    def minor_version(self) -> int:
        return int(api.request("GET", "/version")["minor"].rstrip("+"))

    def namespaces(self) -> set[str]:
        return set(self.kubectl("get", "namespaces", "--output=name").split())

    def create_namespace(self, prefix: str) -> str:
        """Returns its name."""
        name = f"{prefix}-{uuid.uuid4().hex[:4]}"
        api.request("POST", "/api/v1/namespaces", {"metadata": {"name": name}})
        return name

    def delete_namespace(self, name: str) -> None:
        """Does not wait until it is gone."""
        api.request("DELETE", f"/api/v1/namespaces/{name}")
        # The controllers would give each pod its whole grace, and a kubelet does not shorten one that has begun.
        api.request("DELETE", f"/api/v1/namespaces/{name}/pods?gracePeriodSeconds=1")
        # Kubernetes would delete the Jobs after the pods, but a Job with backoffLimitPerIndex keeps its failed pods.
        api.request("DELETE", f"/apis/batch/v1/namespaces/{name}/jobs?propagationPolicy=Background")

    def until_namespaces_are_gone(self, names: set[str]) -> None:
        """Waits for deleted namespaces, which are named as in `namespaces`.

        When their controller finds a pod, it sleeps for half of that pod's grace. A write to the namespace wakes it.
        """

        def are_gone() -> bool:
            all_namespaces = api.request("GET", "/api/v1/namespaces")["items"]
            left = [each for each in all_namespaces if f"namespace/{each['metadata']['name']}" in names]
            for each in left:
                each["metadata"]["annotations"] = {"last-poll": str(time.time())}
                with contextlib.suppress(api.RefusedError):  # The controller has changed or removed the namespace.
                    api.request("PUT", f"/api/v1/namespaces/{each['metadata']['name']}", each)
            return not left

        until(f"the namespaces to go: {', '.join(sorted(names))}", are_gone, BUILD_SECONDS, poll_seconds=1)

    def reserve_unattended(self, jobs: int) -> str:
        """Creates the namespaces for that many unattended jobs. Returns the option of `install` that names them."""
        self.unattended_namespaces = [self.create_namespace(f"ml{number}") for number in range(jobs)]
        return f"--set=unattended.namespaces={{{','.join(self.unattended_namespaces)}}}"

    def install(self, *options: str, release: str = "") -> Path:
        """Installs or upgrades the chart of this checkout, or of an earlier release. Returns the folder of its sources.

        Afterwards the operator is ready, and new pods get that version's agent.
        """
        sources, tag = ROOT, tool("tools/version")
        if release:
            sources = Path(tool("testing/compat/build", release, "--images"))
            self.load(*sources.glob("*/target/*-image.tar"))
            tag = sources.name
            options += (f"--set-string=image.tag={tag},agentImage.tag={tag}",)
        chart = ["fusebox", str(sources / "helm/fusebox"), SYSTEM, "--create-namespace"]
        self.output("helm", "upgrade", "--install", *chart, "--reset-values", "--wait", TIMEOUT, *options)
        if self.minor_version() >= 36:
            until("the API server to inject the agent", lambda: self._injected_tag() == tag)
        self._installed_at = time.monotonic()
        return sources

    def uninstall(self, with_manifest: bool = False) -> None:
        """The manifest names the definitions, which helm keeps, and the objects of an installation without helm."""
        # The chart's hook needs the operator's image, which a case may have made absent. The driver does its work.
        self.output("helm", "uninstall", "fusebox", SYSTEM, "--ignore-not-found", "--no-hooks", "--wait", TIMEOUT)
        if with_manifest:
            self.kubectl("delete", "--ignore-not-found", "-f", "deploy/fusebox.yaml")
        until("the operator and the injection to end", lambda: not self.operators() and not self._injected_tag())
        node_marks.clear_all()

    def _injected_tag(self) -> str:
        pod = manifest("v1", "Pod", "trial", containers=[{"name": "trial", "image": "none"}])
        pod["metadata"]["labels"] = INJECT
        agents = self.admit("default", pod)["spec"].get("initContainers", [])
        return "".join(agent["image"].rpartition(":")[2] for agent in agents)

    def operators(self) -> dict[str, str]:
        """The node of each of the operator's pods."""
        pods = api.request("GET", "/api/v1/namespaces/fusebox-system/pods")["items"]
        return {pod["metadata"]["name"]: pod["spec"].get("nodeName", "") for pod in pods}

    def leader(self) -> str:
        """The operator's pod that leads; empty if there is none."""
        leases = "/apis/coordination.k8s.io/v1/namespaces/fusebox-system/leases"
        found = api.request("GET", f"{leases}?fieldSelector=metadata.name=fusebox-operator")["items"]
        holder = "".join(lease["spec"].get("holderIdentity", "") for lease in found)
        return next((pod for pod in self.operators() if pod in holder), "")

    def until_warm(self) -> None:
        """Waits for the end of the installation's first minute, in which its leader repairs nothing."""
        until("the leader's first minute to end", lambda: time.monotonic() > self._installed_at + 60)

    @contextlib.contextmanager
    def operator_stopped(self) -> Iterator[None]:
        operator = [SYSTEM, "deployment/fusebox-operator"]
        replicas = self.get(*operator)["spec"]["replicas"]
        self.kubectl("scale", *operator, "--replicas=0")
        try:
            until("the operator to end", lambda: not self.operators())
            yield
        finally:
            self.kubectl("scale", *operator, f"--replicas={replicas}")
            self.kubectl("rollout", "status", *operator, TIMEOUT)

    @contextlib.contextmanager
    def pace_compressed(self, block_seconds: int) -> Iterator[None]:
        """The operator measures a job's pace in blocks of that length instead of five minutes."""
        operator = [SYSTEM, "deployment/fusebox-operator"]
        self.kubectl("set", "env", *operator, f"FUSEBOX_JAVA_OPTIONS=-Dfusebox.pace.blockSeconds={block_seconds}")
        try:
            self.kubectl("rollout", "status", *operator, TIMEOUT)
            self._installed_at = time.monotonic()
            yield
        finally:
            self.kubectl("set", "env", *operator, "FUSEBOX_JAVA_OPTIONS-")

    def operator_metrics(self) -> dict[str, float]:
        """Those of the leader, which alone has the series of groups."""
        return metrics.of_operator(until("a leader", self.leader))

    def service_monitor(self) -> Json:
        """The one that this checkout's chart renders by default."""
        only = "--set=monitoring.serviceMonitor=true", "--show-only=templates/monitoring.yaml"
        text = self.output("helm", "template", "fusebox", "helm/fusebox", SYSTEM, *only)
        # Unlike `read`, this needs no definition of the kind.
        return dict(json.loads(self.kubectl("patch", "--local", "-f-", "--type=merge", "-p{}", "-ojson", stdin=text)))

    def start_sample(self) -> None:
        """Applies the README's sample, and waits until its six pods run and its fuse is intact."""
        self.kubectl("apply", "-f", "deploy/samples/trainer.yaml")
        self.kubectl("-n", "fusebox-demo", "rollout", "status", "deployment/trainer", TIMEOUT)
        self.kubectl("-n", "fusebox-demo", "wait", "fgrp/trainer", "--for=condition=FuseIntact", TIMEOUT)

    def fault(self, kind: str, target: str, *options: str) -> Fault:
        """Takes the words of ./fusebox cluster fault."""
        made = json.loads(self.control("fault", kind, target, *options, "--json"))
        at = time.time() - time.monotonic() + made["atNanos"] / 1e9
        self.faults.append((at, " ".join([kind, target, *options])))
        return Fault(made["id"], at, made["atNanos"], made["doneNanos"])

    def heal(self, fault: Fault | None = None) -> None:
        """Heals that fault, or all."""
        self.control("fault", "heal", *(["--id", fault.id] if fault else []))
        self.faults.append((time.time(), "healed"))

    def restore_nodes(self) -> None:
        """Returns when all nodes run, accept pods again, and have no record of failures."""

        def are_untainted() -> bool:
            node_marks.clear_all()
            return not self.kubectl("get", "nodes", "-o=jsonpath={..taints}")

        self.heal()
        self.kubectl("uncordon", "--selector=kubernetes.io/os")
        until("nodes without taints", are_untainted)

    def avoid(self, node: str, group: str) -> None:
        """Gives a node without taints what the operator writes after a pod of that NAMESPACE/NAME has left it."""
        boot = self.get("node", node)["status"]["nodeInfo"]["bootID"][:8]
        left = {"at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()), "what": "Left", "group": group, "boot": boot}
        patch = {
            "metadata": {"annotations": {MARK: f"{group}/avoid.taint", RECORD: json.dumps([left])}},
            "spec": {"taints": [{"key": TAINT, "value": "true", "effect": "PreferNoSchedule"}]},
        }
        self.kubectl("patch", "node", node, "--type=merge", "--patch", json.dumps(patch))

    def node_marks(self, name: str) -> set[str]:
        """Fusebox's annotations on the node, and the effects of its taints there."""
        node = api.request("GET", f"/api/v1/nodes/{name}")
        effects = {taint["effect"] for taint in node["spec"].get("taints", []) if taint["key"] == TAINT}
        return effects | {key for key in node["metadata"].get("annotations", {}) if key.startswith("fusebox.dev/")}
