"""Marks silent work, without ever waiting for the agent."""

from __future__ import annotations

import contextlib
import json
import math
import os
import time
from collections.abc import Iterator

from fusebox import progress
from fusebox.exchange import caller_headers

_LONGEST_SECONDS = 86_400
"""The agent's limit for one request."""

_REPEAT_SECONDS = 2.0
"""An agent that restarts forgets its marks."""


class _MarkSender(progress.ProgressSender):
    """Sends all open marks of this process as one, which lasts as long as the longest of them."""

    route = "/v1/busy"
    subject = "silent work"

    def __init__(self, host: str, port: int) -> None:
        super().__init__(host, port)
        self.deadlines: dict[object, float] = {}

    def _body(self) -> str:
        return json.dumps({"id": caller_headers()["Fusebox-Process"], "seconds": self._seconds_left()})

    def _repeat_seconds(self) -> float:
        return _REPEAT_SECONDS if self._seconds_left() else -1

    def _seconds_left(self) -> int:
        left = max(self.deadlines.copy().values(), default=-math.inf) - time.monotonic()
        return math.ceil(min(max(left, 0), _LONGEST_SECONDS))


@contextlib.contextmanager
def mark(address: tuple[str, int], seconds: float) -> Iterator[None]:
    """Hold a mark at the agent with that address until the block or the time ends."""
    sender, key, pid = progress.sender_of(_MarkSender, address), object(), os.getpid()
    try:
        sender.deadlines[key] = time.monotonic() + seconds
        sender.report(None)
        yield
    finally:
        # The mark belongs to the parent of a child that was forked in the block.
        if os.getpid() == pid:
            sender.deadlines.pop(key, None)
            sender.report(None)
