"""Follows the kubelets' log files of one namespace. The files go with their pods, and their lines stay here."""

from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import BinaryIO, NamedTuple

from embedded.layout import STATE


class Line(NamedTuple):
    # Seconds on the wall clock.
    at: float
    node: str
    pod: str
    uid: str
    container: str
    # How often the container had been restarted.
    restarts: int
    text: str


class PodLogs:
    def __init__(self, namespace: str) -> None:
        self._namespace = namespace
        self._files: dict[tuple[Path, int], BinaryIO] = {}
        self._lines: list[Line] = []

    def follow(self) -> None:
        """Opens new files, so that they stay readable when the kubelet rotates or removes them."""
        with suppress(FileNotFoundError):
            for path in STATE.glob(f"nodes/*/pod-logs/{self._namespace}_*/*/*.log"):
                if (key := (path, path.stat().st_ino)) not in self._files:
                    self._files[key] = path.open("rb")

    def lines(self, holding: str = "", pod: str = "", container: str = "", after: float = 0) -> list[Line]:
        """The lines so far, oldest first."""
        self.follow()
        for (path, _), file in self._files.items():
            *whole, rest = file.read().split(b"\n")
            file.seek(-len(rest), 1)
            self._lines += [_parse(path, line.decode(errors="replace")) for line in whole]
        self._lines.sort(key=lambda line: line.at)
        found = (line for line in self._lines if line.at > after and holding in line.text)
        return [line for line in found if pod in ("", line.pod) and container in ("", line.container)]

    def close(self) -> None:
        while self._files:
            self._files.popitem()[1].close()


def _parse(path: Path, line: str) -> Line:
    stamp, _, _, text = line.split(" ", 3)
    _, pod, uid = path.parents[1].name.split("_")
    at = datetime.fromisoformat(stamp).timestamp()
    return Line(at, path.parents[3].name, pod, uid, path.parent.name, int(path.stem), text)
