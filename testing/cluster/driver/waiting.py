"""Waits for a condition, with a deadline."""

import time
from collections.abc import Callable

# The deadline ends a hang, and is no bound on speed.
WAIT_SECONDS = 300


def wait[T](condition: Callable[[], T | None], seconds: float, poll_seconds: float = 0.25) -> T | None:
    """Returns the condition's first true result, or None if there is none in time."""
    deadline = time.monotonic() + seconds
    while not (result := condition()) and time.monotonic() < deadline:
        time.sleep(poll_seconds)
    return result or None


def until[T](
    what: str, condition: Callable[[], T | None], seconds: float = WAIT_SECONDS, poll_seconds: float = 0.25
) -> T:
    """Like `wait`, but raises TimeoutError."""
    if result := wait(condition, seconds, poll_seconds):
        return result
    raise TimeoutError(f"waited {seconds} s for {what}")
