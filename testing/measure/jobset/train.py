"""The program of every setup: it trains, saves, and resumes from its checkpoint. It knows nothing of any tool.

The measurement orders faults through files in JOB_FOLDER, and reads the steps from the log there.
"""

import json
import os
import signal
import time
import uuid
from datetime import timedelta
from pathlib import Path

import torch
import torch.distributed as dist

FOLDER, NODE, RANK = Path(os.environ["JOB_FOLDER"]), os.environ["JOB_NODE"], int(os.environ["RANK"])
PROCESS = uuid.uuid4().hex[:8]
STEPS, SAVE_EVERY = 10_000, 10
# The sleep in each step stands for a GPU.
DEVICE_SECONDS = 0.25
LONG_SAVE_SECONDS = 60


def log(what: str, **facts: float) -> None:
    entry = {"what": what, "at": time.monotonic(), "host": f"rank {RANK}", "process": PROCESS, **facts}
    with open(FOLDER / "log.jsonl", "a", encoding="utf-8") as file:
        file.write(json.dumps(entry) + "\n")


def take_order(name: str) -> bool:
    """Only one rank gets each order."""
    try:
        (FOLDER / name).unlink()
    except FileNotFoundError:
        return False
    log("fault")
    return True


def gradient_of(weights: torch.Tensor) -> torch.Tensor:
    if take_order(f"killed-rank-{NODE}"):
        os.kill(os.getpid(), signal.SIGKILL)
    if take_order(f"hang-{NODE}"):
        time.sleep(3600)
    if os.environ["LOCAL_RANK"] == "0" and (FOLDER / f"bad-node-{NODE}").exists():
        log("fault")
        raise RuntimeError("CUDA error: uncorrectable ECC error encountered")
    time.sleep(DEVICE_SECONDS)
    data = torch.randn(32, len(weights))
    return data.T @ (data @ weights - data.sum(1)) / len(data)


def write_checkpoint(step: int, weights: torch.Tensor) -> None:
    if take_order("long-save"):
        end = time.monotonic() + LONG_SAVE_SECONDS
        with open(FOLDER / "shards", "wb", buffering=0) as shards:
            while time.monotonic() < end:
                shards.write(bytes(250_000))
                time.sleep(0.25)
        (FOLDER / "shards").unlink()
    torch.save((step, weights), FOLDER / "checkpoint.new")
    (FOLDER / "checkpoint.new").replace(FOLDER / "checkpoint")


def main() -> None:
    dist.init_process_group("gloo", timeout=timedelta(seconds=int(os.environ["COLLECTIVE_TIMEOUT_SECONDS"])))
    step, weights = torch.load(FOLDER / "checkpoint") if (FOLDER / "checkpoint").exists() else (0, torch.zeros(64))
    while step < STEPS:
        began = time.monotonic()
        gradient = gradient_of(weights)
        dist.all_reduce(gradient)
        weights -= 0.01 * gradient / dist.get_world_size()
        step += 1
        log("step", began=began, step=step, ranks=dist.get_world_size())
        if step % SAVE_EVERY == 0:
            if RANK == 0:
                write_checkpoint(step, weights)
            dist.barrier()


if __name__ == "__main__":
    main()
