"""Lets jobs wait for their timeouts side by side, and keeps their restarts apart."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

# So many jobs may start or end together. Their times are not measured.
MOST_UNTIMED = 2
# A job that overruns its slot by this much is stuck, and no longer holds up the others.
MOST_OVERRUN_SECONDS = 20


@dataclass(eq=False)
class Slot:
    """The time in which a job needs the processors. Until the slot is released, `end` is an estimate."""

    begin: float
    end: float
    timed: bool


def fits(wanted: Slot, held: list[Slot], now: float) -> bool:
    """A slot that is held beyond its estimate is expected to last two more seconds."""
    held = [slot for slot in held if slot.begin < slot.end and now < slot.end + MOST_OVERRUN_SECONDS]
    beside = [slot for slot in held if slot.begin < wanted.end and wanted.begin < max(slot.end, now + 2)]
    return not beside or (len(beside) < MOST_UNTIMED and not any(slot.timed for slot in [wanted, *beside]))


class Timetable:
    """Thread-safe. After `stop`, every wait raises InterruptedError."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._stopped = threading.Event()
        self._held: list[Slot] = []
        self._released: list[Slot] = []

    def stop(self) -> None:
        self._stopped.set()

    def sleep(self, seconds: float) -> None:
        if self._stopped.wait(seconds):
            raise InterruptedError

    @contextmanager
    def reserve(self, after: float, seconds: float, timed: bool) -> Iterator[Slot]:
        """Blocks until the processors will be free for `seconds`, from `after` seconds on."""
        while True:
            self.sleep(0.1)
            with self._lock:
                now = time.monotonic()
                slot = Slot(now + after, now + after + seconds, timed)
                if fits(slot, self._held, now):
                    self._held.append(slot)
                    break
        try:
            yield slot
        finally:
            with self._lock:
                slot.end = time.monotonic()
                self._held.remove(slot)
                self._released.append(slot)

    def overlap_seconds(self, own: Slot, until: float) -> float:
        """For how long other slots ran beside this one, because an estimate was too short."""
        with self._lock:
            others = [(slot.begin, until) for slot in self._held if slot is not own]
            others += [(slot.begin, slot.end) for slot in self._released if slot is not own]
        return sum(max(0, min(end, until) - max(begin, own.begin)) for begin, end in others)
