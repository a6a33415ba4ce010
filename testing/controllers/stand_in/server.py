"""Loads, waits and ends as vLLM does on two nodes, without its cost. The argument is the load's length in seconds.

The port opens only after the load. Each token needs the worker, but /health does not. A dead engine ends the server
with 0, and SIGTERM aborts its requests. The files /shared/load and /shared/request hold those up while they exist.
The leader sends each step on one connection, and gets the result on another. It then sends a message that needs no
answer, so the last data does not show whether it is idle. An idle server sends nothing.
"""

import contextlib
import http.server
import json
import os
import signal
import socket
import sys
import threading
import time
from pathlib import Path

ENGINE_PORT = 29501
MESSAGE_BYTES = 512
TOKEN_SECONDS, WORKER_SECONDS, STEP_TIMEOUT_SECONDS = 0.1, 0.02, 300


def _message(text: bytes) -> bytes:
    return text.ljust(MESSAGE_BYTES)


def hold(what: str) -> None:
    if (file := Path("/shared", what)).exists():
        print(f"the {what} is held", flush=True)
    while file.exists():
        time.sleep(0.1)


class Engine(http.server.ThreadingHTTPServer):
    request_queue_size = 2048

    def __init__(self) -> None:
        door = socket.create_server(("", ENGINE_PORT))
        self._steps, self._results = door.accept()[0], door.accept()[0]
        self._steps.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._results.settimeout(STEP_TIMEOUT_SECONDS)
        self._stepping = threading.Lock()
        self.step()
        hold("load")
        time.sleep(float(sys.argv[1]))
        super().__init__(("", 8080), Handler)

    def step(self) -> None:
        with self._stepping, contextlib.suppress(OSError):
            self._steps.sendall(_message(b"step"))
            if self._results.recv(MESSAGE_BYTES):
                self._steps.sendall(_message(b"done"))
                return
        os._exit(1)


class Handler(http.server.BaseHTTPRequestHandler):
    server: Engine

    def do_GET(self) -> None:
        with contextlib.suppress(OSError):
            self.wfile.write(b'HTTP/1.0 200 OK\r\n\r\n{"finish_reason": "length"}')

    def do_POST(self) -> None:
        hold("request")
        for _ in range(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["max_tokens"]):
            self.server.step()
            time.sleep(TOKEN_SECONDS - WORKER_SECONDS)
        self.do_GET()


def connect() -> socket.socket:
    while True:
        with contextlib.suppress(OSError):
            leader = socket.create_connection((os.environ["LWS_LEADER_ADDRESS"], ENGINE_PORT), 1)
            leader.settimeout(None)
            return leader
        time.sleep(0.5)


def work() -> None:
    steps, results = connect(), connect()
    with contextlib.suppress(OSError):
        while message := steps.recv(MESSAGE_BYTES, socket.MSG_WAITALL):
            if message == _message(b"step"):
                time.sleep(WORKER_SECONDS)
                results.sendall(_message(b"result"))
    signal.pause()


def abort(*_: object) -> None:
    print("the server got SIGTERM", flush=True)
    os.kill(child, signal.SIGKILL)


if child := os.fork():
    signal.signal(signal.SIGTERM, abort)
    os.waitpid(child, 0)
elif os.environ["LWS_WORKER_INDEX"] == "0":
    Path("/proc/self/comm").write_text("VLLM::Engine")
    Engine().serve_forever()
else:
    work()
