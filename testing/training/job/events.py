"""The job's log: one file to which all processes append, so that the order of its lines is the order in time."""

import json
import os
import threading
import time
from pathlib import Path
from typing import Any, NamedTuple

FILE = "events.jsonl"
ALIVE_SECONDS = 0.2


class Event(NamedTuple):
    """One line of the log. README.md lists the values of `what`."""

    # Seconds on the monotonic clock, which all pods of the embedded cluster share.
    at: float
    pod: str
    epoch: int
    process: str
    what: str
    value: Any = None


def append(folder: Path, event: Event) -> None:
    with open(folder / FILE, "ab", buffering=0) as file:
        file.write(json.dumps(event).encode() + b"\n")


class Log:
    """The log as one process of the job writes it: its start at once, and then a sign of life until it ends."""

    def __init__(self, process: str) -> None:
        self.folder = Path(os.environ["JOB_FOLDER"])
        self._source = os.environ["JOB_POD"], int(os.environ["FUSEBOX_EPOCH"]), process
        self.write("started", [os.readlink("/proc/self/ns/pid"), os.getpid()])
        threading.Thread(target=self._show_life, daemon=True).start()

    def write(self, what: str, value: object = None) -> None:
        append(self.folder, Event(time.monotonic(), *self._source, what, value))

    def _show_life(self) -> None:
        while True:
            time.sleep(ALIVE_SECONDS)
            self.write("alive")
