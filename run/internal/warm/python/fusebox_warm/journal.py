"""The file in which a running program lists its completed imports, for its successor.

An entry is (kind, module, file, changed). `changed` names what the program had changed before it imported a library,
such as environment variables. It holds no values.
"""

from __future__ import annotations

import marshal
import os
import posix
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    Entry = tuple[str, str, str, list[str]]

# The successor repeats this import.
LIBRARY = "library"
# The import of a library may depend on what the program had changed, in a way that the successor could not notice.
UNREPEATABLE = "unrepeatable"
# A module of the program itself, which no library may import in the successor.
OWN = "own"
# Any other top-level module. If a library imports it in the successor, it must come from the same file.
OTHER = "other"
# The program has ended without an exception or a fatal signal.
FINISHED = "finished"

_LONGEST_MODULE_SECONDS = 30


def create(folder: str) -> str:
    """Returns the path of an empty journal."""
    path = f"{folder}/{os.urandom(8).hex()}.journal"
    os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
    return path


def append(path: str, entries: list[Entry]) -> None:
    """Raises OSError once the successor has ended and removed the file."""
    # The program may have patched open and the functions of os.
    file = posix.open(path, os.O_WRONLY | os.O_APPEND)
    try:
        posix.write(file, b"".join(map(marshal.dumps, entries)))
    finally:
        posix.close(file)


def mark_import_unfinished(path: str) -> None:
    """Moves the journal's modification time into the future. Writing the library's entry resets it."""
    posix.utime(path, (0, posix.stat(path).st_ctime + _LONGEST_MODULE_SECONDS))


class Reader:
    """The successor's side of a journal."""

    def __init__(self, path: str) -> None:
        self.path = path
        self._entries: list[Entry] = []
        self._offset = 0

    def entries(self) -> list[Entry]:
        """Returns all complete entries."""
        with open(self.path, "rb") as file:
            file.seek(self._offset)
            try:
                while True:
                    self._entries.append(marshal.load(file))
                    self._offset = file.tell()
            except EOFError:
                return self._entries

    def quiet_seconds(self) -> float:
        """Returns for how long the program has imported nothing; less than 0 while it imports a library."""
        return time.time() - os.path.getmtime(self.path)
