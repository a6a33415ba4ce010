"""The job under Fusebox: an Indexed Job on the embedded cluster, with a pod on each node."""

import json
import os
import re
import shutil
import uuid
from pathlib import Path
from subprocess import CalledProcessError
from typing import Any

import cluster
from setups import PROGRAMS, RANKS, Setup
from started_job import VARIABLES

NAMESPACE = "fusebox-rivals"
_NODES = Path(os.environ.get("FUSEBOX_STATE", "/var/lib/fusebox")) / "nodes"


def kubectl(*words: str) -> str:
    return cluster.kubectl("--namespace", NAMESPACE, *words)


def prepare_cluster() -> None:
    """Uses the cluster and its operator if they run, and otherwise starts them."""
    try:
        cluster.fusebox("cluster", "status")
    except CalledProcessError:
        cluster.fusebox("cluster", "up")
    cluster.begin()
    if not cluster.kubectl("get", "deployments", "--namespace=fusebox-system", "--output=name"):
        cluster.fusebox("images")
        cluster.install()
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    kubectl("wait", "--for=create", "serviceaccount/default")
    trial = ["run", "trial", "--image=none", "--labels=fusebox.dev/group=training", "--dry-run=server", "--output=json"]
    cluster.until("the API server to inject the agent", lambda: "fusebox-agent" in kubectl(*trial), 120)


class FuseboxJob:
    def __init__(self, setup: Setup, folder: Path, torch: Path) -> None:
        self._setup = setup
        self._folder = folder
        self._torch = torch
        self._name = f"train-{uuid.uuid4().hex[:6]}"
        self._selector = f"--selector=fusebox.dev/workload={self._name}"
        self._configured = not setup.group
        self._epoch = 0
        self._fault_id = ""

    def start(self) -> None:
        labels = {"app": self._name}
        command = ["python3", f"/programs/{self._setup.program}"]
        if self._setup.words:
            metadata = {"name": self._name, "labels": labels}
            group = {"metadata": metadata, "spec": {"selector": {"matchLabels": labels}, "minMembers": RANKS}}
            cluster.apply({"apiVersion": "fusebox.dev/v1alpha1", "kind": "FailureGroup", **group}, namespace=NAMESPACE)
            self._selector = f"--selector=app={self._name}"
            labels["fusebox.dev/inject"] = "true"
            command = ["/var/run/fusebox/bin/fusebox-run", *self._setup.words, "--", *command]
        else:
            labels |= {"fusebox.dev/group": "training", "fusebox.dev/run": "torchrun"}
        template = {"metadata": {"labels": labels}, "spec": self._pod(command)}
        spec = {"completionMode": "Indexed", "completions": RANKS, "parallelism": RANKS, "template": template}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": self._name}, "spec": spec}
        cluster.apply(job, namespace=NAMESPACE)

    def _pod(self, command: list[str]) -> dict[str, object]:
        mounts, volumes = cluster.mounts("programs", PROGRAMS)
        for name, path in (cluster.python_folders(self._torch / "bin") | {"job": str(self._folder)}).items():
            mounts.append({"name": name, "mountPath": path, "readOnly": name != "job"})
            volumes.append({"name": name, "hostPath": {"path": path}})
        # The image has neither users nor /tmp.
        variables = VARIABLES | {"USER": "train", "TMPDIR": "/dev/shm", "JOB_FOLDER": str(self._folder)}
        variables["PATH"] = f"{self._torch}/bin:/usr/bin:/bin"
        host = {"name": "JOB_HOST", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}
        container = {
            "name": "train",
            "image": cluster.IMAGE,
            "imagePullPolicy": "Never",
            "command": command,
            "env": [host, *({"name": name, "value": value} for name, value in variables.items())],
            "volumeMounts": mounts,
            "resources": {"requests": {"cpu": "20m"}},
        }
        apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": self._name}}}
        affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
        return {"containers": [container], "volumes": volumes, "restartPolicy": "Never", "affinity": affinity}

    def _group(self) -> Any:
        return json.loads(kubectl("get", "failuregroups", self._selector, "--output=json"))["items"][0]

    def _logs(self, container: str) -> list[Path]:
        return list(_NODES.glob(f"*/pod-logs/{NAMESPACE}_{self._name}-*/{container}/*.log"))

    def is_prepared(self) -> bool:
        if "--warm" in self._setup.words:
            texts = [file.read_text(errors="replace") for file in self._logs("train")]
            if not all("is ready, with" in text.rpartition("fusebox-run: rank ")[2] for text in texts):
                return False
        group = self._group()
        # With a lower minMembers from the beginning, the job would start before its last pod.
        if not self._configured:
            patch = json.dumps({"spec": self._setup.group})
            kubectl("patch", "failuregroup", group["metadata"]["name"], "--type=merge", "--patch", patch)
            self._configured = True
            return False
        true = {each["type"] for each in group["status"]["conditions"] if each["status"] == "True"}
        return {"Ready", "ApplicationProgressing"} <= true

    def mark(self) -> None:
        self._epoch = self._group()["status"]["epoch"]

    def break_host(self, fault: str, host: str) -> float:
        record = json.loads(cluster.fusebox("cluster", "fault", fault, f"pod/{NAMESPACE}/{host}", "--json"))
        self._fault_id = record["id"]
        return int(record["doneNanos"]) / 1e9

    def blamed(self, fault: str) -> set[str]:
        status = self._group()["status"]
        (self._folder / f"status-after-{fault}.json").write_text(json.dumps(status, indent=2))
        messages = " ".join(each["message"] for each in status.get("incidents", []) if each["epoch"] >= self._epoch)
        return set(re.findall(rf"{self._name}-\d+-\w+", messages) or status.get("hang", {}).get("pods", []))

    def close(self) -> None:
        try:
            for file in self._logs("*"):
                shutil.copy(file, self._folder / f"{file.parents[1].name.split('_')[1]}.{file.parent.name}.{file.name}")
            kubectl("delete", f"job/{self._name}", f"failuregroup/{self._name}", "--ignore-not-found", "--wait=false")
        finally:
            if self._fault_id:
                cluster.fusebox("cluster", "fault", "heal", "--id", self._fault_id)
