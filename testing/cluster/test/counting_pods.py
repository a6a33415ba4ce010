"""Three pods for the cluster's tests of itself, and requests from their networks."""

import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from driver import Cluster, Json, until
from driver.cluster import TIMEOUT
from driver.host import proc
from driver.manifests import IMAGE, manifest
from driver.waiting import WAIT_SECONDS
from embedded import archive, cgroups, record
from embedded.faults import target
from embedded.layout import STATE

# How long nothing must arrive to count as silence.
SILENCE_SECONDS = 2
ON_HOST: list[str] = []

_NODE_OF_POD = {"one": "node1", "two": "node1", "three": "node2"}
_APPLETS = ("sh", "cat", "date", "echo", "httpd", "nslookup", "ps", "sleep", "usleep")
# Each pod serves its name over HTTP, and counts up in its log.
_SCRIPT = "echo $HOSTNAME >/index.html; httpd -h / -p 8080; i=0; while :; do i=$((i+1)); echo $i; usleep 50000; done"
_REQUEST = """
import socket, sys
try:
    connection = socket.create_connection((sys.argv[1], int(sys.argv[2])), float(sys.argv[3]))
    connection.sendall(b"GET /index.html HTTP/1.0\\r\\n\\r\\n")
    print("answered" if connection.recv(99) else "closed")
except TimeoutError:
    print("silence")
except OSError as failure:
    print(failure)
"""


@dataclass(frozen=True)
class Pod:
    name: str
    node: str
    address: str

    @property
    def target(self) -> str:
        return f"pod/default/{self.name}"


class CountingCluster(Cluster):
    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.folder = folder

    def attempt(self, *words: str, state: object = STATE) -> subprocess.CompletedProcess[str]:
        """Runs a command of ./fusebox cluster that may fail."""
        return self.run("env", f"FUSEBOX_STATE={state}", "./fusebox", "cluster", *words)

    def up(self) -> None:
        """Provides a healthy cluster of three nodes, without faults."""
        found = record.read()
        if found is not None and found.node_count != 3:
            self.control("down")
        self.control("up", "--nodes", "3")

    def create(self, kind: str, name: str, spec: Json, **labels: str) -> None:
        self.apply("default", manifest("v1", kind, name, **spec) | {"metadata": {"name": name, "labels": labels}})

    def wait(self, what: str, condition: str) -> None:
        self.kubectl("wait", what, f"--for={condition}", TIMEOUT)

    def image(self, content: str = "") -> Path:
        """A busybox image with that text in the file /content."""
        marker = self.folder / "content"
        marker.write_text(content)
        path = self.folder / "busybox.tar"
        files = {"bin/busybox": Path("/bin/busybox"), "content": marker, "tmp/empty": marker}
        archive.write(path, IMAGE, files, ["/bin/sh"], {f"bin/{name}": "busybox" for name in _APPLETS})
        return path

    def pods(self) -> list[Pod]:
        """Provides the pods one, two and three. A pod that was ever killed is replaced: its kubelet backs off."""
        found = self._pods()
        missing = [name for name in _NODE_OF_POD if name not in found or not _is_untouched(found[name])]
        if missing:
            self.control("load", self.image())
            self.kubectl("delete", "pod", *missing, "--ignore-not-found", "--grace-period=1")
        for name in missing:
            self.create("Pod", name, _pod_spec(_NODE_OF_POD[name]), app="counter")
        for name in missing:
            self.wait(f"pod/{name}", "condition=Ready")
            self.wait_until_counting(name)
        found = self._pods() if missing else found
        return [Pod(name, node, found[name]["status"]["podIP"]) for name, node in _NODE_OF_POD.items()]

    def restarts(self, pod: str) -> int:
        return int(
            self.kubectl("get", "pod", pod, "--output=jsonpath={.status.containerStatuses[0].restartCount}") or 0
        )

    def wait_until_counting(self, pod: str) -> None:
        """Returns when the pod's log has grown."""
        before = self.kubectl("logs", pod, "--tail=1")
        until(f"the log of {pod} grows", lambda: self.kubectl("logs", pod, "--tail=1") != before)

    def processes(self, pod: Pod) -> list[int]:
        """The pids of the pod's processes, the oldest first. The oldest belongs to the sandbox."""
        return sorted(cgroups.processes(target.find(record.read(), pod.target).cgroup), key=_start_ticks)

    def in_pod(self, pod: Pod) -> list[str]:
        """The words that run a command in the pod's network."""
        return ["nsenter", f"--net=/proc/{self.processes(pod)[0]}/ns/net", "--"]

    def mark_as_killed(self, pod: Pod) -> None:
        """Makes the next call of pods() replace this pod, also if its status does not show the kill yet."""
        self.kubectl("label", "--overwrite", "pod", pod.name, "killed=true")

    def _pods(self) -> dict[str, Any]:
        return {item["metadata"]["name"]: item for item in self.get("pods")["items"]}


def _is_untouched(pod: dict[str, Any]) -> bool:
    status = pod["status"].get("containerStatuses", [{}])[0]
    return "killed" not in pod["metadata"]["labels"] and status.get("ready") and status["restartCount"] == 0


def request(network: list[str], address: str, port: int = 8080, seconds: float = WAIT_SECONDS) -> str:
    """Sends an HTTP request. Returns `answered`, `closed`, `silence` or the error."""
    command = [*network, sys.executable, "-c", _REQUEST, address, str(port), str(seconds)]
    return subprocess.run(command, check=True, capture_output=True, text=True, timeout=2 * seconds + 60).stdout.strip()


def answers(network: list[str], address: str, port: int = 8080) -> bool:
    return request(network, address, port) == "answered"


def is_silent(network: list[str], address: str, port: int = 8080) -> bool:
    return request(network, address, port, SILENCE_SECONDS) == "silence"


def process_fields(pid: int) -> list[str]:
    """The fields of /proc/PID/stat after the name, beginning with the state. Empty if the process is gone."""
    return proc(pid, "stat").rpartition(")")[2].split()


def _start_ticks(pid: int) -> int:
    fields = process_fields(pid)
    return int(fields[19]) if fields else sys.maxsize


def _pod_spec(node: str) -> dict[str, object]:
    container = {
        "name": "counter",
        "image": IMAGE,
        "imagePullPolicy": "Never",
        "command": ["sh", "-c", _SCRIPT],
        "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1},
    }
    return {"nodeName": node, "terminationGracePeriodSeconds": 0, "containers": [container]}
