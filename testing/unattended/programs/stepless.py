"""A PyTorch program that reports no steps to Fusebox, and only logs them.

A file FAULT-RANK in JOB_FOLDER makes that rank crash, block for good, pause, or take a compiler's lock, once.
While the file `slow-start` is there, the program loads for 20 s after its first collectives.
"""

import json
import os
import sys
import tempfile
import time
from pathlib import Path

FOLDER, RANK = Path(os.environ["JOB_FOLDER"]), int(os.environ["RANK"])
LOAD_SECONDS, PAUSE_SECONDS, LONG_PAUSE_SECONDS, STEP_SECONDS = 20, 40, 150, 0.25


def log(what: str) -> None:
    with open(FOLDER / "log.jsonl", "a", encoding="utf-8") as file:
        file.write(json.dumps({"what": what, "rank": RANK, "at": time.time()}) + "\n")


def is_ordered(fault: str) -> bool:
    order = FOLDER / f"{fault}-{RANK}"
    if not order.exists():
        return False
    order.unlink()
    log(fault)
    return True


def main() -> None:
    log("start")
    # The imports are part of the start that the log shows.
    import like_gpus
    import torch
    import torch.distributed as dist
    from torch.utils.file_baton import FileBaton

    dist.init_process_group("gloo")
    like_gpus.start_monitor()
    if RANK == 0:
        (FOLDER / "store").write_text(f"{os.environ['POD_IP']} {os.environ['MASTER_PORT']}", encoding="utf-8")
    all_reduce = dist.all_reduce if "--no-spin" in sys.argv else like_gpus.all_reduce
    weights = torch.zeros(1024)
    dist.broadcast(weights, 0)
    lock = FileBaton(f"{tempfile.gettempdir()}/kernel-{RANK}.lock")
    if lock.try_acquire():
        lock.release()
    else:
        log("locked out")
        lock.wait()
    if (FOLDER / "slow-start").exists():
        time.sleep(LOAD_SECONDS)
    while True:
        all_reduce(weights)
        log("step")
        time.sleep(STEP_SECONDS)
        if is_ordered("crash"):
            raise RuntimeError("a bad batch")
        if is_ordered("block"):
            print("TOKEN: madeUpPassword", file=sys.stderr, flush=True)
            os.read(os.pipe()[0], 1)
        if is_ordered("long-pause"):
            time.sleep(LONG_PAUSE_SECONDS)
        if is_ordered("pause"):
            time.sleep(PAUSE_SECONDS)
        if is_ordered("compile"):
            lock.try_acquire()


if __name__ == "__main__":
    main()
