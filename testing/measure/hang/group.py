"""Six pods that run job.py on the embedded cluster, and what Fusebox says about them."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import threading
import time

import cluster
import job
from cluster import kubectl

HERE = pathlib.Path(__file__).resolve().parent
STATE = pathlib.Path(os.environ.get("FUSEBOX_STATE", "/var/lib/fusebox"))
RANKS = 6
KINDS = [*job.HANGS, "stop"]
# Many agents that start at once starve those that run.
STARTING = threading.Lock()
API = "http://127.0.0.1:7117/v1"


class Group:
    def __init__(self, name, arguments, hang=None, supervisor=None, agent_image=None):
        """With `supervisor`, the job runs under fusebox-run with these options."""
        self.namespace = f"fusebox-hang-{name}"
        self.arguments, self.settings, self.supervisor, self.agent_image = arguments, hang, supervisor, agent_image
        self.events = []
        self.conditions = [(0, "", "")]
        self.cleanup = contextlib.ExitStack()

    def __enter__(self):
        with STARTING, self.cleanup:
            meeting = tempfile.mkdtemp(dir=STATE)
            self.cleanup.callback(shutil.rmtree, meeting)
            self.cleanup.callback(kubectl, "delete", "namespace", self.namespace, "--ignore-not-found", check=False)
            self.create(meeting)
            self.until("all ranks to work", lambda: self.working_since(0), 600)
            self.follow(
                ["kubectl", "-n", self.namespace, "get", "fgrp", "job", "--watch", "-o", 'jsonpath={.status}{"\\n"}'],
                self.read_conditions,
            )
            self.follow(self.curl("-N", f"{API}/events"), self.read_events)
            self.cleanup = self.cleanup.pop_all()
        return self

    def __exit__(self, *_):
        self.cleanup.close()

    def create(self, meeting):
        kubectl("delete", "namespace", self.namespace, "--ignore-not-found")
        spec = {
            "selector": {"matchLabels": {"app": "job"}},
            "minMembers": RANKS,
            "detection": {"hang": self.settings} if self.settings else {},
        }
        self.apply(
            {
                "apiVersion": "v1",
                "kind": "Namespace",
                "metadata": {"name": self.namespace, "labels": {"fusebox.dev/inject": "true"}},
            },
            {"apiVersion": "fusebox.dev/v1alpha1", "kind": "FailureGroup", "metadata": {"name": "job"}, "spec": spec},
        )
        self.kubectl("wait", "--for=create", "serviceaccount/default")
        self.apply(*(self.pod(rank, meeting) for rank in range(RANKS)))
        if self.agent_image:
            self.kubectl("set", "image", "pods", "--all", f"fusebox-agent={self.agent_image}")

    def pod(self, rank, meeting):
        mounts, volumes = cluster.mounts("hang", HERE)
        variables = {
            "PATH": "/usr/bin:/bin",
            "HOME": "/tmp",
            "RANK": rank,
            "WORLD_SIZE": RANKS,
            "GLOO_SOCKET_IFNAME": "eth0",
            "OMP_NUM_THREADS": 1,
        }
        variables |= {"MASTER_PORT": 29500, "HANG_POD": f"{self.namespace}/{rank}"}
        start = ["/hang/start"]
        if self.supervisor is not None:
            start = [
                "/var/run/fusebox/bin/fusebox-run",
                "--torchrun",
                *self.supervisor,
                "--",
                "python3",
                "/hang/job.py",
            ]
        container = {
            "name": "job",
            "image": cluster.IMAGE,
            "command": start + self.arguments,
            "env": [{"name": name, "value": str(value)} for name, value in variables.items()]
            + [{"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}],
            "volumeMounts": [
                *mounts,
                {"name": "meeting", "mountPath": "/meeting"},
                {"name": "tmp", "mountPath": "/tmp"},
            ],
            # Open MPI spins while it waits.
            "resources": {"requests": {"cpu": "20m"}, "limits": {"cpu": "100m"} if "mpi" in self.arguments else {}},
        }
        volumes += [{"name": "meeting", "hostPath": {"path": meeting}}, {"name": "tmp", "emptyDir": {}}]
        spec = {
            "containers": [container],
            "volumes": volumes,
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 1,
        }
        spec["nodeName"] = f"node{rank % 3 + 1}"
        return {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": f"rank-{rank}", "labels": {"app": "job"}},
            "spec": spec,
        }

    def kubectl(self, *words):
        return kubectl("-n", self.namespace, *words)

    def apply(self, *objects):
        cluster.apply(*objects, namespace=self.namespace)

    def follow(self, command, read):
        process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        self.cleanup.callback(process.terminate)
        threading.Thread(target=read, args=[process.stdout], daemon=True).start()
        self.followed = process

    def read_conditions(self, lines):
        for status in (json.loads(line) for line in lines if line.strip()):
            progress = (each for each in status.get("conditions", []) if each["type"] == "ApplicationProgressing")
            self.conditions += [(status.get("epoch", 0), each["status"], each["reason"]) for each in progress]

    def read_events(self, lines):
        name = ""
        for line in lines:
            field, _, value = line.strip().partition(": ")
            if field == "event":
                name = value
            elif field == "data":
                self.events.append({"name": name, "at": time.time(), **json.loads(value)})

    def curl(self, *words):
        """A request to the agent of rank 1."""
        return [
            "nsenter",
            "-n",
            "-t",
            str(self.pid(1)),
            "curl",
            "-s",
            "--noproxy",
            "*",
            "-H",
            "Fusebox-Client: test",
            *words,
        ]

    def pid(self, rank):
        marker = f"HANG_POD={self.namespace}/{rank}\0".encode()
        return next(pid for pid in processes("python3") if marker in read(pid, "environ"))

    def log(self, word):
        """Time, rank and detail of the job's log lines with that word."""
        lines = (
            line
            for file in STATE.glob(f"nodes/*/pod-logs/{self.namespace}_*/job/*.log")
            for line in file.read_text().splitlines()
        )
        entries = (line.partition(" F job: ")[2].split() for line in lines if f" {word} " in line)
        return sorted((float(entry[0]), int(entry[1]), entry[3]) for entry in entries if len(entry) == 4)

    def working_since(self, after):
        """When the last rank finished its first step, once all have started after that time."""
        first = {rank: at for at, rank, step in self.log("step") if at > after and step == "0"}
        return len(first) == RANKS and max(first.values())

    def seen(self, name, after=0):
        return [event for event in self.events if event["name"] == name and event["at"] > after]

    def until(self, what, condition, seconds=180):
        return cluster.until(
            what, condition, seconds, lambda: f"the condition in {self.namespace} is {self.conditions[-1]}"
        )

    def until_progressing(self):
        """Waits for the condition True in an epoch that has not burnt."""
        self.until(
            "progress",
            lambda: (
                self.conditions[-1][1] == "True"
                and all(burn["epoch"] < self.conditions[-1][0] for burn in self.seen("fuse-burnt"))
            ),
        )

    def hang(self, rank, kind):
        """Returns when the hang began. A rank that waits in a library call gets there only afterwards."""
        pid, sent = self.pid(rank), time.time()
        os.kill(pid, job.SIGNALS.get(kind, signal.SIGSTOP))
        return (
            sent
            if kind == "stop"
            else self.until("the hang", lambda: [at for at, _, _ in self.log("hangs") if at > sent - 0.01])[0]
        )

    def release(self, rank, kind):
        """Burns the fuse first, as a restart would: a hang that ends by itself is learnt as a pause."""
        subprocess.run(self.curl("-X", "POST", f"{API}/groups/job/signal"), stdout=subprocess.DEVNULL, check=True)
        self.until("the burn", lambda: self.conditions[-1][2] == "NoTraffic")
        os.kill(self.pid(rank), signal.SIGCONT if kind == "stop" else signal.SIGUSR1)


def read(pid, file):
    try:
        return pathlib.Path(f"/proc/{pid}/{file}").read_bytes()
    except OSError:
        return b""


def processes(*names):
    return [int(pid) for pid in os.listdir("/proc") if pid.isdigit() and read(pid, "comm").decode().strip() in names]


def named(event):
    return [int(member["name"].removeprefix("rank-")) for member in event["members"]]
