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
    text: str


class PodLogs:
    def __init__(self, namespace: str) -> None:
        self._namespace = namespace
        self._files: dict[Path, BinaryIO] = {}
        self._lines: list[Line] = []

    def lines(self) -> list[Line]:
        """All lines so far, oldest first."""
        with suppress(FileNotFoundError):
            for path in set(STATE.glob(f"nodes/*/pod-logs/{self._namespace}_*/*/*.log")) - self._files.keys():
                self._files[path] = path.open("rb")
        for path, file in self._files.items():
            *whole, rest = file.read().split(b"\n")
            file.seek(-len(rest), 1)
            self._lines += [_parse(path, line.decode(errors="replace")) for line in whole]
        self._lines.sort()
        return self._lines

    def save_and_close(self, path: Path) -> None:
        with path.open("w", encoding="utf-8") as output:
            for line in self.lines():
                stamp = datetime.fromtimestamp(line.at).time().isoformat("milliseconds")
                print(stamp, line.node, line.pod, f"{line.container}:", line.text, file=output)
        for file in self._files.values():
            file.close()


def _parse(path: Path, line: str) -> Line:
    stamp, _, _, text = line.split(" ", 3)
    _, pod, uid = path.parents[1].name.split("_")
    return Line(datetime.fromisoformat(stamp).timestamp(), path.parents[3].name, pod, uid, path.parent.name, text)
