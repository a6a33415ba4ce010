"""Finds out whether this process ends normally. Python passes no exit code to `atexit` functions."""

from __future__ import annotations

import functools
import sys
import threading
from typing import NoReturn

_exit_codes: list[object] = []
"""The argument of the main thread's latest `sys.exit`, if there was one."""


@functools.cache
def watch() -> None:
    """Wrap `sys.exit`, once, so that its argument is known afterwards."""
    original = sys.exit

    @functools.wraps(original)
    def recording_exit(code: str | int | None = None, /) -> NoReturn:
        if threading.current_thread() is threading.main_thread():
            _exit_codes[:] = [code]
        original(code)

    sys.exit = recording_exit


def is_error(exception: BaseException | None) -> bool:
    """Return whether the exception, if it is not caught, ends the process with a code other than 0."""
    if isinstance(exception, SystemExit):
        return exception.code not in (None, 0)
    return exception is not None


def has_failed() -> bool:
    """Return whether an exception was not caught, or `sys.exit` was called with an error."""
    return hasattr(sys, "last_value") or any(code not in (None, 0) for code in _exit_codes)


def is_normal() -> bool:
    """Return whether the process, which is exiting now, ends without an error."""
    multiprocessing = sys.modules.get("multiprocessing")
    if multiprocessing and multiprocessing.parent_process() and not _exit_codes:
        # multiprocessing catches a worker's exception, so only the exit code could show it.
        return False
    return not has_failed()
