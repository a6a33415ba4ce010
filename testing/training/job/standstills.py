"""A job whose rank 1 hangs or pauses in the way that the case names, while the other ranks wait for it."""

import contextlib
import ctypes
import hashlib
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import fusebox
import like_gpus
import torch
import torch.distributed as dist
from torch.utils.file_baton import FileBaton

FOLDER = Path(os.environ["JOB_FOLDER"])
PAUSE_SECONDS = float(os.environ.get("PAUSE_SECONDS", 20))
PAUSES = int(os.environ.get("PAUSES", 1))
STEPS_BETWEEN = int(os.environ.get("STEPS_BETWEEN", 40))


def block() -> None:
    threading.Event().wait()


def hold_gil() -> None:
    mutex = ctypes.create_string_buffer(64)
    for _ in range(2):
        ctypes.PyDLL(None).pthread_mutex_lock(mutex)


def block_in_teardown() -> None:
    _keeps_connections_open = dist.group.WORLD
    dist.destroy_process_group()
    block()


def await_data() -> None:
    class Rows(torch.utils.data.IterableDataset):
        def __iter__(self) -> None:
            block()

    next(iter(torch.utils.data.DataLoader(Rows(), num_workers=1, multiprocessing_context="fork")))


def await_service() -> None:
    time.sleep(PAUSE_SECONDS)


def await_service_with_mark() -> None:
    with fusebox.Agent().busy(seconds=3600):
        await_service()


def save_model() -> None:
    await_service()


def repeat(action: Callable[[], object], rest_seconds: float = 0) -> None:
    end = time.monotonic() + PAUSE_SECONDS
    while time.monotonic() < end:
        action()
        time.sleep(rest_seconds)


def ask_for_each_sample() -> None:
    """Each sample finds the main thread in the same stack, and it wakes less than once a second."""
    for _ in range(round(PAUSE_SECONDS / 2.5)):
        threading.Event().wait(2.5)


def await_grader() -> None:
    """The child starts no process, hardly computes, and prints one line for each sample."""
    program = f"import time\nfor _ in range({round(PAUSE_SECONDS / 2.5)}): time.sleep(2.5); print('right', flush=True)"
    subprocess.run([sys.executable, "-c", program], check=True)


def in_thread(action: Callable[[], object], rest_seconds: float = 0) -> None:
    """Leaves the main thread still."""
    thread = threading.Thread(target=repeat, args=[action, rest_seconds])
    thread.start()
    thread.join()


def send_data() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()) as client:
        peer, _ = server.accept()
        in_thread(lambda: peer.recv(client.send(bytes(30_000))), 0.1)


CASES: dict[str, Callable[[], object]] = {
    "lock": block,
    "gil": hold_gil,
    "stopped": lambda: os.kill(os.getpid(), signal.SIGSTOP),
    "loader": await_data,
    "teardown": block_in_teardown,
    "lock_file": lambda: FileBaton(FOLDER / "began").wait(),
    "deadlock": lambda: dist.recv(torch.zeros(1), 0),
    "only_sends": block,
    "silent": await_service,
    "marked": await_service_with_mark,
    "raised_timeout": await_service,
    "only_sends_raised_timeout": await_service,
    "barrier_timeout": await_service,
    "save": save_model,
    "polls": lambda: repeat(FOLDER.exists, 0.5),
    "asks": ask_for_each_sample,
    "computes": lambda: in_thread(lambda: hashlib.pbkdf2_hmac("sha256", b"", b"", 100_000)),
    "writes": lambda: in_thread(lambda: (FOLDER / "data").write_bytes(bytes(30_000)), 0.1),
    "sends": send_data,
    "runs_tools": lambda: in_thread(lambda: subprocess.run("true", check=True), 3),
    "awaits_grader": await_grader,
}


def exchange(case: str) -> None:
    rank, size = dist.get_rank(), dist.get_world_size()
    if case.startswith("only_sends"):
        for work in dist.isend(torch.zeros(1), (rank + 1) % size), dist.irecv(torch.zeros(1), (rank - 1) % size):
            work.wait()
    elif case == "barrier_timeout":
        dist.monitored_barrier(timeout=timedelta(hours=2))
    else:
        like_gpus.all_reduce(torch.zeros(1))


def main(case: str) -> None:
    """Only a pause that ends leaves a checkpoint."""
    dist.init_process_group("gloo", timeout=timedelta(hours=2) if case.endswith("raised_timeout") else None)
    like_gpus.start_monitor()
    (FOLDER / f"{os.getpid()}.rank").touch()
    done = 0
    with contextlib.suppress(FileNotFoundError):
        done = int((FOLDER / "checkpoint").read_text())
    for number in range(done, PAUSES):
        for _ in range(STEPS_BETWEEN):
            time.sleep(0.2)
            exchange(case)
        if dist.get_rank() == 1:
            (FOLDER / "began").touch()
            CASES[case]()
            (FOLDER / "checkpoint").write_text(str(number + 1))
    for _ in range(5):
        exchange(case)
    (FOLDER / "ended").touch()
    block()
