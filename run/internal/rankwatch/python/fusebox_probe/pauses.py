"""Decides when a pause is worth a reading of the recorder's entries, which holds up the program."""

from __future__ import annotations

SHORTEST_SECONDS = 1.0
# A length is usual once that many pauses have reached it within the window.
_USUAL_COUNT = 5
_WINDOW_SECONDS = 300
_MARGIN = 1.5


class Pauses:
    """Learns a job's usual pauses, so that a job with slow steps does not pay for a reading in each."""

    def __init__(self) -> None:
        self.began = float("inf")
        # The end and the length of each recent pause.
        self._recent: list[tuple[float, float]] = []
        self._limit = SHORTEST_SECONDS

    def note_movement(self, at: float) -> None:
        if at == self.began:
            return
        self._recent = [pause for pause in self._recent if at - pause[0] <= _WINDOW_SECONDS]
        if at - self.began >= SHORTEST_SECONDS:
            self._recent.append((at, at - self.began))
        lengths = sorted(length for _, length in self._recent)
        self._limit = _MARGIN * lengths[-_USUAL_COUNT] if len(lengths) >= _USUAL_COUNT else SHORTEST_SECONDS
        self.began = at

    def is_unusual(self, now: float, thrifty: bool) -> bool:
        """While the probe is `thrifty`, one pause is enough to make its length usual."""
        longest = max((length for _, length in self._recent if thrifty), default=0.0)
        return now - self.began >= max(self._limit, _MARGIN * longest)
