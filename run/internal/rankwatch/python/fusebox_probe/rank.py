"""Turns samples into this rank's report, as the agent's POST /v1/ranks describes it.

Each sample reads only counters. The recorder's entries are read once in an unusual pause. A *side group* is one that
only another thread uses, as for heartbeats. Its traffic is no work, and ends no pause of the other groups.
"""

from __future__ import annotations

from . import history
from .pauses import SHORTEST_SECONDS, Pauses
from .work import Work, has_open_operation

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .history import Entry
    from .recorder import Recorder
    from .stack import MainThread

_MAX_GROUPS = 12
# The share of a rank's time for readings in pauses of a familiar length.
_READING_SHARE = 0.004
# The statuses list every member of every group, so they take longer in a large job.
_CHEAP_SECONDS = 0.001
# A thread in a loop can be found at one instruction for this long.
_SETTLING_SECONDS = 5
# A group that has moved in this many samples is past its trial by the main thread.
_MOVES_IN_USE = 10


class _Reading:
    """What the entries said at one time."""

    def __init__(self, at: float, entries: list[Entry], counts: dict[str, int], side_groups: set[str]) -> None:
        main = [entry for entry in entries if entry.group not in side_groups]
        self.at = at
        self.open = history.oldest_open(main)
        self.open_in_any_group = self.open or history.oldest_open(entries)
        self.skipped = history.skipped(main, counts)
        # Otherwise the recorder is off, or a side group has pushed the other entries out.
        self.is_reliable = bool(main) or not any(counts.values())
        self.is_empty = not entries


class Rank:
    def __init__(self, recorder: Recorder, main_thread: MainThread) -> None:
        self._recorder, self._main_thread = recorder, main_thread
        self._counts: dict[str, int] = {}
        self._statuses: dict[str, object] = {}
        self._moved_at: dict[str, float] = {}
        # Only entries tell which group a status belongs to, and which thread uses a group.
        self._group_of_source: dict[str, str] = {}
        self._classified: set[str] = set()
        self._side_groups: set[str] = set()
        self._all_pauses, self._main_pauses = Pauses(), Pauses()
        self._position: object = None
        self._position_since = self._earlier_position_since = 0.0
        self._reading = _Reading(float("-inf"), [], {}, set())
        self._longest_timeout = 0
        self._work = Work()
        self._unclassified_moves: dict[str, int] = {}

    def sample(self, now: float) -> dict[str, object]:
        counts, statuses = self._counts, self._statuses
        self._note_movement(now)
        if self._may_have_new_side_group(now) or self._has_new_group_in_use(now):
            self._read(now)
        self._count_work(now, counts, are_statuses_new=self._statuses is not statuses)
        main_moved_at = (at for group, at in self._moved_at.items() if group not in self._side_groups)
        self._main_pauses.note_movement(max(main_moved_at, default=now))
        self._all_pauses.note_movement(max(self._moved_at.values(), default=now))
        # Every sample of a healthy job may find the main thread in the same slow call.
        main_still = now - max(self._position_since, self._main_pauses.began)
        state = self._state(now, main_still)
        first = self._reading.open_in_any_group
        groups = sorted(self._moved_at, key=lambda name: (not first or name != first.group, -self._moved_at[name]))
        return {
            "rank": self._recorder.rank,
            "worldSize": self._recorder.world_size,
            "sight": self._recorder.sight,
            "groups": [
                {"name": name, "stillMilliseconds": int(1000 * (now - self._moved_at[name]))}
                for name in groups[:_MAX_GROUPS]
            ],
            "mainStillMilliseconds": int(1000 * main_still),
            "work": self._work.report(now),
            **state,
            **({"note": self._recorder.note} if self._recorder.note else {}),
        }

    def _note_movement(self, now: float) -> None:
        counts = self._recorder.counts()
        moved = {group for group, count in counts.items() if count != self._counts.get(group)}
        needless = moved - self._side_groups and self._recorder.status_seconds > _CHEAP_SECONDS
        statuses = self._statuses if needless else self._recorder.statuses()
        # A status of an unknown group counts for the default group, unless a count explains its change.
        unknown = "" if moved else self._recorder.default_group
        for source, status in statuses.items():
            if status != self._statuses.get(source):
                moved.add(self._group_of_source.get(source, unknown))
        self._statuses, self._counts = statuses, counts
        self._moved_at = {group: now if group in moved else self._moved_at[group] for group in counts}
        position = self._main_thread.position()
        if position is None or position != self._position:
            self._earlier_position_since = self._position_since
            self._position, self._position_since = position, now

    def _may_have_new_side_group(self, now: float) -> bool:
        """Returns whether a group moves while the main thread and another group stand. That holds once per group."""
        return now - max(self._position_since, min(self._moved_at.values(), default=now)) >= SHORTEST_SECONDS and any(
            at == now and self._counts[group] and group not in self._classified for group, at in self._moved_at.items()
        )

    def _has_new_group_in_use(self, now: float) -> bool:
        """A side group that only a later pause revealed would drop out of the count, and the job would seem slower."""
        for group, at in self._moved_at.items():
            if at == now and group != self._recorder.default_group and group not in self._classified:
                self._unclassified_moves[group] = moves = self._unclassified_moves.get(group, 0) + 1
                if moves == _MOVES_IN_USE:
                    return True
        return False

    def _count_work(self, now: float, earlier_counts: dict[str, int], are_statuses_new: bool) -> None:
        issued, side = 0, self._side_groups
        for group, count in self._counts.items():
            if group not in side and (rise := count - earlier_counts.get(group, 0)) > 0:
                issued += rise
        is_in_backward, is_in_operation = self._main_thread.innermost_call()
        is_in_collective = None
        if are_statuses_new and self._recorder.is_complete:
            statuses = self._statuses
            if side:
                statuses = {key: each for key, each in statuses.items() if self._group_of_source.get(key) not in side}
            is_in_collective = is_in_operation or has_open_operation(statuses.values())
        self._work.add(now, issued, is_in_collective, is_in_backward)

    def _read(self, now: float) -> None:
        entries = [entry for entry in self._recorder.entries() if entry.group in self._counts]
        self._group_of_source.update((entry.source, entry.group) for entry in entries)
        # The main thread may have tried a side group out before it handed it over.
        last_user = {entry.group: entry.thread for entry in entries}
        main = ("", str(self._main_thread.identity))
        self._side_groups = {group for group, thread in last_user.items() if thread not in main}
        self._side_groups.discard(self._recorder.default_group)
        self._classified = {group for group, count in self._counts.items() if count}
        self._reading = _Reading(now, entries, self._counts, self._side_groups)
        self._longest_timeout = self._recorder.longest_timeout_milliseconds()

    def _state(self, now: float, main_still: float) -> dict[str, object]:
        pause = next((each for each in (self._all_pauses, self._main_pauses) if self._is_unusual(each, now)), None)
        if pause is None:
            return {"state": "moving"}
        if self._reading.at <= pause.began:
            self._read(now)
        reading, place = self._reading, self._main_thread.place()
        entry = reading.open_in_any_group if pause is self._all_pauses else reading.open
        state: dict[str, object] = {"state": "waiting", "location": place.location}
        if entry:
            state |= {"operation": self._describe(entry), "timeoutMilliseconds": entry.timeout_milliseconds}
            # One move is the way into a wait.
            moves = main_still < min(self._earlier_position_since - pause.began, _SETTLING_SECONDS)
            if (place.is_elsewhere and main_still) or (moves and not place.waits_in):
                state["state"] = "elsewhere"
        elif place.waits_in and main_still:
            state |= {"operation": {"name": place.waits_in}, "timeoutMilliseconds": self._longest_timeout}
        else:
            is_reliable = reading.is_reliable or (reading.is_empty and self._recorder.omits_sends)
            is_certain = is_reliable and self._recorder.is_complete and not place.waits_in
            return state | {"state": "working" if is_certain else "moving"}
        if reading.skipped:
            state["usual"] = {"name": reading.skipped.name, "group": reading.skipped.group}
        return state

    def _is_unusual(self, pauses: Pauses, now: float) -> bool:
        is_paid_off = (now - self._reading.at) * _READING_SHARE >= self._recorder.entry_seconds
        return pauses.is_unusual(now, thrifty=self._reading.at <= pauses.began and not is_paid_off)

    def _describe(self, entry: Entry) -> dict[str, object]:
        if not entry.is_collective:
            return {"name": entry.name}
        return {
            "name": entry.name,
            "group": entry.group,
            "groupSize": self._recorder.size_of(entry.group),
            "sequence": entry.sequence,
            "shape": entry.shape[:48],
        }
