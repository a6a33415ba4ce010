"""Sends progress reports without ever waiting for the agent."""

from __future__ import annotations

import atexit
import collections
import contextlib
import errno
import json
import os
import re
import socket
import sys
import threading
import time
from typing import Any, TypeVar

from fusebox.exchange import caller_headers
from fusebox.lines import LOG

FLUSH_SECONDS = 1.0
"""How long an exit, or a call that must follow the last report, waits for an agent that does not answer."""

_POLL_SECONDS = 0.02
_FLUSH_POLL_SECONDS = 0.002
_RETRY_SECONDS = 0.25
_WARNING = "cannot report %s to the agent at %s: %s; the program goes on, and so do the reports"
_STATUS_LINE = re.compile(rb"HTTP/1\.[01] (\d\d\d)")
_STATUS_LINE_BYTES = len("HTTP/1.1 204")

_Address = tuple[socket.AddressFamily, Any]


class _Request:
    """One report on a connection of its own, which never blocks."""

    def __init__(self, address: _Address, host: str, route: str, body: str) -> None:
        headers = {"Host": host, **caller_headers(), "Connection": "close", "Content-Length": str(len(body))}
        head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        self._unsent = f"POST {route} HTTP/1.1\r\n{head}\r\n{body}".encode()
        self._answer = b""
        self._address: Any = address[1]
        self.socket = socket.socket(address[0], socket.SOCK_STREAM)
        self.socket.setblocking(False)

    def status(self) -> int | None:
        """Go on as far as possible. Returns the answer's status once it has come, or raises OSError."""
        try:
            if self._address:
                address, self._address = self._address, None
                # On loopback the kernel has connected when this returns, so the request leaves in the same call.
                with contextlib.suppress(BlockingIOError):
                    self.socket.connect(address)
            if self._unsent:
                # The program may have restored the default action of SIGPIPE.
                self._unsent = self._unsent[self.socket.send(self._unsent, getattr(socket, "MSG_NOSIGNAL", 0)) :]
                return None
            received = self.socket.recv(4096)
        except OSError as error:
            if isinstance(error, BlockingIOError) or error.errno == errno.ENOTCONN:
                return None
            raise
        self._answer += received
        if found := _STATUS_LINE.match(self._answer):
            return int(found[1])
        if not received or len(self._answer) >= _STATUS_LINE_BYTES:
            raise ConnectionError("the server is not a Fusebox agent" if received else "it closed the connection")
        return None


class ProgressSender:
    """Sends this process's reports to one agent. Thread-safe, and safe to call from a signal handler.

    The caller's own thread hands a report to the kernel, so the report arrives even if the process then crashes, or
    hangs with the interpreter's lock. While an earlier report is unanswered, only the latest one is kept, and a
    background thread sends it and repeats it. A request has no timeout: a stopped agent that goes on could otherwise
    read an abandoned step after a later one.
    """

    route = "/v1/progress"
    subject = "progress"

    def __init__(self, host: str, port: int) -> None:
        self._host, self._port = host, port
        self._host_header = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
        self._addresses = _numeric_addresses(host, port)
        # A caller changes only these, each in one atomic operation, and so needs no lock.
        self._due = False
        self._new_step: collections.deque[int] = collections.deque(maxlen=1)
        self._wake = threading.Lock()
        """Held while the background thread has no reason to wake. Unlike an Event, it is released without waiting."""
        self._started = threading.Lock()
        self._logging = threading.Lock()
        # Only the holder of `_sending` changes the rest.
        self._sending = threading.Lock()
        self._request: _Request | None = None
        self._unconfirmed_step: int | None = None
        self._ended_requests = 0
        self._flush_gave_up_at = -1
        self._problem = ""

    def report(self, step: int | None) -> None:
        """Send the report now if the agent has answered the previous one, and else as soon as it has."""
        if step is not None:
            self._new_step.append(step)
        self._due = True
        self._advance()
        if self._started.acquire(blocking=False):
            self._start()
        with contextlib.suppress(RuntimeError):  # The thread has been woken already.
            self._wake.release()

    def flush(self) -> None:
        """Wait until the reports so far are answered or have failed, for FLUSH_SECONDS at most."""
        deadline = time.monotonic() + FLUSH_SECONDS
        # One request may be under way, and the next has the latest report.
        enough = self._ended_requests + 2
        while self._has_work() and self._flush_gave_up_at != self._ended_requests < enough:
            if time.monotonic() >= deadline:
                self._flush_gave_up_at = self._ended_requests
                return
            time.sleep(_FLUSH_POLL_SECONDS)
            self._advance()

    def stop_logging(self) -> None:
        """Silence the background thread. Python aborts if it exits while a daemon thread writes to standard error."""
        self._logging.acquire(timeout=FLUSH_SECONDS)

    def close_inherited_socket(self) -> None:
        """Close a forked child's copy of the connection."""
        if self._request:
            self._request.socket.close()

    def _body(self) -> str:
        return "" if self._unconfirmed_step is None else json.dumps({"step": self._unconfirmed_step})

    def _repeat_seconds(self) -> float:
        """Return when an answered report is sent again; -1 for never."""
        return -1

    def _has_work(self) -> bool:
        return self._due or self._request is not None or self._sending.locked()

    def _start(self) -> None:
        try:
            threading.Thread(target=self._run, name="fusebox-progress", daemon=True).start()
        except RuntimeError:  # The interpreter exits, or the process has too many threads. The next report tries again.
            self._started.release()
        # multiprocessing ends a forked worker by os._exit, which skips atexit.
        workers = sys.modules.get("multiprocessing.util")
        if workers:
            workers.Finalize(None, self.flush, exitpriority=0)

    def _run(self) -> None:
        warned = False
        while True:
            if not self._wake.acquire(timeout=self._repeat_seconds()):
                self._due = True
            while self._has_work():
                if not self._addresses:
                    self._resolve()
                time.sleep(_RETRY_SECONDS if self._problem and not self._request else _POLL_SECONDS)
                self._advance()
                problem = self._problem
                if problem and not warned:
                    with self._logging:
                        LOG.warning(_WARNING, self.subject, self._host_header, problem)
                warned = bool(problem)

    def _resolve(self) -> None:
        try:
            found = socket.getaddrinfo(self._host, self._port, type=socket.SOCK_STREAM)
            self._addresses = [(family, address) for family, _, _, _, address in found]
        except (OSError, UnicodeError) as error:
            self._problem = str(error)

    def _advance(self) -> None:
        if not self._sending.acquire(blocking=False):
            return
        try:
            if self._request and (status := self._request.status()) is not None:
                self._end_request("" if status // 100 == 2 else f"it answers with status {status}")
                if status == 429 or status >= 500:
                    self._due = True
                    return
                self._unconfirmed_step = None
            if self._due and not self._request and self._addresses:
                self._due = False
                if self._new_step:
                    self._unconfirmed_step = self._new_step.pop()
                self._request = _Request(self._addresses[0], self._host_header, self.route, self._body())
                self._request.status()
        except OSError as error:
            self._due = True
            self._addresses = self._addresses[1:] + self._addresses[:1]
            self._end_request(error.strerror or str(error))
        finally:
            self._sending.release()

    def _end_request(self, problem: str) -> None:
        request, self._request, self._problem = self._request, None, problem
        self._ended_requests += 1
        if request:
            with contextlib.suppress(OSError):
                request.socket.close()


_Sender = TypeVar("_Sender", bound=ProgressSender)

_senders: dict[tuple[type, tuple[str, int]], Any] = {}
"""All clients of a process share these senders, which keeps their reports in order and them picklable."""


def sender_of(kind: type[_Sender], address: tuple[str, int]) -> _Sender:
    """Return this process's sender of that kind."""
    sender: _Sender = _senders.get((kind, address)) or _senders.setdefault((kind, address), kind(*address))
    return sender


def report(address: tuple[str, int], step: int | None) -> None:
    """Report progress to the agent at that address."""
    sender_of(ProgressSender, address).report(step)


def flush(address: tuple[str, int]) -> None:
    """Wait briefly until the agent at that address has the last report."""
    if sender := _senders.get((ProgressSender, address)):
        sender.flush()


def _numeric_addresses(host: str, port: int) -> list[_Address]:
    """Return nothing for a name, because its look-up can block."""
    for family in (socket.AF_INET, socket.AF_INET6):
        with contextlib.suppress(OSError):
            socket.inet_pton(family, host)
            return [(family, (host, port))]
    return []


@atexit.register
def _flush_all() -> None:
    for sender in list(_senders.values()):
        sender.flush()
        sender.stop_logging()


def _forget_all() -> None:
    """Start anew in a forked child, which has no thread, and must not repeat a step that its parent has passed."""
    for sender in _senders.values():
        sender.close_inherited_socket()
    _senders.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_forget_all)
