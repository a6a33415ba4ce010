"""What a rank does under NCCL, and not under gloo: it polls the store, and spins while it waits."""

import ctypes
import os
import threading
import time

import torch
import torch.distributed as dist

_LIBC = ctypes.CDLL(None)


def poll(stores: list[dist.Store]) -> None:
    """Asks each store for one key once a second, as the monitor of a rank's NCCL backend does. Ends with the store."""
    while True:
        began = time.monotonic()
        try:
            for store in stores:
                store.check(["exception_dump"])
        except dist.DistError:
            return
        time.sleep(max(0, began + 1 - time.monotonic()))


def start_monitor() -> None:
    """Polls as a rank with 24 process groups does."""
    stores = [dist.distributed_c10d._get_default_store()] * 24
    threading.Thread(target=poll, args=[stores], daemon=True).start()


def all_reduce(tensor: torch.Tensor) -> None:
    """Spins in native code until the sum is there. All ranks spin on one core, so that the others stay free."""
    lock, cores = ctypes.pointer(ctypes.c_int()), os.sched_getaffinity(0)
    _LIBC.pthread_spin_init(lock, 0)
    _LIBC.pthread_spin_lock(lock)
    work = dist.all_reduce(tensor, async_op=True)
    work.get_future().add_done_callback(lambda _: _LIBC.pthread_spin_unlock(lock))
    os.sched_setaffinity(0, [max(cores)])
    _LIBC.pthread_spin_lock(lock)
    os.sched_setaffinity(0, cores)
    work.wait()
