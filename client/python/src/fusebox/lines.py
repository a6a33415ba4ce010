"""The lines of a stream that is opened again when it breaks."""

from __future__ import annotations

import http.client
import logging
import random
import socket
import time
from typing import Callable

from fusebox.errors import AgentError, NotUnderstoodError, UnreachableError
from fusebox.exchange import Exchange

LOG = logging.getLogger("fusebox")

PATIENCE_AT_FIRST = 3.0
PATIENCE_LATER = 360.0

SILENCE = 30.0
"""The agent says something every 10 s.

It has as long to begin: a lifeline that a starving agent opens for nobody, since its holder was impatient, would be a
failure.
"""

_SHORTEST = 0.05
_LONGEST = 2.0

_JITTER = random.SystemRandom()
"""The module's own generator belongs to the program, whose ranks may draw from it in step."""


class ClosedError(Exception):
    """It was closed on this side."""


class Lines:
    """Pauses between tries double from 50 ms to 2 s, with full jitter.

    An agent that was there is waited for longer than a crash loop pauses; one that never was, for a moment. Read by one
    thread; others may close it.
    """

    def __init__(
        self,
        open_stream: Callable[[], Exchange],
        now: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], None] = time.sleep,
        draw: Callable[[], float] = _JITTER.random,
    ) -> None:
        self._open_stream = open_stream
        self._now = now
        self._sleep = sleep
        self._draw = draw
        self._exchange: Exchange | None = None
        self._patience = PATIENCE_AT_FIRST
        self._away = False
        self.closed = False

    def next(self) -> str:
        """Wait for the next line. When this has raised it may be asked again, and is as patient as before."""
        began = self._now()
        ceiling = _SHORTEST
        while not self.closed:
            try:
                line = self._opened().line(SILENCE)
                self._patience = PATIENCE_LATER
                return line
            except (AgentError, OSError, http.client.HTTPException, ValueError) as broken:
                self._end()
                if self.closed:
                    break
                self._failed(broken, self._now() - began)
            self._sleep(ceiling * self._draw())
            ceiling = min(2 * ceiling, _LONGEST)
        raise ClosedError

    def close(self) -> None:
        """End it, also under another thread that reads."""
        self.closed = True
        self._end()

    def _opened(self) -> Exchange:
        if self._exchange is None:
            self._exchange = self._open_stream()
            if self.closed:
                self._exchange.close()
            self._away = False
            LOG.debug("connected to the agent")
        return self._exchange

    def _end(self) -> None:
        exchange, self._exchange = self._exchange, None
        if exchange is not None:
            exchange.close()

    def _failed(self, broken: Exception, seconds: float) -> None:
        why = broken if isinstance(broken, AgentError) else explained("", broken)
        if not self._away:
            LOG.warning("%s; trying again", why)
        self._away = True
        if seconds >= self._patience:
            raise why from broken


def explained(at: str, broken: Exception) -> AgentError:
    """Say what went wrong on the way there or back; `at` is where the agent should be, empty where it was."""
    if isinstance(broken, (TimeoutError, socket.timeout)):
        return UnreachableError(f"the agent{at} did not answer in time")
    if isinstance(broken, (http.client.IncompleteRead, http.client.RemoteDisconnected, ConnectionResetError)):
        return UnreachableError(f"lost the agent{at}: it closed the connection")
    if isinstance(broken, OSError):
        return UnreachableError(f"cannot reach the agent{at}: {broken.strerror or broken}")
    return NotUnderstoodError(f"the server{at} is not a Fusebox agent: {broken!r}")
