"""Ranks that write a log file and TensorBoard events at every step."""

import os
import time

import torch
import torch.distributed as dist
from torch.utils.tensorboard import SummaryWriter


def main() -> None:
    dist.init_process_group("gloo")
    rank, board = dist.get_rank(), SummaryWriter("board")
    with open(f"rank-{rank}.log", "w", buffering=1) as log:
        for step in range(1_000_000):
            dist.all_reduce(torch.ones(8))
            print(f"step {step}", file=log)
            board.add_scalar("loss", 1 / (step + 1), step)
            board.flush()
            if step in (0, 50):
                os.write(1, f"step {step} of epoch {os.environ['FUSEBOX_EPOCH']} in process {os.getpid()}\n".encode())
            time.sleep(0.01)


if __name__ == "__main__":
    main()
