"""The job in three pods of the embedded cluster, one on each node.

The test is their controller, and replaces a deleted pod at once, as a Job does. A real Job would count each deletion as
a failure, and wait for up to ten minutes before it creates the next pod.
"""

import json
import os
import re
import shutil
from datetime import datetime
from pathlib import Path
from typing import Any

import cluster
from cluster_client import TIMEOUT, failure_group
from fault_plan import PODS
from running_job import GRACE, SOURCES, RunningJob, variables

NAMESPACE = "fusebox-training"
NODES = Path(os.environ.get("FUSEBOX_STATE", "/var/lib/fusebox")) / "nodes"
# Where a pod finds the job's programs.
MOUNTED_SOURCES = "/job"
# The detection settings of the training samples.
PATIENT = {
    "suspicionTimeoutMilliseconds": 10_000,
    "unresponsiveTimeoutMilliseconds": 60_000,
    "refusedTimeoutMilliseconds": 0,
}


def container_and_volumes(pod, folder, torch_environment):
    """What a pod needs to run the job with this machine's PyTorch, except for the command."""
    mounts, volumes = cluster.mounts(MOUNTED_SOURCES.lstrip("/"), SOURCES)
    path = f"{torch_environment}/bin:/usr/bin:/bin"
    for volume, prefix in cluster.python_folders(torch_environment / "bin").items():
        mounts.append({"name": volume, "mountPath": prefix, "readOnly": True})
        volumes.append({"name": volume, "hostPath": {"path": prefix}})
    mounts += [{"name": "shared", "mountPath": "/shared"}, {"name": "tmp", "mountPath": "/scratch"}]
    volumes += [{"name": "shared", "hostPath": {"path": str(folder)}}, {"name": "tmp", "emptyDir": {}}]
    # The image has neither users nor /tmp.
    environment = {"PATH": path, "USER": "train", "HOME": "/scratch", "TMPDIR": "/scratch"}
    environment |= variables(pod, "/shared", "eth0")
    container = {
        "name": "train",
        "image": cluster.IMAGE,
        "imagePullPolicy": "Never",
        "env": [{"name": key, "value": value} for key, value in environment.items()],
        "volumeMounts": mounts,
        # Less than the agent's request, so that the imports of a restart do not starve the agent.
        "resources": {"requests": {"cpu": "20m"}},
    }
    return container, volumes


class ClusterJob(RunningJob):
    def __init__(self, folder, kube, torch_environment):
        super().__init__(folder)
        self.kube = kube
        self._torch_environment = torch_environment
        self._command = []
        self._created = 0
        self._open_logs = {}

    def start(self, command, ranks_per_pod, options, detection=None):
        self.ranks_per_pod = ranks_per_pod
        supervisor = ["/var/run/fusebox/bin/fusebox-run", "--torchrun", f"--grace={GRACE}", "--restarts=1000"]
        self._command = [*supervisor, *options, "--", *command]
        labels = {"fusebox.dev/inject": "true"}
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE, "labels": labels}}
        group = failure_group("train", selector={"matchLabels": {"app": "train"}}, minMembers=PODS)
        if detection:
            group["spec"]["detection"] = detection
        self.kube.apply(NAMESPACE, namespace, group)
        self.kubectl("wait", "--for=create", "serviceaccount/default", TIMEOUT)
        self.until("the API server to inject the agent", self.injected_image)
        self.pods = [self.create_pod(index) for index in range(PODS)]

    def kubectl(self, *words, stdin=""):
        return self.kube.kubectl("-n", NAMESPACE, *words, stdin=stdin)

    def get(self, *words):
        return self.kube.get("-n", NAMESPACE, *words)

    def injected_image(self):
        """The image of the agent that a new pod would get. A new or changed policy takes a moment to apply."""
        manifest = json.dumps(self._manifest("trial", 0))
        pod = json.loads(self.kubectl("create", "--dry-run=server", "--output=json", "-f", "-", stdin=manifest))
        return next((agent["image"] for agent in pod["spec"].get("initContainers", [])), "")

    def create_pod(self, index):
        """Returns the name. Ranks follow the names, so the first pod always has rank 0."""
        self._created += 1
        name = f"train-{index}-{self._created}"
        self.kube.apply(NAMESPACE, self._manifest(name, index))
        return name

    def _manifest(self, name, index):
        container, volumes = container_and_volumes(name, self.folder, self._torch_environment)
        spec = {
            "nodeName": f"node{index + 1}",
            "containers": [container | {"command": self._command}],
            "volumes": volumes,
            "restartPolicy": "OnFailure",
            "terminationGracePeriodSeconds": 30,
        }
        return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "train"}}, "spec": spec}

    def output(self, pod):
        files = sorted(NODES.glob(f"*/pod-logs/{NAMESPACE}_{pod}_*/train/*.log"), key=lambda file: int(file.stem))
        return files[-1].read_text(errors="replace") if files else ""

    def burns(self, pod: str, epoch: int) -> list[float]:
        """When the pod's agents have logged the burn of that epoch, in seconds of the wall clock."""
        files = NODES.glob(f"*/pod-logs/{NAMESPACE}_{pod}_*/fusebox-agent/*.log")
        text = "".join(file.read_text(errors="replace") for file in files)
        stamps = re.findall(rf"(\S+) WARNING {NAMESPACE}/train#{epoch} fuse burnt: ", text)
        return sorted(datetime.fromisoformat(stamp).timestamp() for stamp in stamps)

    def fault(self, *words: str) -> dict[str, Any]:
        """Makes a fault of the cluster, and returns its record."""
        return json.loads(self.kube.output("./fusebox", "cluster", "fault", *words, "--json"))

    def has_succeeded(self):
        phases = {pod["metadata"]["name"]: pod["status"]["phase"] for pod in self.get("pods")["items"]}
        return all(phases[pod] == "Succeeded" for pod in self.pods)

    def hold_logs(self):
        """Opens the containers' logs, so that close() can still read those that the kubelet removes."""
        for namespace in (NAMESPACE, "fusebox-system"):
            for path in set(NODES.glob(f"*/pod-logs/{namespace}_*/*/*.log")) - self._open_logs.keys():
                try:
                    self._open_logs[path] = path.open("rb")
                except FileNotFoundError:
                    continue

    def close(self):
        """Heals all faults, copies the containers' logs and the namespace's objects to the folder, and ends the job."""
        self.kube.output("./fusebox", "cluster", "fault", "heal")
        self.hold_logs()
        for path, file in self._open_logs.items():
            pod = path.parents[1].name.split("_")[1]
            with file, open(self.folder / f"{pod}.{path.parent.name}.{path.name}", "wb") as copy:
                shutil.copyfileobj(file, copy)
        state = self.kube.run("kubectl", "-n", NAMESPACE, "get", "fgrp,pods,events", "--output=yaml")
        (self.folder / "objects.yaml").write_text(state.stdout + state.stderr)
        self.kubectl("delete", "pods", "--all", "--grace-period=1")
        self.kube.kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found")
