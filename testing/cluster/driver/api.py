"""Requests and watches that go to the API server directly, because each start of kubectl costs much CPU."""

import contextlib
import http.client
import json
import select
import ssl
import threading
import time
from http import HTTPStatus
from typing import Any, NamedTuple

from embedded.layout import HOST_ADDRESS, PKI

from .manifests import Json
from .waiting import until

_REQUEST_SECONDS = 120
# Each thread keeps its connection, because a handshake costs the API server more than most requests do.
_thread = threading.local()


class RefusedError(OSError):
    """The API server has answered with an error."""


class _AskedToWaitError(RefusedError):
    """After a change of their definition, the API server refuses to list objects for a moment."""


def _connect() -> http.client.HTTPSConnection:
    context = ssl.create_default_context(cafile=PKI / "ca.crt")
    context.load_cert_chain(PKI / "admin.crt", PKI / "admin.key")
    return http.client.HTTPSConnection(HOST_ADDRESS, 6443, timeout=_REQUEST_SECONDS, context=context)


def _send(connection: http.client.HTTPConnection, method: str, path: str, body: object) -> http.client.HTTPResponse:
    connection.request(method, path, json.dumps(body) if body else None, {"Content-Type": "application/json"})
    response = connection.getresponse()
    if response.status >= HTTPStatus.BAD_REQUEST:
        asks_to_wait = method == "GET" and response.status == HTTPStatus.TOO_MANY_REQUESTS
        raise (_AskedToWaitError if asks_to_wait else RefusedError)(f"{method} {path}: {response.read().decode()}")
    return response


def _is_open(connection: http.client.HTTPConnection) -> bool:
    """An idle connection becomes readable when the API server closes it or ends."""
    if connection.sock is None:
        return False
    events = select.poll()
    events.register(connection.sock, select.POLLIN)
    return not events.poll(0)


def request(method: str, path: str, body: object = None) -> Any:
    """Like kubectl, it repeats a read when the API server asks for that."""

    def answers() -> list[object]:
        kept: http.client.HTTPConnection | None = vars(_thread).pop("connection", None)
        connection = kept if kept and _is_open(kept) else _connect()
        try:
            answer = json.load(_send(connection, method, path, body))
        except _AskedToWaitError:
            connection.close()
            return []
        _thread.connection = connection
        return [answer]

    return until(f"the API server to serve {path}", answers, _REQUEST_SECONDS, poll_seconds=1)[0]


class Change(NamedTuple):
    # When it arrived, in seconds on the wall clock.
    at: float
    # ADDED, MODIFIED or DELETED.
    type: str
    object: Json


class Watch:
    """Records every change of some objects, so that a case misses no state between two polls."""

    def __init__(self, path: str, selector: str) -> None:
        self.changes: list[Change] = []
        self._path = f"{path}?watch=1&allowWatchBookmarks=1&timeoutSeconds=60&labelSelector={selector}"
        self._closed = threading.Event()
        threading.Thread(target=self._read, daemon=True).start()

    def close(self) -> None:
        self._closed.set()

    def _read(self) -> None:
        version = ""
        while not self._closed.is_set():
            try:
                with contextlib.closing(_connect()) as connection:
                    for line in _send(connection, "GET", f"{self._path}&resourceVersion={version}", None):
                        change = Change(time.time(), **json.loads(line))
                        # An error has no version, so the next watch begins with the present state.
                        version = change.object["metadata"].get("resourceVersion", "")
                        self.changes += [change] if change.type not in ("ERROR", "BOOKMARK") else []
            except OSError, ValueError, http.client.HTTPException:
                # The API server is stopped, or does not know this kind yet.
                self._closed.wait(1)
