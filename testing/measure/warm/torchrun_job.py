"""The job under each setup, and the kill of one of its ranks."""

import os
import signal
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from driver import ROOT, Job
from driver.host import proc, processes_in
from driver.host_pods import host_spec
from driver.logs import Line
from driver.manifests import GROUP, TRAINING, Json, batch_job, headless_service
from driver.waiting import until

RELEASE = "0.3.0"
# The options of the label fusebox.dev/run: torchrun. That release does not read the annotation.
_RELEASED = (
    "/released/fusebox-run --torchrun --watch-ranks --agent-wait=5m --restarts=3 --grace=30s --wait-for-all"
    " --wait=24h --warm --"
)
_OWN_RESTARTS = (
    "--max-restarts=9 --nnodes=2 --rdzv-backend=c10d --rdzv-endpoint=train-0.train:29400 --rdzv-id=train"
    " --rdzv-conf=is_host=$((1 - JOB_COMPLETION_INDEX)) --local-addr=$POD_IP"
)


@dataclass(frozen=True)
class Setup:
    title: str
    labels: Json = field(default_factory=dict)
    is_warm: bool = False
    is_released: bool = False


SETUPS = {
    "alone": Setup("torchrun alone, with --max-restarts"),
    "cold": Setup("the labels", TRAINING),
    "warm": Setup("the labels, and --warm", TRAINING, is_warm=True),
    f"warm-{RELEASE}": Setup(f"--warm of {RELEASE}", {GROUP: "training"}, is_warm=True, is_released=True),
}


class Restart(NamedTuple):
    seconds: float
    processor_seconds: float
    # Just before the kill.
    mebibytes: float


class TorchrunJob:
    def __init__(self, job: Job, setup: Setup, ranks: int) -> None:
        self._job, self._setup, self._ranks = job, setup, ranks
        self._pod_ids: set[str] = set()

    def start(self, torch: Path, released: Path, script: bool) -> None:
        setup = self._setup
        line = f"torchrun --nproc-per-node=$((JOB_COMPLETION_INDEX ? {self._ranks} : 1))"
        line += f" {'' if setup.labels else _OWN_RESTARTS} /job/many_ranks.py"
        command = ["sh", "-c", f"set -e; {line}; echo finished" if script else f"exec {line}"]
        # In a shared store, the ranks that torchrun itself restarts read the addresses of the last attempt, and fail.
        variables = {} if setup.labels else {"TORCH_DISABLE_SHARE_RDZV_TCP_STORE": 1}
        folders = {"/job": ROOT / "testing/training/job", "/released": released}
        workload = batch_job("train", 2, "", setup.labels | {"app": "train"}, backoffLimit=1)
        template = workload["spec"]["template"]
        wrapper = _RELEASED.split() if setup.is_released else []
        template["spec"] |= host_spec(wrapper + command, folders, torch, variables) | {"subdomain": "train"}
        if setup.is_warm:
            template["metadata"]["annotations"] = {"fusebox.dev/run-options": "--warm"}
        service = headless_service("train")
        service["spec"]["publishNotReadyAddresses"] = True
        self._job.apply([service, workload])

    def kill_rank(self) -> Restart:
        victim = next(line for line in self._first_steps(after=0) if line.pod.startswith("train-1-"))
        if self._setup.is_warm:
            # Each rank and both launchers have a successor.
            self._job.until("the successors", lambda: len(self._job.logs.lines("is ready, with")) >= self._ranks + 3)
        processes = _command_processes(victim.uid)
        pid = next(pid for pid in processes if _field(pid, "status", "NSpid:")[-1:] == victim.text.split()[-1:])
        kibibytes = sum(int(value) for pid in processes for value in _field(pid, "smaps_rollup", "Pss_Anon:")[:1])
        used, killed = _processor_seconds(victim.uid), time.time()
        os.kill(pid, signal.SIGKILL)
        steps = self._first_steps(after=killed)
        if self._setup.is_warm and not all(" warm " in line.text for line in steps):
            raise ChildProcessError(f"a rank has started without its successor; see {self._job.folder}")
        return Restart(steps[-1].at - killed, _processor_seconds(victim.uid) - used, kibibytes / 1024)

    def await_end(self) -> None:
        """Call it after the job is closed, so that the next one has the machine to itself."""
        until("the pods to end", lambda: not any(map(processes_in, self._pod_ids)))

    def _first_steps(self, after: float) -> list[Line]:
        """Waits until all ranks train, and returns the latest first step of each."""
        size = self._ranks + 1
        self._job.until("all ranks", lambda: len(self._job.logs.lines(" trains ", after=after)) >= size)
        steps = self._job.logs.lines(" trains ", after=after)[-size:]
        self._pod_ids |= {line.uid for line in steps}
        return steps


def _command_processes(pod_id: str) -> list[int]:
    return [pid for pid in processes_in(pod_id) if not proc(pid, "comm").startswith(("java", "sensor", "respawn"))]


def _processor_seconds(pod_id: str) -> float:
    """A process's figures include those of the children that it has reaped."""
    rows = (proc(pid, "stat").rpartition(")")[2].split() for pid in _command_processes(pod_id))
    return sum(int(ticks) for row in rows for ticks in row[11:15]) / os.sysconf("SC_CLK_TCK")


def _field(pid: int, file: str, name: str) -> list[str]:
    return proc(pid, file).partition(name)[2].partition("\n")[0].split()
