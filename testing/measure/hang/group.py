"""Six pods that run job.py on the embedded cluster, and what Fusebox says about them."""

import contextlib
import json
import os
import signal
import subprocess
import threading
import time
from pathlib import Path

import job
from driver import Cluster, Job
from driver.host_pods import group_of, host_spec
from driver.manifests import FUSEBOX_RUN

RANKS = 6
KINDS = [*job.HANGS, "stop"]
# Many agents that start at once starve those that run.
STARTING = threading.Lock()
API = "http://127.0.0.1:7117/v1"


class Group(Job):
    def __init__(self, name, arguments, detection=None, supervisor=None, agent_image=None):
        """With `supervisor`, the job runs under fusebox-run with these options."""
        super().__init__(Cluster(), f"hang-{name}")
        self.arguments, self.events = arguments, []
        supervised = [FUSEBOX_RUN, "--torchrun", *(supervisor or []), "--", "python3", "/hang/job.py"]
        command = [*(["/hang/start"] if supervisor is None else supervised), *arguments]
        with STARTING, contextlib.ExitStack() as unless_started:
            unless_started.push(self)
            self.apply(
                group_of("rank", [self._spec(command, rank) for rank in range(RANKS)], detection=detection or {})
            )
            if agent_image:
                self.kubectl("set", "image", "pods", "--all", f"fusebox-agent={agent_image}")
            self.until("all ranks to work", lambda: self.working_since(0), 600)
            unless_started.pop_all()
        self.stream = subprocess.Popen(self.curl("-N", f"{API}/events"), stdout=subprocess.PIPE, text=True)
        self.cleanup.callback(self.stream.terminate)
        threading.Thread(target=self._read_events, daemon=True).start()

    def _spec(self, command, rank):
        folders = {"/hang": Path(__file__).resolve().parent, "/shared": self.folder}
        spec = host_spec(command, folders, variables={"RANK": rank, "WORLD_SIZE": RANKS, "MASTER_PORT": 29500})
        # Open MPI spins while it waits.
        spec["containers"][0]["resources"]["limits"] = {"cpu": "100m"} if "mpi" in command else {}
        return spec | {"restartPolicy": "Never"}

    def _read_events(self):
        for field, _, value in (line.strip().partition(": ") for line in self.stream.stdout):
            if field == "event":
                name = value
            elif field == "data":
                self.events.append({"name": name, "at": time.time(), **json.loads(value)})

    @property
    def conditions(self):
        """Epoch, status and reason of each version of the condition ApplicationProgressing."""
        statuses = [change.object.get("status", {}) for change in self.history]
        pairs = [(status.get("epoch", 0), each) for status in statuses for each in status.get("conditions", [])]
        return [(0, "", "")] + [
            (e, c["status"], c["reason"]) for e, c in pairs if c["type"] == "ApplicationProgressing"
        ]

    def curl(self, *words):
        """A request to the agent of rank 1."""
        return ["nsenter", "-n", f"-t{self.pid(1)}", "curl", "-s", "--noproxy", "*", "-HFusebox-Client: test", *words]

    def pid(self, rank):
        return self.pids(f"rank-{rank}")[0]

    def log(self, word):
        """Time, rank and detail of the job's log lines with that word."""
        entries = (line.text.split()[1:] for line in self.logs.lines(f" {word} ") if line.text.startswith("job: "))
        return sorted((float(entry[0]), int(entry[1]), entry[3]) for entry in entries if len(entry) == 4)

    def working_since(self, after):
        """When the last rank finished its first step, once all have started after that time."""
        first = {rank: at for at, rank, step in self.log("step") if at > after and step == "0"}
        return len(first) == RANKS and max(first.values())

    def seen(self, name, after=0):
        return [event for event in self.events if event["name"] == name and event["at"] > after]

    def until_progressing(self):
        def is_true_in_an_intact_epoch():
            epoch, status, _ = self.conditions[-1]
            return status == "True" and all(burn["epoch"] < epoch for burn in self.seen("fuse-burnt"))

        self.until("progress", is_true_in_an_intact_epoch)

    def hang(self, rank, kind):
        """Returns when the hang began. A rank that waits in a library call gets there only afterwards."""
        pid, sent = self.pid(rank), time.time()
        os.kill(pid, job.SIGNALS.get(kind, signal.SIGSTOP))
        if kind == "stop":
            return sent
        return self.until("the hang", lambda: [at for at, _, _ in self.log("hangs") if at > sent - 0.01])[0]

    def release(self, rank, kind):
        """Burns the fuse first, as a restart would: a hang that ends by itself is learnt as a pause."""
        self.cluster.output(*self.curl("-X", "POST", f"{API}/groups/rank/signal"))
        self.until("the burn", lambda: self.conditions[-1][2] == "NoTraffic")
        os.kill(self.pid(rank), signal.SIGCONT if kind == "stop" else signal.SIGUSR1)


def named(event):
    return [int(member["name"].removeprefix("rank-")) for member in event["members"]]
