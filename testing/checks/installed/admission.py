"""Dry runs of pods on a real API server, each compared with what kubectl fusebox inject makes of the same pod."""

import json
from dataclasses import dataclass
from pathlib import Path

import yaml
from driver import Cluster, Json
from driver.manifests import GROUP, IMAGE, INJECT

APP = "containers: [{name: app, command: [work]}]"
# By the end of their names, the labels of the namespaces.
NAMESPACES = {"plain": {}, "training": {GROUP: "training"}, "custom": {GROUP: "custom"}, "strict": INJECT}
NAMESPACES["serving"] = {GROUP: "serving"}
NAMESPACES["opted-out"] = {"fusebox.dev/inject": "false"}
NAMESPACES["meshed"] = INJECT | {"istio-injection": "enabled"}
PREFIX = "admission-"
# Admission refuses a pod without an owner if it expects ranks and is not wrapped.
OWNED = "ownerReferences: [{apiVersion: batch/v1, kind: Job, name: o, uid: u}]"
AGENT_FROM = "fusebox.dev/agent-from"


@dataclass
class Admission:
    cluster: Cluster
    plugin: Path

    def __call__(self, labels: str, spec: str = APP, metadata: str = "", namespace: str = "plain") -> Json:
        """Returns the pod as the API server would store it. The parts are YAML in flow style."""
        pod = yaml.safe_load(f"metadata: {{name: p, labels: {{{labels}}}, {metadata}}}\nspec: {{{spec}}}")
        return self.compared(pod, namespace)

    def dry_run(self, pod: Json, namespace: str) -> Json:
        for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
            container.setdefault("image", IMAGE)
        return self.cluster.admit(PREFIX + namespace, pod)

    def inject(self, pod: Json, namespace: str = "plain") -> Json:
        text = json.dumps(pod | {"apiVersion": "v1", "kind": "Pod"})
        return dict(json.loads(self.cluster.output(self.plugin, "inject", "-n", PREFIX + namespace, "-f-", stdin=text)))

    def compared(self, pod: Json, namespace: str) -> Json:
        # The token's volume has a random name.
        pod["spec"]["automountServiceAccountToken"] = False
        admitted = self.dry_run(pod, namespace)
        if admitted["metadata"].get("annotations") != pod["metadata"].get("annotations"):
            injected = self.inject(pod, namespace)
            mark = {AGENT_FROM: "inject"} if agent(admitted) else {}
            # No injection applies to kube-system, so there the API server only fills in the defaults.
            for place in ("kube-system", PREFIX + namespace):
                stored = self.cluster.admit(place, injected)
                assert stored["spec"] == admitted["spec"]
                assert stored["metadata"]["annotations"] == admitted["metadata"]["annotations"] | mark
        return admitted


def agent(pod: Json) -> Json:
    return next((each for each in pod["spec"].get("initContainers", []) if each["name"] == "fusebox-agent"), {})
