"""What all programs share: their data, the time that a step takes, and the end of each step and of the run."""

import hashlib
import os
import random
import sys
import threading
import time
from collections.abc import Iterable
from typing import Any

import faults
import pauses
import torch
import torch.distributed as dist

WIDTH = 64
BATCH = 8
WITH_PAUSES = "JOB_PAUSES" in os.environ
# The first steps import and allocate, so they are not timed.
_UNTIMED_STEPS = 5


class Rows(torch.utils.data.Dataset):
    def __init__(self, size: int = 100_000) -> None:
        self._size = size

    def __len__(self) -> int:
        return self._size

    def __getitem__(self, index: int) -> Any:
        faults.reach("loader")
        return torch.randn(WIDTH)


def loader(size: int = 100_000) -> Any:
    return torch.utils.data.DataLoader(Rows(size), batch_size=BATCH, num_workers=1)


def wanted() -> int:
    return _UNTIMED_STEPS + int(os.environ.get("JOB_STEPS", 1_000_000))


def seed() -> None:
    random.seed(1)
    torch.manual_seed(1)


def network() -> Any:
    return torch.nn.Sequential(torch.nn.Linear(WIDTH, 128), torch.nn.ReLU(), torch.nn.Linear(128, WIDTH))


def slow_down(layer: Any, share: float = 1) -> None:
    """Lets the layer take that share of a step, and makes its two passes places for a hang."""

    def work(place: str) -> None:
        faults.reach(place)
        # The sleep stands for the time on an accelerator.
        time.sleep(float(os.environ.get("JOB_DEVICE_SECONDS", 0.3)) * share / 2)

    def after_forward(_layer: Any, _inputs: Any, output: Any) -> None:
        work("forward")
        if output.requires_grad:
            output.register_hook(lambda _: work("backward"))

    layer.register_forward_hook(after_forward)


class Steps:
    """Counts and times one rank's steps."""

    def __init__(self) -> None:
        self._count = 0
        self._began = _clocks()

    def end_step(self) -> None:
        fault = faults.reach("barrier")
        if fault == "other":
            dist.all_reduce(torch.zeros(1))
        elif fault == "open":
            _unanswered = dist.irecv(torch.zeros(1), (dist.get_rank() + 1) % dist.get_world_size(), tag=7)
            time.sleep(86_400)
        elif fault != "skip":
            dist.barrier()
        self._count += 1
        if self._count == 1 and "JOB_SIDE_GROUP" in os.environ:
            threading.Thread(target=_keep_busy, args=[dist.new_group()], daemon=True).start()
        if self._count == _UNTIMED_STEPS:
            faults.log("trains")
            self._began = _clocks()
        if WITH_PAUSES:
            pauses.after_step(self._count)
        faults.reach("between")

    def end_run(self, parameters: Iterable[Any]) -> None:
        spent = {clock: now - self._began[clock] for clock, now in _clocks().items()}
        # The random numbers differ if the probe has drawn one.
        digest = hashlib.sha256(repr((random.random(), torch.rand(1).item())).encode())
        for parameter in parameters:
            local = parameter.to_local() if hasattr(parameter, "to_local") else parameter
            digest.update(local.detach().numpy().tobytes())
        faults.log("finished", weights=digest.hexdigest(), steps=self._count - _UNTIMED_STEPS, **spent)
        dist.barrier()
        if os.environ.get("JOB_ENDING") == "raise":
            raise RuntimeError("the measurement asked for an error")
        if os.environ.get("JOB_ENDING") == "exit":
            sys.exit(3)
        dist.destroy_process_group()


def _keep_busy(group: Any) -> None:
    while True:
        dist.all_reduce(torch.zeros(1), group=group)
        time.sleep(0.5)


def _clocks() -> dict[str, float]:
    """Seconds on the wall, of this process's CPU, and of the CPU of the probe's thread."""
    probe = 0.0
    for thread, innermost in sys._current_frames().items():
        frame: Any = innermost
        while frame and not frame.f_globals.get("__name__", "").startswith("fusebox_"):
            frame = frame.f_back
        if frame and thread != threading.get_ident():
            probe += time.clock_gettime(time.pthread_getcpuclockid(thread))
    return {"seconds": time.monotonic(), "process_cpu": time.process_time(), "probe_cpu": probe}
