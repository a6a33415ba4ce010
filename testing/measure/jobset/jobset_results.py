"""The file of results, with one line for each trial, and the plan of the trials that it still lacks."""

import json
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import NamedTuple

from jobset_setups import KILLED_POD, KILLED_RANK, LONG_SAVE, Setup


@dataclass(frozen=True)
class Result:
    setup: str
    fault: str
    # From the fault until all ranks trained again, or None if they did not within the limit.
    seconds: float | None = None
    # Whether a rank was a new process by then, and whether the JobSet had used up its restarts.
    restarted: bool = False
    job_failed: bool = False
    # Under Fusebox: until each other pod had logged the burn, and the rank that the job waits for.
    burn_seconds: float | None = None
    naming_seconds: float | None = None
    # Why the trial has no result. It then counts as no run.
    error: str = ""
    # The whole machine during the trial: its busy cores, and its load average at the end.
    busy_cores: float = 0
    load: float = 0
    # For how long another job started or restarted during this restart.
    overlap_seconds: float = 0
    date: str = ""
    settings: dict[str, object] = field(default_factory=dict)
    versions: dict[str, str] = field(default_factory=dict)


class PlannedJob(NamedTuple):
    # 0 for the first run of its cells.
    run: int
    setup: Setup
    faults: list[str]

    @property
    def never_recovers(self) -> bool:
        return self.setup.never_recovers(self.faults[0])


def read(file: Path) -> list[Result]:
    lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    try:
        return [Result(**json.loads(line)) for line in lines]
    except (TypeError, ValueError) as error:
        raise ValueError(f"{file} has a line that is no result ({error}); remove it, or name another file") from error


def append(file: Path, result: Result) -> None:
    with file.open("a", encoding="utf-8") as results:
        results.write(json.dumps(asdict(result)) + "\n")


def runs_of(results: list[Result], setup: Setup, fault: str) -> list[Result]:
    return [each for each in results if (each.setup, each.fault) == (setup.name, fault) and not each.error]


def plan(setups: list[Setup], faults: list[str], runs: int, done: list[Result]) -> list[PlannedJob]:
    """The jobs to start, round by round, longest waits first. One run confirms an expected lack of recovery."""

    def is_due(setup: Setup, fault: str, run: int) -> bool:
        made = runs_of(done, setup, fault)
        once = setup.never_recovers(fault) and all(each.seconds is None for each in made)
        return len(made) <= run < (1 if once else runs)

    jobs = []
    for run in range(runs):
        for setup in setups:
            due = [fault for fault in faults if is_due(setup, fault, run)]
            # These share a job, because a start takes as long as their recovery.
            together = [fault for fault in (LONG_SAVE, KILLED_RANK, KILLED_POD) if fault in due]
            sequences = [together, *([fault] for fault in due if fault not in together)]
            jobs += [PlannedJob(run, setup, sequence) for sequence in sequences if sequence]
    return sorted(jobs, key=lambda job: (job.run, -job.setup.idle_seconds.get(job.faults[0], len(job.faults))))
