"""One rank of a job whose ranks wait for each other at every step, and report their steps.

It hangs while the file /tmp/hang exists. If /tmp/crash appears, it fails with that file's text.
"""

import itertools
import os
import socket
import time
import urllib.request
from pathlib import Path

LEADER = (os.environ["MASTER_ADDR"], int(os.environ["MASTER_PORT"]))
HANG, CRASH = Path("/tmp/hang"), Path("/tmp/crash")
STEP_SECONDS = 0.2


def connect() -> list[socket.socket]:
    if os.environ["RANK"] == "0":
        listener = socket.create_server(LEADER)
        return [listener.accept()[0] for _ in range(int(os.environ["WORLD_SIZE"]) - 1)]
    while True:
        try:
            return [socket.create_connection(LEADER)]
        except ConnectionRefusedError:
            time.sleep(STEP_SECONDS)


def compute() -> None:
    time.sleep(STEP_SECONDS)
    while HANG.exists():
        time.sleep(STEP_SECONDS)
    if CRASH.exists():
        # An exception is printed before the sockets close. sys.exit closes them first, so a peer could fail sooner.
        raise RuntimeError(CRASH.rename("/tmp/crashed").read_text())


def report(step: int) -> None:
    body, headers = b'{"step": %d}' % step, {"Fusebox-Client": "lockstep"}
    urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:7117/v1/progress", body, headers)).close()


def wait_for_all(peers: list[socket.socket]) -> None:
    """Takes two rounds, because all ranks talk through the leader."""
    for _ in range(2):
        for peer in peers:
            peer.sendall(b"x")
        if not all(peer.recv(1) for peer in peers):
            # These are the words of gloo, by which fusebox-run tells a victim from the rank that failed first.
            raise ConnectionError("Connection closed by peer")


def main() -> None:
    peers = connect()
    for step in itertools.count():
        compute()
        report(step)
        wait_for_all(peers)


if __name__ == "__main__":
    main()
