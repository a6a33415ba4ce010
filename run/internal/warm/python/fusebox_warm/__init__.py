"""Gives each Python program a successor, which imports the same libraries and waits.

The successor is a fork of the interpreter, made before the program begins. When the same program starts in a later
epoch, the new process hands its streams and environment to the successor and stays as its proxy. The successor then
returns from `start`, and Python runs the program in it as in any other process.
"""

from __future__ import annotations

import sys

from . import journal, proxy, recorder, successor, supervisor
from .launch import Launch
from .libraries import Libraries


def start(folder: str) -> None:
    """Returns in the process that runs the program."""
    # One-liners get no successor. They include the helper processes of multiprocessing.
    if sys.argv[0] in ("", "-", "-c"):
        return
    try:
        run = supervisor.current_run(folder)
        if run is None:
            return
        supervisor.mark_used(folder)
        launch = Launch(run)
        libraries = Libraries(run.libraries, launch.words)
        journal_path = journal.create(folder)
        inherited = successor.fork(folder, launch, libraries, journal_path)
        if inherited is not None:
            journal_path = inherited
        elif (waiting := proxy.claim(launch.successors(folder))) is not None:
            proxy.hand_over(waiting, folder, launch, journal_path)
    except OSError as error:
        supervisor.log(folder, f"{sys.argv[0]} gets no successor: {error}")
        return
    recorder.start(journal_path, libraries)
