"""Lets PyTorch's ranks, and each torchrun, connect as soon as the first one listens.

PyTorch itself waits about a second after a refused connection.
"""

from __future__ import annotations

import os
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable

# After this time PyTorch does the waiting, with its own limit and messages.
_LIMIT_SECONDS = 10
_FIRST_PAUSE_SECONDS = 0.01
_LONGEST_PAUSE_SECONDS = 0.1


def _is_later_rank(rank: object = None, *_: object, **__: object) -> bool:
    return bool(rank)


def _is_client(_size: object = None, is_master: object = None, *_: object, **__: object) -> bool:
    return is_master is False


# The module, its name for what makes a store, and a test of the arguments after host and port.
_STORES = (
    ("torch.distributed.rendezvous", "_create_c10d_store", _is_later_rank),
    ("torch.distributed.elastic.rendezvous.static_tcp_rendezvous", "TCPStore", _is_client),
    ("torch.distributed.elastic.rendezvous.c10d_rendezvous_backend", "TCPStore", _is_client),
)


def await_rank_0() -> None:
    """Makes each rendezvous wait for the open port first, if PyTorch has loaded it and it has the expected names."""
    for module, name, only_connects in _STORES:
        names = vars(sys.modules[module]) if module in sys.modules else {}
        if name in names:
            names[name] = _when_open(names[name], only_connects)


def _when_open(create: Callable[..., object], only_connects: Callable[..., object]) -> Callable[..., object]:
    def create_when_open(*arguments: object, **keywords: object) -> object:
        host, port = (*arguments, None, None)[:2]
        if isinstance(host, str) and isinstance(port, int) and only_connects(*arguments[2:], **keywords):
            _await_port(host, port)
        return create(*arguments, **keywords)

    return create_when_open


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
