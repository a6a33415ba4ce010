"""The figures that the table derives from the results."""

import difflib
import math
import statistics

from records import Record
from setups import LIMIT_SECONDS, PROGRAMS, SETUPS, Setup


def lines_changed(program: str) -> int:
    """Lines of code that are added, replaced or removed, compared with plain.py. The docstring does not count."""
    old, new = ([*filter(None, (PROGRAMS / name).read_text().splitlines()[1:])] for name in ("plain.py", program))
    edits = difflib.SequenceMatcher(None, old, new).get_opcodes()
    return sum(max(i_end - i, j_end - j) for kind, i, i_end, j, j_end in edits if kind != "equal")


def seconds_text(seconds: float) -> str:
    return f"over {LIMIT_SECONDS}" if math.isinf(seconds) else f"{seconds:.1f}"


class Summary:
    def __init__(self, records: list[Record]) -> None:
        self.records = records
        self.setups = [setup for setup in SETUPS if any(record.setup == setup.name for record in records)]

    def runs(self, setup: Setup, fault: str) -> list[Record]:
        return [record for record in self.records if (record.setup, record.fault) == (setup.name, fault)]

    def times(self, setup: Setup, fault: str) -> list[float]:
        """In rising order. A run that did not recover counts as infinite."""
        return sorted(math.inf if run.seconds is None else run.seconds for run in self.runs(setup, fault))

    def median(self, setup: Setup, fault: str) -> float:
        return statistics.median(self.times(setup, fault))

    def false_restarts(self, setup: Setup) -> int:
        """A job that does not go on after the pause counts too."""
        return sum(run.restarted or run.seconds is None for run in self.runs(setup, "pause"))
