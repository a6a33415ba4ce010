"""Tells fusebox-run the port of each TCPStore, and the threads that serve one. Its polls go on in a hang."""

from __future__ import annotations

import os

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

_SERVER_THREAD = b"pt_tcpstore"


def watch(store_class: Any, address: str) -> None:
    import functools

    original = store_class.__init__

    @functools.wraps(original)
    def connect(store: Any, *arguments: object, **keywords: object) -> None:
        original(store, *arguments, **keywords)
        _announce(getattr(store, "port", 0), address)

    store_class.__init__ = connect


def _announce(port: int, address: str) -> None:
    """After an error, the store's traffic counts as life."""
    import contextlib
    import json
    import socket

    with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as connection:
        threads = [int(thread) for thread in os.listdir("/proc/self/task") if _serves(thread)]
        connection.setblocking(False)
        connection.connect(address)
        message = {"store": {"port": port, "pid": os.getpid(), "threads": threads}}
        connection.send(json.dumps(message).encode(), socket.MSG_NOSIGNAL)


def _serves(thread: str) -> bool:
    try:
        with open(f"/proc/self/task/{thread}/comm", "rb") as name:
            return name.read().startswith(_SERVER_THREAD)
    except OSError:
        return False
