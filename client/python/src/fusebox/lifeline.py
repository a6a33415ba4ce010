"""A connection that lasts as long as the application."""

from __future__ import annotations

import atexit
import contextlib
import os
import sys
import threading
from typing import Any, Callable

from fusebox import process_exit
from fusebox.errors import AgentError
from fusebox.lines import ClosedError, Lines


class Lifeline:
    """A connection that the operating system closes however this process ends. The agent then notifies the group.

    Call `Agent.leave` before a planned end. If another process of the pod has left, a normal end is planned too, and
    the lifeline announces it. A background thread holds the connection, and reopens it after a restart of the agent.
    """

    def __init__(self, lines: Lines, announce_normal_exit: Callable[[], object] = lambda: None) -> None:
        self._lines = lines
        self._announce_normal_exit = announce_normal_exit
        self._pid = os.getpid()
        self._lines.next()
        threading.Thread(target=self._hold, name="fusebox-lifeline", daemon=True).start()
        process_exit.watch()
        atexit.register(self._at_exit)

    def close(self, *, normal_exit: bool | None = None) -> None:
        """Close the lifeline. That is a failure, unless this process has left, or another has and this end is normal.

        :param normal_exit: by default, true unless an exception is being handled or the process exits with an error
        """
        if normal_exit is None:
            normal_exit = not process_exit.is_error(sys.exc_info()[1]) and not process_exit.has_failed()
        atexit.unregister(self._at_exit)
        try:
            if normal_exit:
                self._announce()
        finally:
            self._lines.close()

    def __enter__(self) -> Lifeline:
        return self

    def __exit__(self, kind: Any, error: BaseException | None, traceback: Any) -> None:
        self.close(normal_exit=not process_exit.is_error(error))

    def _at_exit(self) -> None:
        # The lifeline stays open, because a later atexit function may still leave.
        if process_exit.is_normal():
            self._announce()

    def _announce(self) -> None:
        # A forked child inherits this object, but not the connection.
        if os.getpid() == self._pid and not self._lines.closed:
            with contextlib.suppress(AgentError):  # The agent is gone.
                self._announce_normal_exit()

    def _hold(self) -> None:
        while True:
            try:
                self._lines.next()  # The content is only a sign that the agent lives.
            except AgentError:
                continue  # The log has it; the agent may come back after any time.
            except ClosedError:
                return
