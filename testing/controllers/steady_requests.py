"""Sends ten requests a second to the given address. Prints when each began, whether it succeeded, and its own port."""

import argparse
import os
import socket
import threading
import time

TIMEOUT_SECONDS = 2
PER_SECOND = 10


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    option = parser.add_argument
    option("address")
    option("--port", type=int, default=8080)
    option("--send", type=bytes.fromhex, default=b"GET / HTTP/1.0\r\n\r\n", help="the request, in hexadecimal")
    option("--expect", type=bytes.fromhex, default=b" 200 ", help="a part of the answer, in hexadecimal")
    option("--lasting", action="store_true", help="uses ten connections in turn, and keeps each until it fails")
    return parser.parse_args()


def is_answered(connection: socket.socket, options: argparse.Namespace) -> bool:
    connection.sendall(options.send)
    answer, deadline = b"", time.monotonic() + TIMEOUT_SECONDS
    while options.expect not in answer and time.monotonic() < deadline and (more := connection.recv(4096)):
        answer += more
    return options.expect in answer


def request(options: argparse.Namespace, idle: dict[int, socket.socket], slot: int) -> None:
    began, kept = time.time(), idle.pop(slot, None)
    connection = kept or socket.socket()
    connection.settimeout(TIMEOUT_SECONDS)
    try:
        if not kept:
            connection.connect((options.address, options.port))
        answered = is_answered(connection, options)
    except OSError:
        answered = False
    os.write(1, f"{began} {'answered' if answered else 'failed'} {connection.getsockname()[1]}\n".encode())
    if answered and options.lasting:
        idle[slot] = connection
    else:
        connection.close()


def main() -> None:
    options, parent, slot = read_options(), os.getppid(), 0
    idle: dict[int, socket.socket] = {}
    while os.getppid() == parent:
        threading.Thread(target=request, args=[options, idle, slot], daemon=True).start()
        slot = (slot + 1) % PER_SECOND
        time.sleep(1 / PER_SECOND)


if __name__ == "__main__":
    main()
