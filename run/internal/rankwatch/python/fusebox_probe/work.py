"""Counts a rank's work, from which the operator finds the job's pace. No counter ever falls."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any


class Work:
    def __init__(self) -> None:
        self._collectives = self._samples = self._outside = self._in_backward = 0
        self._risen_at: float | None = None

    def add(self, now: float, issued: int, is_in_collective: bool | None, is_in_backward: bool) -> None:
        """Adds a sample, and the collectives since the previous one. `is_in_collective` is None if that is unknown."""
        if issued:
            self._collectives, self._risen_at = self._collectives + issued, now
        if is_in_collective is not None:
            self._samples += 1
            self._outside += not is_in_collective
        self._in_backward += is_in_backward

    def report(self, now: float) -> dict[str, int] | None:
        """Returns None until the first collective."""
        if self._risen_at is None:
            return None
        return {
            "collectives": self._collectives,
            "stillMilliseconds": int(1000 * (now - self._risen_at)),
            "samples": self._samples,
            "outside": self._outside,
            "inBackward": self._in_backward,
        }


def has_open_operation(statuses: Iterable[Any]) -> bool | None:
    """Returns None if there is no status, or one has an unknown form."""
    is_open = None
    try:
        for status in statuses:
            # NCCL numbers sends apart from collectives, so the open operation may have the lower number.
            is_open = is_open or status["last_enqueued_collective"] != status["last_completed_collective"]
    except (KeyError, TypeError):
        return None
    return is_open
