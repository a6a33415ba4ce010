"""A TCP relay on loopback whose connections can go silent, as when a firewall forgets them."""

import contextlib
import select
import socket
import socketserver
import threading
from collections.abc import Iterator
from typing import Any


class SilentRelay(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, target: tuple[str, int]) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.target = target
        self.known: set[socket.socket] = set()

    @contextlib.contextmanager
    def running(self) -> Iterator[SilentRelay]:
        threading.Thread(target=self.serve_forever, daemon=True).start()
        try:
            yield self
        finally:
            self.shutdown()
            self.server_close()

    def forget_connections(self) -> None:
        """The open connections lose all their data from now on. New ones work."""
        self.known.clear()

    def finish_request(self, request: Any, client_address: Any) -> None:
        self.known.add(request)
        with contextlib.suppress(OSError), socket.create_connection(self.target, timeout=60) as upstream:
            other = {request: upstream, upstream: request}
            while (ready := select.select(other, [], [], 600)[0]) and (data := ready[0].recv(1 << 16)):
                if request in self.known:
                    other[ready[0]].sendall(data)
