"""The pauses of a healthy job. Each rank logs when it leaves the collective operations, and when it comes back."""

import random
import time

import faults
import torch
import torch.distributed as dist

_STEPS_BETWEEN = 60


def after_step(step: int) -> None:
    number, rest = divmod(step, _STEPS_BETWEEN)
    if rest:
        return
    kind, work = list(_WORK.items())[number % len(_WORK)]
    # All ranks draw the same length, and then differ by up to a fifth.
    seconds = random.Random(number).uniform(5, 25) * random.Random(f"{number} {dist.get_rank()}").uniform(0.8, 1)
    if kind != "checkpoint" or dist.get_rank() == 0:
        faults.log("pauses", kind=kind)
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            work()
        faults.log("resumes", kind=kind)
    dist.all_reduce(torch.zeros(1))


def _save() -> None:
    torch.save(torch.zeros(250_000), faults.FOLDER / "checkpoint.pt")
    time.sleep(1)


def _compute() -> None:
    torch.ones(200, 200).matrix_power(2)


def _evaluate() -> None:
    _compute()
    time.sleep(0.1)


_WORK = {"computation": _compute, "checkpoint": _save, "evaluation": _evaluate}
