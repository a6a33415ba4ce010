"""What the three programs of the drained job share. They save only on SIGTERM, so a lost save loses all steps."""

import os
import signal
import time
from types import FrameType

import torch
from events import Log

STEP_SECONDS = float(os.environ.get("JOB_STEP_SECONDS", "0.1"))
# What the ranks exchange in each step, for a case in which the network matters.
GRADIENT_BYTES = int(os.environ.get("JOB_GRADIENT_BYTES", "0"))
# Longer than the job's --grace.
SAVE_SECONDS = 3


def open_log(rank: int) -> Log:
    return Log(f"rank {rank}")


def log_signals(log: Log) -> None:
    """Adds a line for each SIGTERM to what the program's own handler does."""
    handler = signal.getsignal(signal.SIGTERM)
    assert callable(handler)

    def log_and_handle(number: int, frame: FrameType | None) -> None:
        log.write("signal")
        handler(number, frame)

    signal.signal(signal.SIGTERM, log_and_handle)


def at_any_rank(condition: bool) -> bool:
    count = torch.tensor(int(condition))
    torch.distributed.all_reduce(count)
    return bool(count)


def end_step(log: Log, step: int) -> bool:
    """Returns whether the test lets the job finish."""
    log.write("step", step)
    time.sleep(STEP_SECONDS)
    if GRADIENT_BYTES:
        torch.distributed.all_reduce(torch.zeros(GRADIENT_BYTES // 4))
    finishes = at_any_rank(os.path.exists(log.folder / "finish"))
    if finishes:
        log.write("finished", step)
    return finishes


def slow_down_save(log: Log, step: int) -> None:
    log.write("saving", step)
    time.sleep(SAVE_SECONDS)
