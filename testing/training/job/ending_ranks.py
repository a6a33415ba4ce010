"""Ranks that sum once, and then end in the way that the argument names."""

import atexit
import ctypes
import multiprocessing
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

import torch
import torch.distributed as dist

kept: list[object] = []


def die() -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def raise_system_exit() -> None:
    raise SystemExit(0)


def catch_an_exit() -> None:
    try:
        sys.exit(2)
    except SystemExit:
        sys.exit(0)


def fork_a_helper() -> None:
    helper = multiprocessing.get_context("fork").Process(target=die)
    helper.start()
    helper.join()


def start_a_loader() -> None:
    kept.append(iter(torch.utils.data.DataLoader(range(100), num_workers=2)))


def die_at_the_first_try() -> None:
    if os.environ["TORCHELASTIC_RESTART_COUNT"] == "0":
        die()


def await_a_second_node() -> None:
    if os.environ["GROUP_WORLD_SIZE"] == "1":
        Path("waits").touch()
        signal.pause()


def save() -> None:
    time.sleep(2)  # stands for the work of a real save
    print("the checkpoint is saved", flush=True)


def raise_and_save() -> None:
    if dist.get_rank() == 0:
        signal.pause()
    start_a_loader()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    atexit.register(save)
    raise ValueError("a bad batch")


WAYS: dict[str, Callable[[], object]] = {
    "return": lambda: None,
    "destroy": dist.destroy_process_group,
    "sys-exit": sys.exit,
    "system-exit": raise_system_exit,
    "caught-exit": catch_an_exit,
    "os-exit": lambda: os._exit(0),
    "native-exit": lambda: ctypes.CDLL(None).exit(0),
    "exec": lambda: os.execlp("true", "true"),
    "late-death": lambda: atexit.register(die),
    "thread-fails": lambda: threading.Thread(target=lambda: 1 / 0).start(),
    "helper-dies": fork_a_helper,
    "loader-runs": start_a_loader,
    "group-of-one": die,
    "first-try": die_at_the_first_try,
    "second-node": await_a_second_node,
    "raise-and-save": raise_and_save,
}


def train(spawned_rank: int | None = None) -> None:
    if sys.argv[1] == "group-of-one":
        dist.init_process_group("gloo", store=dist.HashStore(), rank=0, world_size=1)
    elif spawned_rank is None:
        dist.init_process_group("gloo")
    else:
        dist.init_process_group("gloo", f"file://{Path('store').absolute()}", rank=spawned_rank, world_size=2)
    dist.all_reduce(torch.ones(8))
    # A rank that ends abruptly must not break the sum of a slower one.
    stage = f"{os.environ['MASTER_PORT']}-{os.environ.get('TORCHELASTIC_RESTART_COUNT')}-{dist.get_world_size()}"
    Path(f"{stage}.{dist.get_rank()}").touch()
    while len(list(Path().glob(f"{stage}.*"))) < dist.get_world_size():
        time.sleep(0.01)
    os.write(1, b"a stage is done\n")
    WAYS[sys.argv[1]]()


if __name__ == "__main__":
    if "--spawn" in sys.argv:
        torch.multiprocessing.spawn(train, nprocs=2)
    else:
        train()
