"""Gives each Python program a successor, which imports the same libraries and waits.

The successor is a fork of the interpreter, made before the program begins. When the same program is started again, the
new process hands its streams and environment to the successor and stays as its proxy. The successor then returns from
`start`, and Python runs the program in it as in any other process.
"""

from __future__ import annotations

import os
import sys
import zlib

from . import journal, proxy, resources, successor


def start(folder: str) -> None:
    """Returns in the process that runs the program."""
    # One-liners get no successor. They include the helper processes of multiprocessing.
    if sys.argv[0] in ("", "-", "-c"):
        return
    try:
        streams = sorted(resources.open_files())
        address = f"{folder}/{_key(streams)}.socket"
        waiting = proxy.claim(address)
        journal_path = journal.create(folder)
        inherited = successor.fork(folder, address, journal_path, streams, waiting)
        if inherited is not None:
            journal_path = inherited
        elif waiting is not None:
            proxy.hand_over(waiting, folder, journal_path, streams)
    except OSError as error:
        successor.log(folder, f"{sys.argv[0]} gets no successor: {error}")
        return
    journal.record_imports(journal_path)


def _key(streams: list[int]) -> str:
    """Identifies a program across epochs."""
    with open("/proc/self/cmdline", "rb") as file:
        identity = ascii((sys.executable, file.read(), os.getcwd(), streams, os.environ.get("LOCAL_RANK"))).encode()
    return f"{zlib.crc32(identity):08x}{zlib.adler32(identity):08x}"
