"""A job whose restart costs what a real one's does before it loads its data: PyTorch, a rendezvous and an optimizer.

Each rank logs its first step. SIGUSR1 makes one raise. With the argument `save`, SIGTERM makes all save and exit.
"""

import os
import signal
import sys
import time

is_warm = "torch" in sys.modules

import torch
import torch.distributed as dist

# The sleep in each step stands for a GPU.
DEVICE_SECONDS = 0.2
SAVE_SECONDS = 2


def log(text: str) -> None:
    os.write(1, f"rank {os.environ['RANK']} {text}\n".encode())


def save_if_any_rank_is_asked() -> None:
    asked = torch.tensor(len(requests))
    dist.all_reduce(asked)
    if asked:
        time.sleep(SAVE_SECONDS)
        log("has saved")
        sys.exit(0)


def fail(*_: object) -> None:
    raise ValueError("a bad batch")


def step() -> None:
    optimizer.zero_grad()
    model(torch.ones(8)).sum().backward()
    dist.all_reduce(model.weight.grad)
    optimizer.step()


dist.init_process_group("gloo")
model = torch.nn.Linear(8, 1, bias=False)
optimizer = torch.optim.AdamW(model.parameters())
signal.signal(signal.SIGUSR1, fail)
requests: list[int] = []
if "save" in sys.argv:
    signal.signal(signal.SIGTERM, lambda number, _: requests.append(number))
step()
log(f"trains {'warm' if is_warm else 'cold'} as process {os.getpid()}")
while True:
    time.sleep(DEVICE_SECONDS)
    step()
    if "save" in sys.argv:
        save_if_any_rank_is_asked()
