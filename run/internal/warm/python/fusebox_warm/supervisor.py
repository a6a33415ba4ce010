"""The files through which fusebox-run and the Python processes talk. Package warm has the other side."""

from __future__ import annotations

import os

# The number of the run that an early successor belongs to.
BEFORE_FIRST_RUN = "0"


class Run:
    """One run of the command, from its start until fusebox-run begins to end it."""

    def __init__(self, number: str, *libraries: str) -> None:
        self.number, self.libraries = number, libraries

    def is_first(self) -> bool:
        return self.number == "1"


def current_run(folder: str) -> Run | None:
    """Returns None between two runs."""
    try:
        with open(f"{folder}/run", "rb") as file:
            return Run(*file.read().decode().split())
    except FileNotFoundError:
        return None


def mark_used(folder: str) -> None:
    os.close(os.open(f"{folder}/used", os.O_CREAT | os.O_WRONLY, 0o600))


def open_log(folder: str) -> int:
    """Returns a pipe to the log of fusebox-run. A poll of it reports an error when fusebox-run has ended."""
    return os.open(f"{folder}/log", os.O_WRONLY | os.O_NONBLOCK)


def log(folder: str, line: str) -> None:
    try:
        with open(open_log(folder), "wb") as pipe:
            pipe.write(" ".join(line.split())[:500].encode(errors="replace") + b"\n")
    except OSError:
        pass
