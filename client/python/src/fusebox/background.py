"""A blocking call that goes on while its caller stops waiting."""

from __future__ import annotations

import asyncio
import contextlib
import threading
from typing import Callable


class BackgroundCall:
    """Runs the call on a daemon thread. For one waiter at a time.

    Unlike a `concurrent.futures.Future`, it keeps no callback for each wait that was cancelled.
    """

    def __init__(self, call: Callable[[], None]) -> None:
        self._done = threading.Event()
        self._error: Exception | None = None
        self._wake: Callable[[], object] = lambda: None
        threading.Thread(target=self._run, args=(call,), name="fusebox-events", daemon=True).start()

    def wait(self, seconds: float | None) -> bool:
        """Return whether the call ended in that time."""
        return self._done.wait(seconds)

    async def ended(self) -> None:
        """Wait for the end of the call without blocking the event loop."""
        loop, woken = asyncio.get_running_loop(), asyncio.Event()
        self._wake = lambda: loop.call_soon_threadsafe(woken.set)
        if not self._done.is_set():
            await woken.wait()

    def raise_error(self) -> None:
        """Raise what the call raised, if anything."""
        if self._error:
            raise self._error

    def _run(self, call: Callable[[], None]) -> None:
        try:
            call()
        except Exception as error:  # noqa: BLE001 - raised again for the waiter
            self._error = error
        self._done.set()
        with contextlib.suppress(RuntimeError):  # The waiter's event loop has been closed.
            self._wake()
