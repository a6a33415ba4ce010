"""The file of results, with one line for each run, and the plan of the runs that it still lacks."""

import json
from collections import Counter
from dataclasses import asdict, dataclass
from pathlib import Path

from setups import LIMIT_SECONDS, Setup

# The faults that share a started job. A hung rank or a broken host does not come back, so those faults are last.
_SEQUENCES = [["hang"], ["freeze"], ["pause", "kill", "cut"]]


@dataclass(frozen=True)
class Record:
    setup: str
    fault: str
    # From the fault until training went on, or None if it did not within the limit.
    seconds: float | None
    # How many ranks went on, and whether one of them was a new process.
    ranks: int = 0
    restarted: bool = False
    # After a kill: the time until all ranks trained again.
    full_size_seconds: float | None = None
    named: bool = False
    # The whole machine during the run: its busy cores, and its load average at the end.
    busy_cores: float = 0
    load: float = 0
    # For how long another job started or restarted during this restart.
    overlap_seconds: float = 0
    date: str = ""


def read(file: Path) -> list[Record]:
    lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    try:
        return [Record(**json.loads(line)) for line in lines]
    except (TypeError, ValueError) as error:
        raise ValueError(f"{file} has a line that is no result ({error}); remove it, or name another file") from error


def append(file: Path, record: Record) -> None:
    with file.open("a", encoding="utf-8") as results:
        results.write(json.dumps(asdict(record)) + "\n")


def plan(setups: list[Setup], faults: list[str], runs: int, done: list[Record]) -> list[tuple[Setup, list[str]]]:
    """The jobs to start, each with its faults, round by round. A timeout above the limit is confirmed only once."""
    counts = Counter((record.setup, record.fault) for record in done)
    jobs = []
    for run in range(runs):
        this_round = []
        for setup in setups:
            due = [
                each for each in ["pause", *setup.idle_seconds] if each in faults and counts[setup.name, each] <= run
            ]
            endless = [fault for fault in due if setup.idle_seconds.get(fault, 0) >= LIMIT_SECONDS]
            sequences = [
                [fault for fault in each if fault in due and fault not in endless and setup.runs_alone(fault) == alone]
                for each in _SEQUENCES
                for alone in (False, True)
            ]
            sequences += [[fault] for fault in endless if run == 0]
            this_round += [(setup, sequence) for sequence in sequences if sequence]
        jobs += sorted(this_round, key=lambda job: -sum(job[0].idle_seconds.get(fault, 0) for fault in job[1]))
    return jobs
