"""Records every change of some objects, so that a test misses no state between two polls."""

import json
import subprocess
import threading
import time
from typing import NamedTuple

from samples import Json


class Change(NamedTuple):
    # When it arrived, in seconds on the wall clock.
    at: float
    # ADDED, MODIFIED or DELETED.
    type: str
    object: Json


class ObjectWatch:
    def __init__(self, environment: dict[str, str], path: str) -> None:
        self._changes: list[Change] = []
        self._kubectl = subprocess.Popen(["kubectl", "get", "--raw", path], env=environment, stdout=subprocess.PIPE)
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def changes(self) -> list[Change]:
        assert self._reader.is_alive(), "the watch has ended"
        return list(self._changes)

    def close(self) -> None:
        self._kubectl.kill()
        self._reader.join()

    def _read(self) -> None:
        with self._kubectl:
            for line in self._kubectl.stdout or ():
                if line.endswith(b"\n"):
                    self._changes.append(Change(time.time(), **json.loads(line)))
