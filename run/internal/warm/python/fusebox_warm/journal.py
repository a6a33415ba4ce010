"""The file in which a running program lists its completed imports, for its successor.

An entry is (module, file, variables). The file is None if the module is the program's own code and not a library. The
variables are the environment variables that had changed before the import.
"""

from __future__ import annotations

import _thread
import marshal
import os
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable

    Entry = tuple[str, str | None, dict[str, str | None]]

_STANDARD_LIBRARY = os.path.dirname(os.__file__) + "/"
_LONGEST_MODULE_SECONDS = 30


def create(folder: str) -> str:
    """Returns the path of an empty journal."""
    path = f"{folder}/{os.urandom(8).hex()}.journal"
    os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
    return path


def append(path: str, entries: list[Entry]) -> None:
    """Does nothing once the successor has ended and removed the file."""
    try:
        with open(os.open(path, os.O_WRONLY | os.O_APPEND), "wb") as file:
            file.write(b"".join(map(marshal.dumps, entries)))
    except OSError:
        pass


def read(path: str) -> list[Entry]:
    """Returns the complete entries."""
    entries = []
    with open(path, "rb") as file:
        try:
            while True:
                entries.append(marshal.load(file))
        except EOFError:
            return entries


def file_of(name: str) -> str:
    """Returns the module's file, or "" if it has none. A lazy module stays unloaded."""
    try:
        return str(object.__getattribute__(sys.modules[name], "__dict__").get("__file__") or "")
    except (AttributeError, KeyError):
        return ""


def changes(before: dict[str, str], after: dict[str, str]) -> dict[str, str | None]:
    """Returns the variables that differ, with None for a removed one."""
    return {name: after.get(name) for name in before.keys() | after.keys() if before.get(name) != after.get(name)}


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


def record_imports(path: str) -> None:
    """Writes this process's imports to the journal from now on, except those that a library makes itself."""
    pid = os.getpid()
    known = dict(os.environ)
    # By thread: the unfinished imports, each with the environment at its start.
    stacks: dict[int, list[tuple[str, dict[str, str]]]] = {}

    def before(name: str) -> None:
        stacks.setdefault(_thread.get_ident(), []).append((name, dict(os.environ)))

    def after(name: str) -> None:
        nonlocal known
        stack = stacks[_thread.get_ident()]
        _, environment = stack.pop()
        file = file_of(name)
        if not file or os.getpid() != pid:
            return
        if not _is_library(file):
            append(path, [(name, None, {})])
        elif any(_is_library(file_of(outer)) for outer, _ in stack):
            _mark_import_unfinished(path)
        else:
            append(path, [(name, file, changes(known, environment))])
            known = dict(os.environ)

    intercept_imports(before, after)


def quiet_seconds(path: str) -> float:
    """Returns for how long the program has imported nothing; less than 0 while it imports a library."""
    return time.time() - os.path.getmtime(path)


def _mark_import_unfinished(path: str) -> None:
    """Moves the journal's modification time into the future. Writing the library's entry resets it."""
    try:
        os.utime(path, (0, time.time() + _LONGEST_MODULE_SECONDS))
    except OSError:
        return


def _is_library(file: str) -> bool:
    return file.startswith(_STANDARD_LIBRARY) or "/site-packages/" in file or "/dist-packages/" in file
