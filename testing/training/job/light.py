"""A rank without PyTorch, which writes the same log as train.py. The ranks meet at rank 0, and make steps for ever.

After SIGTERM or an error, rank 0 saves for as many seconds as the file `save-seconds` says. SIGUSR1 raises an error.
With the variable JOB_REPORTS_STEPS, the ranks tell Fusebox their steps.
"""

import contextlib
import http.client
import itertools
import os
import signal
import socket
import sys
import time

import defects
from events import Log

RANK, WORLD_SIZE = int(os.environ["RANK"]), int(os.environ["WORLD_SIZE"])
MASTER = os.environ["MASTER_ADDR"], int(os.environ["MASTER_PORT"])
LOG = Log(f"rank {RANK}")
STEP_SECONDS = 0.5


def connect() -> list[socket.socket]:
    if RANK == 0:
        server = socket.create_server(("", MASTER[1]))
        return [server.accept()[0] for _ in range(WORLD_SIZE - 1)]
    while True:
        try:
            return [socket.create_connection(MASTER)]
        except OSError:
            time.sleep(0.2)


def report_step() -> None:
    """The clock stands in for a checkpoint, so each run gets further than the last."""
    with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection("127.0.0.1", 7117, 2)) as agent:
        body = f'{{"step": {int(time.monotonic() / STEP_SECONDS)}}}'
        agent.request("POST", "/v1/progress", body, {"Fusebox-Client": "test", "Content-Type": "application/json"})
        agent.getresponse()


def train(peers: list[socket.socket]) -> None:
    print(f"rank {RANK} of {WORLD_SIZE} runs", flush=True)
    for step in itertools.count(1):
        for peer in peers:
            peer.sendall(b".")
        if not all(peer.recv(1) for peer in peers):
            raise ConnectionError("Connection closed by peer")
        defects.raise_if_present(LOG, RANK)
        LOG.write("step", step)
        # A rank can make two steps before it notices that another has crashed in its first.
        if step > 2 and "JOB_REPORTS_STEPS" in os.environ:
            report_step()
        time.sleep(STEP_SECONDS)


def fail(*_: object) -> None:
    raise RuntimeError("the test asked for an exception")


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(128 + signal.SIGTERM))
    signal.signal(signal.SIGUSR1, fail)
    try:
        train(connect())
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        LOG.write("interrupted")
        if RANK == 0 and (setting := LOG.folder / "save-seconds").exists():
            time.sleep(float(setting.read_text()))
            LOG.write("saved")


if __name__ == "__main__":
    main()
