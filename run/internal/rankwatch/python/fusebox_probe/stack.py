"""Reads where the main thread is. It opens no source file, because a lost file server may be the cause of the hang."""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from types import CodeType, FrameType
    from typing import Any

    # The code, line and instruction of a frame.
    Call = tuple[CodeType, int, int]

_STANDARD_LIBRARY = os.path.dirname(getattr(os, "__file__", "<frozen>/os")) + "/"
# No recorder covers the store, and some leave out sends and receives.
_WAITING_FILES = ("/torch/distributed/distributed_c10d.py", "/torch/distributed/elastic/utils/store.py")
_LOCAL_WAITS = tuple(_STANDARD_LIBRARY + name for name in ("threading", "queue", "selectors", "multiprocessing/"))
# The call of autograd's engine. On a CPU, the thread also runs the backward methods of the program's own functions.
_BACKWARD_NAMES = ("_engine_run_backward", "backward")
_MAX_FRAMES = 200
_WITH_OWN_TIMEOUT = ("barrier", "monitored_barrier", "init_process_group")


class Place:
    """What a stack says about its thread."""

    def __init__(self, location: str = "", waits_in: str = "", is_elsewhere: bool = False) -> None:
        # Like "data.py:88".
        self.location = location
        # The function in which the thread waits for a peer, if it does.
        self.waits_in = waits_in
        # Whether it waits for something other than a peer.
        self.is_elsewhere = is_elsewhere


class MainThread:
    """Keeps no frame beyond a call, because a frame keeps its tensors alive."""

    def __init__(self, identity: int | None) -> None:
        import functools

        if not getattr(sys, "_is_gil_enabled", lambda: True)():
            raise RuntimeError("a Python without the GIL cannot read another thread's stack safely")
        self.identity = identity
        self._names_on_line = functools.lru_cache(64)(_names_on_line)
        self._last_calls: list[Call] = []
        self._last_place = Place()
        self._innermost_code: CodeType | None = None

    def position(self) -> object:
        """Returns a value that changes when the thread is at another instruction."""
        frame = self._frame()
        self._innermost_code = frame.f_code if frame else None
        return frame and (id(frame.f_code), frame.f_lasti)

    def innermost_call(self) -> tuple[bool, bool]:
        """Returns whether the last `position` was in a backward pass, and whether in a blocking call between ranks."""
        if (code := self._innermost_code) is None:
            return False, False
        return code.co_name in _BACKWARD_NAMES, code.co_filename.endswith(_WAITING_FILES)

    def place(self) -> Place:
        if (calls := self.calls()) != self._last_calls:
            self._last_calls, self._last_place = calls, self._place_of(calls)
        return self._last_place

    def _place_of(self, calls: list[Call]) -> Place:
        if not calls:
            return Place()
        own, line, _ = min(calls, key=lambda call: _distance_from_program(call[0].co_filename))
        location = f"{os.path.basename(own.co_filename)[-80:]}:{line}"
        code, _, offset = calls[0]
        if code.co_filename.endswith(_WAITING_FILES):
            return Place(location, waits_in=code.co_name)
        if code.co_filename.startswith(_LOCAL_WAITS):
            return Place(location, is_elsewhere=True)
        # The innermost frame calls native code. Outside os, a native wait() is that of an operation or a store.
        names = self._names_on_line(code, offset)
        reads_store = "get" in names and names & {"store", "_store"}
        if ("wait" in names and "os" not in names) or reads_store or "is_completed" in code.co_names:
            return Place(location, waits_in="send/recv" if "/pipelining/" in code.co_filename else "wait")
        return Place(location, is_elsewhere=bool(names & {"sleep", "acquire"}) and "query" not in code.co_names)

    def calls(self) -> list[Call]:
        """Returns the innermost first."""
        return [(frame.f_code, frame.f_lineno or 0, frame.f_lasti) for frame in self._frames()]

    def has_new_call(self) -> bool:
        """Returns whether the program's own code has made another call since this was last asked.

        Only the frame of that call counts, or the program's own if it calls native code. Deeper frames are new in each
        round of a library that polls.
        """
        frames = list(self._frames())
        if not frames:
            return False
        distances = [_distance_from_program(frame.f_code.co_filename) for frame in frames]
        own = distances.index(min(distances))
        return _mark(frames[own - 1], is_own=False) if own else _mark(frames[0], is_own=True)

    def timeout_milliseconds(self) -> int:
        """Returns the timeout that the program has passed to the call that it waits in, or 0. No recorder has it."""
        from datetime import timedelta
        from functools import partial

        for frame in self._frames():
            if frame.f_code.co_name in _WITH_OWN_TIMEOUT and frame.f_code.co_filename.endswith(_WAITING_FILES):
                timeout = _without_collection(partial(getattr, frame, "f_locals")).get("timeout")
                return int(1000 * timeout.total_seconds()) if isinstance(timeout, timedelta) else 0
        return 0

    def _frame(self) -> FrameType | None:
        frame: FrameType | None = _without_collection(sys._current_frames).get(self.identity)
        return frame

    def _frames(self) -> Iterator[FrameType]:
        from functools import partial

        frame = self._frame()
        for _ in range(_MAX_FRAMES):
            if frame is None:
                return
            yield frame
            frame = _without_collection(partial(getattr, frame, "f_back"))


def _distance_from_program(file: str) -> int:
    if "/torch/" in file or "/fusebox_probe/" in file:
        return 2
    if "-packages/" in file:
        return 1
    # All hangs of a console script would share its one line.
    is_console_script = os.path.dirname(file).endswith("/bin") and not file.endswith(".py")
    return 3 if is_console_script or file.startswith((_STANDARD_LIBRARY, "<frozen")) else 0


def _mark(frame: FrameType, is_own: bool) -> bool:
    """Returns whether the frame had no mark yet. Its id would not tell, because the next frame often gets the same.

    The mark is a trace function that does nothing, and that a debugger replaces. A traced frame counts as marked.
    """
    if frame.f_trace is not None:
        return False
    if sys.version_info >= (3, 10):  # noqa: UP036
        frame.f_trace = _ignore_event
        return True
    # In Python 3.9, a trace function freezes the frame's line number. This mark makes a debugger skip the frame's lines
    # instead, so the program's own frames get none.
    is_new = frame.f_trace_lines and not is_own
    if is_new:
        frame.f_trace_lines = False
    return is_new


def _ignore_event(*_: object) -> None:
    return None


def _names_on_line(code: CodeType, offset: int) -> set[str]:
    """Returns the names that the line has used up to the instruction at that offset."""
    import dis

    starts, line = dict(dis.findlinestarts(code)), None
    by_line: dict[int | None, set[str]] = {}
    for instruction in dis.get_instructions(code):
        if instruction.offset > offset:
            break
        line = starts.get(instruction.offset, line)
        if isinstance(instruction.argval, str) and instruction.opcode not in dis.hasconst:
            by_line.setdefault(line, set()).add(instruction.argval)
    return by_line.get(line, set())


def _without_collection(read: Callable[[], Any]) -> Any:
    """Calls a native function that returns frames of another thread.

    Python 3.11 makes such frames on demand, and may collect garbage in the middle of that. A finalizer can then
    deadlock the process, or let the other thread leave the frame. The calls below are chained in native code, so the
    program cannot run between them, and never finds its collector switched off or on.
    """
    if sys.version_info[:2] != (3, 11):
        return read()
    import gc
    from itertools import chain
    from operator import call

    plans: dict[bool, list[Any]] = {True: [gc.disable, read, gc.enable], False: [gc.isenabled, read]}
    results = map(call, chain.from_iterable(map(plans.__getitem__, map(call, [gc.isenabled]))))
    try:
        return list(results)[1]
    finally:
        # If an audit hook has refused the read, the last call is still to be made.
        list(results)
