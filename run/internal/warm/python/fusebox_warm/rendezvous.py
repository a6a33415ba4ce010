"""Lets PyTorch's ranks connect as soon as rank 0 listens.

PyTorch itself waits about a second after a refused connection.
"""

from __future__ import annotations

import os
import sys
import time

# After this time PyTorch does the waiting, with its own limit and messages.
_LIMIT_SECONDS = 10
_FIRST_PAUSE_SECONDS = 0.01
_LONGEST_PAUSE_SECONDS = 0.1


def await_rank_0() -> None:
    """Makes PyTorch's rendezvous wait for the open port first, if PyTorch is loaded and has the expected function."""
    module = sys.modules.get("torch.distributed.rendezvous")
    names = vars(module) if module else {}
    create = names.get("_create_c10d_store")
    if create is None:
        return

    def create_when_open(*arguments: object, **keywords: object) -> object:
        host, port, rank = (*arguments, None, None, None)[:3]
        if isinstance(host, str) and isinstance(port, int) and rank:
            _await_port(host, port)
        return create(*arguments, **keywords)

    names["_create_c10d_store"] = create_when_open


def _await_port(host: str, port: int) -> None:
    # Imported this late, because PyTorch has loaded it by now.
    import socket

    deadline, pause = time.monotonic() + _LIMIT_SECONDS, _FIRST_PAUSE_SECONDS
    while (left := deadline - time.monotonic()) > 0:
        try:
            socket.create_connection((host, port), left).close()
            return
        except ConnectionRefusedError:
            time.sleep(pause * os.urandom(1)[0] / 255)
            pause = min(2 * pause, _LONGEST_PAUSE_SECONDS)
        except (OSError, OverflowError):
            return
