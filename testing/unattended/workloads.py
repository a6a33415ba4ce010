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

    def objects(self, folder: Path) -> list[Json]:
        sample = yaml.safe_load_all((ROOT / f"deploy/samples/{self.kind.lower()}.yaml").read_text(encoding="utf-8"))
        objects = [each for each in sample if each["apiVersion"] != "v1"]
        self._resize(one(objects, self.kind)["spec"])
        command = under_torchrun(MOUNTED_SOURCES) if self.torch else ["python3", f"{MOUNTED_SOURCES}/light.py"]
        for template in pod_templates(objects):
            template["metadata"]["labels"] |= {GROUP: "unattended", RUN: "torchrun"}
            spec = pod_spec(command, folder, self.torch or Path("/usr"))
            spec["containers"][0]["name"] = template["spec"]["containers"][0]["name"]
            spec["containers"][0]["env"].append(field_variable("JOB_NODE", "spec.nodeName"))
            template["spec"] |= spec | {"terminationGracePeriodSeconds": GRACE_SECONDS, "affinity": self.affinity()}
        return objects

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
