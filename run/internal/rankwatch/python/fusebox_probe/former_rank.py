"""Reports a rank that has destroyed its process groups. The others may still wait for it, as after its exception."""

from __future__ import annotations

from .pauses import SHORTEST_SECONDS

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .stack import MainThread


class FormerRank:
    """Calls nothing of PyTorch."""

    def __init__(self, rank: int, world_size: int, left_at: float, main_thread: MainThread) -> None:
        self._identity = {"rank": rank, "worldSize": world_size, "hasLeft": True, "sight": "operations"}
        self._left_at = self._position_since = left_at
        self._main_thread, self._position = main_thread, main_thread.position()

    def sample(self, now: float) -> dict[str, object]:
        if (position := self._main_thread.position()) != self._position:
            self._position, self._position_since = position, now
        report: dict[str, object] = {
            **self._identity,
            "groups": [{"name": "0", "stillMilliseconds": int(1000 * (now - self._left_at))}],
            "mainStillMilliseconds": int(1000 * (now - self._position_since)),
        }
        if now - self._left_at < SHORTEST_SECONDS:
            return report | {"state": "moving"}
        return report | {"state": "working", "location": self._main_thread.place().location}
