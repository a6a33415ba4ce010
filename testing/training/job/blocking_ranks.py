"""Ranks that only note SIGTERM, and block when a peer is lost, as under NCCL. SIGUSR1 makes one raise."""

import os
import signal
import time

import torch
import torch.distributed as dist


def fail(*_: object) -> None:
    raise ValueError("a bad batch")


dist.init_process_group("gloo")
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
