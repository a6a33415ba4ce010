"""One HTTP request on a connection of its own, and its answer."""

from __future__ import annotations

import contextlib
import http.client
import os
import socket
import time
import weakref
from typing import TYPE_CHECKING, ClassVar

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer

MAX_BYTES = 16 * 1024 * 1024
"""More than a group of ten thousand members needs."""

_PROCESS = os.urandom(8).hex()
"""Identifies this process to the agent. The pid alone is not unique among the containers of a pod."""


def caller_headers() -> dict[str, str]:
    """Return the headers that name this client and this process."""
    return {"Fusebox-Client": "python", "Fusebox-Process": f"{_PROCESS}-{os.getpid()}"}


class _Connection(socket.socket):
    """Reads until a deadline, however little comes at a time.

    A socket's own timeout is for a single read: a server that trickles bytes would block the application.
    """

    _open: ClassVar[weakref.WeakSet[_Connection]] = weakref.WeakSet()

    def __init__(self, host: str, port: int, seconds: float) -> None:
        self.limit(seconds)
        super().__init__(fileno=socket.create_connection((host, port), seconds).detach())
        self.settimeout(seconds)
        self._open.add(self)

    def limit(self, seconds: float) -> None:
        """Set the deadline for all further reads."""
        self._deadline = time.monotonic() + seconds

    def recv_into(self, buffer: WriteableBuffer, nbytes: int = 0, flags: int = 0) -> int:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise socket.timeout("timed out")
        self.settimeout(left)
        return super().recv_into(buffer, nbytes, flags)

    @classmethod
    def forget_all(cls) -> None:
        """Close a forked child's copies of all connections."""
        for connection in list(cls._open):
            descriptor = connection.detach()
            if descriptor >= 0:  # The traceback of an error may keep a connection that is closed already.
                os.close(descriptor)


# A data loader's workers would hold a lifeline open whose application is gone.
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_Connection.forget_all)


class Exchange:
    """A request, and the answer whose beginning has come. Raises OSError, HTTPException or ValueError."""

    def __init__(
        self, host: str, port: int, method: str, path: str, headers: dict[str, str], body: str, seconds: float
    ) -> None:
        self._connection = _Connection(host, port, seconds)
        try:
            client = http.client.HTTPConnection(host, port)
            client.sock = self._connection
            client.request(method, path, body.encode(), {**caller_headers(), **headers})
            self._response = client.getresponse()
        except BaseException:
            self._connection.close()
            raise
        self.status = self._response.status

    def body(self) -> str:
        """Read the rest of the answer."""
        return self._whole(self._response.read(MAX_BYTES)).decode()

    def line(self, seconds: float) -> str:
        """Wait for the next line; raises ConnectionError if there is none."""
        self._connection.limit(seconds)
        line = self._whole(self._response.readline(MAX_BYTES))
        if not line.endswith(b"\n"):
            raise ConnectionResetError("it closed the connection")
        return line.decode().rstrip("\r\n")

    def close(self) -> None:
        """Close the connection, even while another thread reads."""
        with contextlib.suppress(OSError):  # It may have ended already.
            self._connection.shutdown(socket.SHUT_RDWR)
        self._connection.close()

    @staticmethod
    def _whole(read: bytes) -> bytes:
        if len(read) == MAX_BYTES:
            raise ValueError(f"more than {MAX_BYTES} bytes at once")
        return read
