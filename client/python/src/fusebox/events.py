"""What happens to this pod's groups, as it happens."""

from __future__ import annotations

import json
import time
from collections import deque
from dataclasses import dataclass
from typing import Any, Callable

from fusebox.background import BackgroundCall
from fusebox.cause import Cause, cause_of
from fusebox.errors import NotUnderstoodError
from fusebox.exchange import Exchange
from fusebox.lines import ClosedError, Lines


@dataclass(frozen=True)
class Event:
    """What happened to a group."""

    name: str
    """`fuse-intact`, `fuse-burnt`, `member-suspected`, `member-refuted`, `member-failed`, `member-left`,
    `member-recovered`, `members-reported`, `link-degraded`, `group-removed`; or `snapshot`, the group's state at the
    start of a stream."""
    data: dict[str, Any]
    """All that the agent says about it."""
    late: bool = False
    """Whether it happened while this client was not connected. It is then derived from a snapshot."""
    heard: float = 0.0
    """`time.monotonic()` when it had been read."""

    @property
    def group(self) -> str:
        """The group's whole name."""
        return str(self.data.get("group", ""))

    @property
    def epoch(self) -> int:
        """The epoch in which it happened."""
        return int(self.data.get("epoch", 0))

    @property
    def cause(self) -> Cause | None:
        """Why the fuse burnt: for `fuse-burnt`, and for the snapshot of a burnt group."""
        cause = self.data.get("cause")
        return None if cause is None else cause_of(cause)


class EventReader:
    """Reads the text/event-stream format (WHATWG HTML, "Server-sent events", section 9.2.6) line by line.

    One for each connection: an event that was cut off is dropped, as the format demands.
    """

    def __init__(self) -> None:
        self._fields: dict[str, str] = {}

    def read(self, line: str) -> dict[str, str] | None:
        """Take a line; the fields of the event that it ends, if that carries data."""
        if not line:
            event, self._fields = self._fields, {}
            return event if event.get("data") else None
        name, _, value = line.partition(":")
        value = value[1:] if value.startswith(" ") else value
        if name == "data" and "data" in self._fields:
            value = self._fields["data"] + "\n" + value
        self._fields[name] = value
        return None


class Events:
    """Each event once, in order, for as long as the loop over it goes on. For one thread; others may close it.

    After a lost connection the stream resumes after the last event received. If the agent no longer has that position,
    or was restarted, it sends a snapshot. A missed change of a fuse, or a missed removal, follows as a separate event.

    Works with `for`, `async for` and `poll`. A wait that is cancelled or times out loses no event.
    """

    def __init__(self, open_stream: Callable[[str], Exchange]) -> None:
        self._open_stream = open_stream
        self._lines = Lines(self._open)
        self._reader = EventReader()
        self._last_id = ""
        self._heard: deque[Event] = deque()
        self._newest: dict[tuple[str, str], int] = {}
        self._removed: set[str] = set()
        self._reading: BackgroundCall | None = None
        """While it is set, only its thread touches the fields above."""
        self._read()  # Wait for the snapshot, so that no later event is missed.

    def __iter__(self) -> Events:
        return self

    def __next__(self) -> Event:
        """Wait for the next one. Raises AgentError if the agent stays away for minutes; may be asked again."""
        try:
            self._finish_reading()
            self._fill()
        except ClosedError:
            raise StopIteration from None
        return self._heard.popleft()

    def __aiter__(self) -> Events:
        return self

    async def __anext__(self) -> Event:
        """Wait like `next`, without blocking the event loop."""
        reading = self._start_reading()
        if reading:
            await reading.ended()
        try:
            return next(self)
        except StopIteration:
            raise StopAsyncIteration from None

    def poll(self, timeout: float) -> Event | None:
        """Return the next event, or None if none comes within `timeout` seconds. With 0 it never waits.

        Raises like `next`, and ValueError once the stream is closed.
        """
        reading = self._start_reading()
        if reading and not reading.wait(timeout):
            return None
        try:
            return next(self)
        except StopIteration:
            raise ValueError("the event stream is closed") from None

    def close(self) -> None:
        """Close the stream, even while another thread waits."""
        self._lines.close()

    def __enter__(self) -> Events:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()

    def _open(self) -> Exchange:
        self._reader = EventReader()
        return self._open_stream(self._last_id)

    def _start_reading(self) -> BackgroundCall | None:
        """Return the call to wait for; None if an event is ready."""
        if not self._reading and not self._heard:
            self._reading = BackgroundCall(self._fill)
        return self._reading

    def _finish_reading(self) -> None:
        if self._reading:
            self._reading.wait(None)
            reading, self._reading = self._reading, None
            reading.raise_error()

    def _fill(self) -> None:
        while not self._heard:
            self._read()

    def _read(self) -> None:
        fields = None
        while not fields:
            # First the line: it may come from a new connection, which has a new reader.
            line = self._lines.next()
            fields = self._reader.read(line)
        self._hear(fields)

    def _hear(self, fields: dict[str, str]) -> None:
        heard = time.monotonic()
        self._last_id = fields.get("id") or self._last_id
        name = fields.get("event", "message")
        try:
            data = json.loads(fields["data"])
            if name == "snapshot":
                for group in data["groups"]:
                    self._snapshot(group, heard)
                for removal in data.get("removed", []):
                    self._catch_up(Event("group-removed", dict(removal), late=True, heard=heard))
            else:
                event = Event(name, dict(data), heard=heard)
                self._remember(event)
                self._heard.append(event)
        except (LookupError, RecursionError, TypeError, ValueError) as malformed:
            raise NotUnderstoodError(f"malformed {name}: {malformed!r}") from malformed

    def _snapshot(self, group: dict[str, Any], heard: float) -> None:
        self._heard.append(Event("snapshot", group, heard=heard))
        name = {"Burnt": "fuse-burnt", "Intact": "fuse-intact"}.get(group["fuse"], "")
        self._catch_up(Event(name, group, late=True, heard=heard))

    def _catch_up(self, late: Event) -> None:
        if self._remember(late):
            self._heard.append(late)

    def _remember(self, event: Event) -> bool:
        """Record a fuse event or a removal, and return whether it is new. Returns False for other events."""
        if event.name == "group-removed":
            # A new group of the same name counts its epochs from 1.
            self._newest = {key: epoch for key, epoch in self._newest.items() if key[1] != event.group}
            news = event.group not in self._removed
            self._removed.add(event.group)
            return news
        self._removed.discard(event.group)
        if event.name not in ("fuse-burnt", "fuse-intact"):
            return False
        key = (event.name, event.group)
        news = event.epoch > self._newest.get(key, -1)
        self._newest[key] = max(event.epoch, self._newest.get(key, -1))
        return news
