"""The shipped samples with the word `unattended`. Their policies stay; program, size, grace and placement change."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml
from cluster_job import MOUNTED_SOURCES, pod_spec
from driver import ROOT, Json
from driver.host_pods import field_variable
from driver.manifests import GROUP, RUN, one, pod_templates
from running_job import under_torchrun

GRACE_SECONDS = 120
_HOSTNAME = "kubernetes.io/hostname"


@dataclass(frozen=True)
class Workload:
    kind: str
    # It starts with one pod on each of these nodes. A replacement prefers them too, however broken they are.
    nodes: Sequence[str]
    spares: Sequence[str] = ()
    # With an environment of PyTorch it runs the demanding job, and otherwise the light program.
    torch: Path | None = None
    # Whether the light program tells Fusebox its steps, so that a failure after some work is no repetition.
    reports_steps: bool = False
    # Whether the container mounts the folder `driver-NODE`, which lasting_faults.lost_driver takes away.
    needs_driver: bool = False
    # If given, the job names a profile that differs from `unattended` only in this limit.
    max_seconds_without_progress: int | None = None

    def objects(self, folder: Path) -> list[Json]:
        sample = yaml.safe_load_all((ROOT / f"deploy/samples/{self.kind.lower()}.yaml").read_text(encoding="utf-8"))
        objects = [each for each in sample if each["apiVersion"] != "v1"]
        self._resize(one(objects, self.kind)["spec"])
        command = under_torchrun(MOUNTED_SOURCES) if self.torch else ["python3", f"{MOUNTED_SOURCES}/light.py"]
        profile = "impatient" if self.max_seconds_without_progress else "unattended"
        for template in pod_templates(objects):
            template["metadata"]["labels"] |= {GROUP: profile, RUN: "torchrun"}
            spec = pod_spec(command, folder, self.torch or Path("/usr"))
            (container,), own = spec["containers"], template["spec"]["containers"][0]
            container |= {key: value for key, value in own.items() if key == "name" or key.startswith("restart")}
            container["env"].append(field_variable("JOB_NODE", "spec.nodeName"))
            if self.reports_steps:
                container["env"].append({"name": "JOB_REPORTS_STEPS", "value": "1"})
            if self.needs_driver:
                self._mount_driver(container, folder)
            template["spec"] |= spec | {"terminationGracePeriodSeconds": GRACE_SECONDS, "affinity": self.affinity()}
        return [self._profile(profile), *objects] if self.max_seconds_without_progress else objects

    def _profile(self, name: str) -> Json:
        remediation = {"maxSecondsWithoutProgress": self.max_seconds_without_progress}
        return {
            "apiVersion": "fusebox.dev/v1alpha1",
            "kind": "FailureGroupProfile",
            "metadata": {"name": name},
            "spec": {"extends": "unattended", "remediation": remediation},
        }

    def _mount_driver(self, container: Json, folder: Path) -> None:
        for name in "driver", *(f"driver-{node}" for node in (*self.nodes, *self.spares)):
            (folder / name).mkdir()
        (shared,) = (mount for mount in container["volumeMounts"] if mount["mountPath"] == "/shared")
        container["volumeMounts"].append(shared | {"mountPath": "/shared/driver", "subPathExpr": "driver-$(JOB_NODE)"})

    def _resize(self, spec: Json) -> None:
        size = len(self.nodes)
        match self.kind:
            case "Job":
                spec.update(completions=size, parallelism=size)
            case "JobSet":
                spec["replicatedJobs"][0]["template"]["spec"].update(completions=size, parallelism=size)
            case "StatefulSet":
                spec.update(replicas=size)
            case _:
                assert size == 3, f"the sample of a {self.kind} has three pods"

    def affinity(self) -> Json:
        """Each pod needs a node of its own, as if it took all GPUs."""

        def among(*nodes: str) -> Json:
            return {"matchExpressions": [{"key": _HOSTNAME, "operator": "In", "values": nodes}]}

        required, preferred = (f"{word}DuringSchedulingIgnoredDuringExecution" for word in ("required", "preferred"))
        return {
            "nodeAffinity": {
                required: {"nodeSelectorTerms": [among(*self.nodes, *self.spares)]},
                preferred: [{"weight": 100, "preference": among(*self.nodes)}],
            },
            "podAntiAffinity": {required: [{"topologyKey": _HOSTNAME, "labelSelector": {}}]},
        }
