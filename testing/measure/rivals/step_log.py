"""Reads the log of a job's programs, and says when training went on. The rules are the same for every tool."""

import json
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

# So many steps by the same processes show that training goes on.
LASTING_STEPS = 3


@dataclass(frozen=True)
class Entry:
    """Times are seconds of CLOCK_MONOTONIC, which all namespaces and pods share."""

    what: str
    at: float
    host: str
    process: str
    began: float = 0
    step: int = 0
    ranks: int = 0


@dataclass(frozen=True)
class Step:
    """A step that all its ranks have completed."""

    at: float
    hosts: frozenset[str]
    processes: frozenset[str]


class StepLog:
    def __init__(self, file: Path) -> None:
        self._file = file
        self._position = 0
        self._entries: list[Entry] = []
        file.touch()

    def entries(self, what: str, since: float) -> list[Entry]:
        with self._file.open("rb") as file:
            file.seek(self._position)
            for line in file:
                if not line.endswith(b"\n"):
                    break
                self._position += len(line)
                self._entries.append(Entry(**json.loads(line)))
        return [entry for entry in self._entries if entry.what == what and entry.at > since]

    def steps(self, since: float) -> list[Step]:
        """The complete steps that began after that time."""
        complete = []
        open_steps: dict[tuple[int, int], dict[str, Entry]] = defaultdict(dict)
        for entry in self.entries("step", since):
            if entry.began > since:
                by_host = open_steps[entry.step, entry.ranks]
                by_host[entry.host] = entry
                if len(by_host) == entry.ranks:
                    processes = frozenset(each.process for each in by_host.values())
                    complete.append(Step(entry.at, frozenset(by_host), processes))
                    by_host.clear()
        return complete

    def goes_on(self, since: float, ranks: int = 2) -> Step | None:
        """The first step of at least so many ranks whose processes also take part in the next steps."""
        steps = self.steps(since)
        for index, step in enumerate(steps[: 1 - LASTING_STEPS]):
            following = steps[index : index + LASTING_STEPS]
            if len(step.hosts) >= ranks and all(step.processes <= each.processes for each in following):
                return step
        return None
