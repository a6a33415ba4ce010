"""The floods that testing/measure/cost/flood sends to its own agents and operator, on loopback only.

python3 floods.py NAME PORT sends until it is stopped, its parent exits, or ten minutes have passed. It then prints the
number of its connections.
"""

import contextlib
import os
import selectors
import signal
import socket
import ssl
import struct
import subprocess
import sys
import time
from collections.abc import Callable

# An address of its own, as another pod has.
SOURCE = "127.0.0.66"
MOST_SECONDS = 600

DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE, CONTINUATION = 0, 1, 3, 4, 6, 7, 8, 9
END_OF_STREAM, ACKNOWLEDGED, END_OF_HEADERS = 1, 1, 4
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"


class Flood:
    """A process that floods the port. It runs on one core at the lowest priority, so it takes no CPU from others."""

    def __init__(self, name: str, port: int) -> None:
        self.begun = time.monotonic()
        self.process = subprocess.Popen(
            ["taskset", "-c", "1", "nice", "-n", "19", sys.executable, "-B", __file__, name, str(port)],
            stdout=subprocess.PIPE,
            text=True,
        )

    def end(self) -> float:
        """Connections per second that it made."""
        self.process.terminate()
        try:
            made, _ = self.process.communicate(timeout=20)
        except subprocess.TimeoutExpired:
            self.process.kill()
            made, _ = self.process.communicate()
        return int(made or 0) / (time.monotonic() - self.begun)


class Limit:
    """Whether to go on."""

    def __init__(self) -> None:
        self.parent = os.getppid()
        self.end = time.monotonic() + MOST_SECONDS
        signal.signal(signal.SIGTERM, self.stop)

    def stop(self, *_: object) -> None:
        self.end = 0

    def goes_on(self) -> bool:
        return time.monotonic() < self.end and os.getppid() == self.parent


# ---- calls of HTTP/2 that can be made without waiting for an answer ----


def frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
    return len(payload).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + payload


def call(path: bytes) -> bytes:
    """Returns a call's headers. POST, http, and the names of path and content type come from the static table."""

    def text(value: bytes) -> bytes:
        return bytes([len(value)]) + value

    return (
        b"\x83\x86\x04"
        + text(path)
        + b"\x0f\x10"
        + text(b"application/grpc")
        + b"\x00"
        + text(b"te")
        + text(b"trailers")
    )


def frames(flood: str) -> bytes:
    """What is sent on one connection."""
    exchange = call(b"/fusebox.v1.Peer/Exchange")
    streams = range(1, 40_000, 2)
    if flood == "reset":
        return b"".join(
            frame(HEADERS, END_OF_HEADERS, s, exchange) + frame(RESET, 0, s, b"\0\0\0\x08") for s in streams
        )
    if flood == "calls":
        return b"".join(frame(HEADERS, END_OF_HEADERS, s, exchange) for s in streams)
    return frame(HEADERS, 0, 1, exchange) + frame(CONTINUATION, 0, 1, b"\x86" * 16_384) * 200


def send_frames(flood: str, port: int, limit: Limit) -> int:
    """One connection after the other."""
    everything = PREFACE + frame(SETTINGS, 0, 0, b"") + frames(flood)
    made = 0
    while limit.goes_on():
        try:
            with socket.create_connection(("127.0.0.1", port), timeout=5, source_address=(SOURCE, 0)) as connection:
                made += 1
                connection.sendall(everything)
        except OSError:
            pass  # The agent has had enough of this connection.
    return made


# ---- many connections at once ----


class Connection:
    """Sends what is in `out`."""

    def __init__(self, port: int) -> None:
        self.out = bytearray()
        self.socket = socket.socket()
        self.socket.setblocking(False)
        # No connection waits in the kernel after its end: there are not as many ports.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.socket.bind((SOURCE, 0))
        self.socket.connect_ex(("127.0.0.1", port))

    def take(self, received: bytes) -> bool:
        """Whether the connection is still of use."""
        raise NotImplementedError


def keep_up(count: int, connect: Callable[[], Connection], limit: Limit) -> int:
    """Holds so many connections, and makes another for each that ends."""
    made = 0
    with selectors.DefaultSelector() as selector:
        while limit.goes_on():
            while len(selector.get_map()) < count:
                fresh = connect()
                made += 1
                selector.register(fresh.socket, selectors.EVENT_READ | selectors.EVENT_WRITE, fresh)
            for key, events in selector.select(timeout=0.1):
                connection: Connection = key.data
                try:
                    of_use = True
                    if events & selectors.EVENT_READ:
                        received = connection.socket.recv(65_536)
                        of_use = received != b"" and connection.take(received)
                    if of_use and events & selectors.EVENT_WRITE:
                        del connection.out[: connection.socket.send(connection.out)]
                except OSError:
                    of_use = False
                if of_use:
                    selector.modify(
                        connection.socket,
                        selectors.EVENT_READ | (selectors.EVENT_WRITE if connection.out else 0),
                        connection,
                    )
                else:
                    selector.unregister(connection.socket)
                    connection.socket.close()
    return made


class Greeting(Connection):
    """The beginning of a TLS handshake, which goes no further than the answer."""

    def __init__(self, port: int, hello: bytes) -> None:
        super().__init__(port)
        self.out += hello

    def take(self, received: bytes) -> bool:
        return False


def client_hello() -> bytes:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    context.set_alpn_protocols(["h2"])
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):  # There is no other end.
        context.wrap_bio(ssl.MemoryBIO(), sent).do_handshake()
    return sent.read()


class Endless(Connection):
    """Opens calls to the operator whose messages never end. They are valid HTTP/2, so the operator keeps them."""

    CALLS = 4
    # The longest message that the operator takes.
    MESSAGE = b"\0" + (256 * 1024).to_bytes(4, "big") + bytes(256 * 1024 - 1)
    ATTACH = call(b"/fusebox.v1.OperatorIngest/Attach")

    def __init__(self, port: int) -> None:
        super().__init__(port)
        self.out += PREFACE + frame(SETTINGS, 0, 0, b"")
        self.received = bytearray()
        self.window = self.first_window = 65_535
        self.windows: dict[int, int] = {}
        self.sent: dict[int, int] = {}
        self.next = 1
        for _ in range(self.CALLS):
            self.begin()

    def begin(self) -> None:
        self.out += frame(HEADERS, END_OF_HEADERS, self.next, self.ATTACH)
        self.windows[self.next] = self.first_window
        self.sent[self.next] = 0
        self.next += 2

    def take(self, received: bytes) -> bool:
        self.received += received
        while len(self.received) >= 9:
            length = int.from_bytes(self.received[:3], "big")
            if len(self.received) < 9 + length:
                break
            kind, flags = self.received[3], self.received[4]
            stream = int.from_bytes(self.received[5:9], "big")
            payload = bytes(self.received[9 : 9 + length])
            del self.received[: 9 + length]
            if kind == GOAWAY:
                return False
            self.answer(kind, flags, stream, payload)
        for stream in self.sent:
            self.continue_message(stream)
        return True

    def answer(self, kind: int, flags: int, stream: int, payload: bytes) -> None:
        if kind == PING and not flags & ACKNOWLEDGED:
            self.out += frame(PING, ACKNOWLEDGED, 0, payload)
        elif kind == SETTINGS and not flags & ACKNOWLEDGED:
            self.out += frame(SETTINGS, ACKNOWLEDGED, 0, b"")
            for setting, value in struct.iter_unpack(">HI", payload):
                if setting == 4:
                    self.windows = {s: window + value - self.first_window for s, window in self.windows.items()}
                    self.first_window = value
        elif kind == WINDOW_UPDATE and stream == 0:
            self.window += int.from_bytes(payload, "big")
        elif kind == WINDOW_UPDATE and stream in self.windows:
            self.windows[stream] += int.from_bytes(payload, "big")
        elif stream in self.sent and (kind == RESET or flags & END_OF_STREAM):
            del self.sent[stream], self.windows[stream]
            self.begin()

    def continue_message(self, stream: int) -> None:
        while True:
            rest = len(self.MESSAGE) - self.sent[stream]
            length = min(rest, 16_384, self.window, self.windows[stream])
            if length <= 0:
                return
            begin = self.sent[stream]
            self.out += frame(DATA, 0, stream, self.MESSAGE[begin : begin + length])
            self.sent[stream] += length
            self.window -= length
            self.windows[stream] -= length


def main() -> None:
    flood, port, limit = sys.argv[1], int(sys.argv[2]), Limit()
    if flood == "greetings":
        hello = client_hello()
        made = keep_up(900, lambda: Greeting(port, hello), limit)
    elif flood == "messages":
        made = keep_up(70, lambda: Endless(port), limit)
    else:
        made = send_frames(flood, port, limit)
    print(made)


if __name__ == "__main__":
    main()
