"""Whatever may answer at an agent's address, byte by byte as a test wants it."""

from __future__ import annotations

import queue
import socket
import threading
from typing import Any, Callable

import fusebox

GUARD = 30.0
"""Only against a test that hangs."""

Script = Callable[[socket.socket], None]


def text(answer: str) -> Script:
    return lambda connection: connection.sendall(answer.encode())


def json(status: int, body: str) -> Script:
    return text(f"HTTP/1.1 {status} X\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}")


def stream(*pieces: str) -> Script:
    """Begin an endless answer, with those pieces in it, and end it in the middle."""
    chunks = "".join(f"{len(piece):x}\r\n{piece}\r\n" for piece in pieces)
    return text("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks)


def held(begin: Script) -> Script:
    """That answer, and then nothing until the client closes."""

    def answer(connection: socket.socket) -> None:
        begin(connection)
        connection.settimeout(GUARD)
        while connection.recv(1024):
            pass
        raise ConnectionResetError

    return answer


class TestingAgent:
    """Answers each connection by the next script."""

    __test__ = False

    def __init__(self, *scripts: Script) -> None:
        self._scripts = list(scripts)
        self._requests: queue.Queue[str] = queue.Queue()
        self._closed: queue.Queue[str] = queue.Queue()
        self._server = socket.create_server(("127.0.0.1", 0))
        self.port: int = self._server.getsockname()[1]
        self.endpoint = f"http://127.0.0.1:{self.port}"
        threading.Thread(target=self._accept, daemon=True).start()

    def client(self, timeout: float = 30) -> fusebox.Agent:
        return fusebox.Agent(self.endpoint, timeout=timeout)

    def next_request(self) -> str:
        """The next request: its first line, its Last-Event-ID if it has one, its body.

        One that does not name the client says so.
        """
        return self._requests.get(timeout=GUARD)

    def await_closed(self) -> None:
        """Wait until the client has closed a connection under its script."""
        self._closed.get(timeout=GUARD)

    def close(self) -> None:
        # Wakes who accepts, which a close alone does not.
        self._server.shutdown(socket.SHUT_RDWR)
        self._server.close()

    def __enter__(self) -> TestingAgent:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()

    def _accept(self) -> None:
        while True:
            try:
                connection, _ = self._server.accept()
            except OSError:
                return
            threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with connection:
            self._requests.put(_request(connection))
            if not self._scripts:
                return
            try:
                self._scripts.pop(0)(connection)
            except OSError:
                self._closed.put("closed")


def _request(connection: socket.socket) -> str:
    with connection.makefile("rb") as lines:
        request = lines.readline().decode().strip().replace(" HTTP/1.1", "")
        length = 0
        names_client = False
        for line in iter(lambda: lines.readline().decode().strip(), ""):
            name, _, value = line.partition(": ")
            if name == "Content-Length":
                length = int(value)
            elif name == "Last-Event-ID":
                request += " behind " + value
            names_client |= line == "Fusebox-Client: python"
        request += "" if names_client else " without Fusebox-Client: python"
        return f"{request} {lines.read(length).decode()}".strip()
