"""Writes the running program's imports to its journal. This is the only code of --warm that runs inside a program."""

from __future__ import annotations

import atexit
import os
import posix
import sys
from _thread import get_ident

from . import journal
from .libraries import Libraries, file_of, is_installed, package_of

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    # Environment variables have bytes as keys.
    State = dict[str | bytes, object]
    # At the start of an import: the state, what the program had changed in it, and the number of native modules.
    Start = tuple[State, list[str | bytes], int]


def start(path: str, libraries: Libraries) -> None:
    """Records this process's imports from now on, and its end."""
    recorder = _Recorder(path, libraries)
    intercept_imports(recorder.guarded(recorder.before), recorder.guarded(recorder.after))
    atexit.register(recorder.guarded(recorder.exit), "")
    if sys.hexversion < 0x030A0000:
        # In Python 3.9, a second import of atexit would drop the function.
        sys.modules.setdefault("atexit", atexit)


def record_imports(path: str, libraries: Libraries) -> Callable[[], None]:
    """Records this process's imports until the returned function is called."""
    recorder = _Recorder(path, libraries)
    return intercept_imports(recorder.guarded(recorder.before), recorder.guarded(recorder.after))


def intercept_imports(before: Callable[[str], None], after: Callable[[str], None]) -> Callable[[], None]:
    """Calls the two functions around each module's import, even a failed one. Returns a function that undoes this."""
    machinery = vars(sys.modules["_frozen_importlib"])
    original = machinery["_find_and_load"]

    def find_and_load(name: str, import_: object) -> object:
        if name in sys.modules:
            return original(name, import_)
        before(name)
        try:
            return original(name, import_)
        finally:
            after(name)

    # Tracebacks and warnings skip the frames that have the import machinery's file name.
    find_and_load.__code__ = find_and_load.__code__.replace(co_filename=original.__code__.co_filename)
    machinery["_find_and_load"] = find_and_load
    return lambda: machinery.update(_find_and_load=original)


class _Recorder:
    def __init__(self, path: str, libraries: Libraries) -> None:
        self._path, self._libraries = path, libraries
        self._pid, self._has_failed = posix.getpid(), False
        # What the state would be if only the imports of libraries had changed it.
        self._expected: State = {}
        self.guarded(lambda _: self._expected.update(_state()))("")
        self._native_modules = 0
        # By thread: the unfinished imports. Only the outermost of a listed package has a start.
        self._stacks: dict[int, list[tuple[str, Start | None]]] = {}

    def guarded(self, step: Callable[[str], None]) -> Callable[[str], None]:
        """Keeps the step's errors from the program. After one, the journal ends, so that it has no gap."""

        def run(name: str) -> None:
            try:
                if not self._has_failed and posix.getpid() == self._pid:
                    step(name)
            except Exception as error:
                self._has_failed = True
                if _is_from_signal_handler(error):
                    raise

        return run

    def before(self, name: str) -> None:
        stack = self._stacks.setdefault(get_ident(), [])
        start = None
        if self._libraries.is_listed(name) and not self._is_inside_library(stack):
            state = _state()
            start = state, _differing(self._expected, state), self._native_modules
        stack.append((name, start))

    def after(self, name: str) -> None:
        stack = self._stacks[get_ident()]
        _, start = stack.pop()
        file = file_of(name)
        if not file:
            return
        self._native_modules += file.endswith(".so") and is_installed(file)
        if self._libraries.is_own(name, file):
            journal.append(self._path, [(journal.OWN, name, file, [])])
        elif start is not None and self._libraries.is_library(name, file):
            self._record_library(name, file, start)
        elif name == package_of(name):
            journal.append(self._path, [(journal.OTHER, name, file, [])])
        if self._is_inside_library(stack):
            journal.mark_import_unfinished(self._path)

    def exit(self, _: str) -> None:
        if not hasattr(sys, "last_value"):
            journal.append(self._path, [(journal.FINISHED, "", "", [])])

    def _record_library(self, name: str, file: str, start: Start) -> None:
        (before, changed, native_modules), after = start, _state()
        self._expected.update({key: after.get(key) for key in _differing(before, after)})
        # The successor sees only which variables Python code reads. A package's first import may also use ctypes.
        is_opaque = self._native_modules > native_modules or name == package_of(name)
        is_repeatable = not changed or (not is_opaque and all(isinstance(key, bytes) for key in changed))
        names = sorted(key if isinstance(key, str) else key.decode(errors="replace") for key in changed)
        journal.append(self._path, [(journal.LIBRARY if is_repeatable else journal.UNREPEATABLE, name, file, names)])

    def _is_inside_library(self, stack: list[tuple[str, Start | None]]) -> bool:
        return any(start is not None and self._libraries.is_library(name, file_of(name)) for name, start in stack)


def _state() -> State:
    """Returns what a program may set up for a library. Other threads cannot disturb this copy of the variables."""
    state: State = os.environ._data.copy()  # type: ignore[attr-defined]
    limits = posix.open("/proc/self/limits", os.O_RDONLY)
    try:
        state["a resource limit"] = posix.read(limits, 4096)
    finally:
        posix.close(limits)
    state["the CPU affinity"] = posix.sched_getaffinity(0)
    state["the working directory"] = posix.getcwd()
    return state


def _differing(one: Mapping[str | bytes, object], other: Mapping[str | bytes, object]) -> list[str | bytes]:
    return [key for key in one.keys() | other.keys() if one.get(key) != other.get(key)]


def _is_from_signal_handler(error: Exception) -> bool:
    """The recorder calls no Python code outside this package, so any other frame is a handler of the program."""
    trace = error.__traceback__
    while trace is not None and trace.tb_frame.f_globals.get("__package__") == __package__:
        trace = trace.tb_next
    return trace is not None
