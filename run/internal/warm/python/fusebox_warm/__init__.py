"""Gives each Python program a successor, which imports the same libraries and waits.

The successor is a fork of the interpreter, made before the program begins. When the same program starts in a later
epoch, the new process hands its streams and environment to the successor and stays as its proxy. The successor then
returns from `start`, and Python runs the program in it as in any other process.

An early successor is there before the first run. Its process is started with the program's command line, and exits
after the fork.
"""

from __future__ import annotations

import atexit
import gc
import os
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
            # The successor may still import. The next one must not take that time for a quiet program.
            if run.is_first():
                journal.mark_import_unfinished(journal_path)
            proxy.hand_over(waiting, folder, launch, journal_path)
            os.utime(journal_path)
    except OSError as error:
        supervisor.log(folder, f"{sys.argv[0]} gets no successor: {error}")
        return
    _begin_program(journal_path, libraries)


def start_early(folder: str, listed: str) -> None:
    """Ends this process. Returns in the early successor, when that has taken over."""
    # fusebox-run tries a one-liner first, to see that it does not run.
    if sys.argv[0] == "-c":
        os._exit(0)
    launch = Launch(supervisor.Run(supervisor.BEFORE_FIRST_RUN, *listed.split()))
    libraries = Libraries(launch.run.libraries, launch.words)
    inherited = successor.fork(folder, launch, libraries, journal.create(folder))
    if inherited is None:
        os._exit(0)
    _begin_program(inherited, libraries)


def _begin_program(journal_path: str, libraries: Libraries) -> None:
    if libraries.is_launcher:
        # The next epoch waits for the launcher's exit, most of which is a search for garbage among PyTorch's objects.
        atexit.register(gc.freeze)
    recorder.start(journal_path, libraries)
