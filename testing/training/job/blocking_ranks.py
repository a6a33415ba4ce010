"""Ranks that only note SIGTERM, and block when a peer is lost, as under NCCL. SIGUSR1 makes one raise.

With the argument `spawn` or `lightning`, the program starts four ranks itself, on each of two nodes.
"""

import os
import signal
import sys
import time

import torch
import torch.distributed as dist


def fail(*_: object) -> None:
    raise ValueError("a bad batch")


def train() -> None:
    signal.signal(signal.SIGTERM, lambda *_: None)
    signal.signal(signal.SIGUSR1, fail)
    dist.barrier()
    os.write(1, f"rank {dist.get_rank()} trains as process {os.getpid()}\n".encode())
    try:
        while True:
            dist.all_reduce(torch.ones(8))
            time.sleep(0.2)
    except RuntimeError:
        time.sleep(600)


def join_and_train(local_rank: int) -> None:
    dist.init_process_group("gloo", rank=4 * int(os.environ["NODE_RANK"]) + local_rank, world_size=8)
    train()


if __name__ == "__main__":
    if "spawn" in sys.argv:
        torch.multiprocessing.spawn(join_and_train, nprocs=4)
    elif "lightning" in sys.argv:
        import lightning

        lightning.Fabric(accelerator="cpu", strategy="ddp", devices=4, num_nodes=2).launch()
        train()
    else:
        dist.init_process_group("gloo")
        train()
