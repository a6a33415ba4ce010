"""Starts one job, makes its faults one after the other, and times them."""

import os
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

from records import Record
from setups import LIMIT_SECONDS, RANKS, Setup
from started_job import Job
from step_log import Step, StepLog
from timetable import Timetable

# Estimates for the timetable.
_START_SECONDS, _RESTART_SECONDS = 8, 5
# Fusebox takes a pause in the first eight seconds of training for part of the start, and restarts nothing.
_WARM_UP_SECONDS = 10


def _busy_seconds() -> float:
    user, nice, system, _, _, hard, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + hard + soft) / os.sysconf("SC_CLK_TCK")


class Trial:
    def __init__(self, setup: Setup, job: Job, folder: Path, timetable: Timetable) -> None:
        self._setup = setup
        self._job = job
        self._folder = folder
        self._timetable = timetable
        self._log = StepLog(folder / "log.jsonl")

    def run(self, faults: list[str]) -> Iterator[Record]:
        """Ends early if the job does not recover. Raises TimeoutError if it does not train before a fault."""
        with closing(self._job):
            with self._timetable.reserve(0, _START_SECONDS, timed=False):
                self._job.start()
                self._at_full_size(0)
            if self._setup.tool == "Fusebox" and {"hang", "pause"} & set(faults):
                self._timetable.sleep(_WARM_UP_SECONDS)
            for fault in faults:
                self._at_full_size(time.monotonic())
                self._need("the tool to be prepared", self._job.is_prepared, every=2)
                self._job.mark()
                record = self._measure(fault)
                yield record
                if record.seconds is None:
                    return

    def _measure(self, fault: str) -> Record:
        # No restart is expected at a pause, so its slot lies beyond the limit.
        idle = self._setup.idle_seconds.get(fault, LIMIT_SECONDS)
        with self._timetable.reserve(idle, _RESTART_SECONDS if idle < LIMIT_SECONDS else 0, timed=True) as slot:
            before = self._at_full_size(time.monotonic() - 1.2)
            # The first host has the rivals' coordinators, and is never the victim.
            victim = max(before.hosts)
            busy, began = _busy_seconds(), time.monotonic()
            at = self._inject(fault, victim)
            step = self._wait(lambda: self._log.goes_on(at, RANKS if fault == "pause" else 2))
            busy_cores = (_busy_seconds() - busy) / (time.monotonic() - began)
            full = self._wait(lambda: self._log.goes_on(at, RANKS)) if step and fault == "kill" else None
        return Record(
            self._setup.name,
            fault,
            seconds=round(step.at - at, 2) if step else None,
            ranks=len(step.hosts) if step else 0,
            restarted=bool(step and step.processes - before.processes),
            full_size_seconds=round(full.at - at, 2) if full else None,
            named=fault != "pause" and self._job.blamed(fault) == {victim},
            busy_cores=round(busy_cores, 2),
            load=round(os.getloadavg()[0], 1),
            overlap_seconds=round(self._timetable.overlap_seconds(slot, step.at), 1) if step else 0,
            date=time.strftime("%FT%TZ", time.gmtime()),
        )

    def _inject(self, fault: str, victim: str) -> float:
        if fault in ("cut", "freeze"):
            return self._job.break_host(fault, victim)
        ordered = time.monotonic()
        (self._folder / (fault if fault == "pause" else f"{fault}-{victim}")).touch()
        return self._need(f"the {fault} to begin", lambda: self._log.entries("fault", ordered))[0].at

    def _at_full_size(self, since: float) -> Step:
        return self._need("all ranks to train", lambda: self._log.goes_on(since, RANKS))

    def _wait[T](self, condition: Callable[[], T | None], every: float = 0.2) -> T | None:
        deadline = time.monotonic() + LIMIT_SECONDS
        while not (found := condition()) and time.monotonic() < deadline:
            self._timetable.sleep(every)
        return found

    def _need[T](self, what: str, condition: Callable[[], T | None], every: float = 0.2) -> T:
        found = self._wait(condition, every)
        if not found:
            raise TimeoutError(f"waited {LIMIT_SECONDS} s for {what}")
        return found
