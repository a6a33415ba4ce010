"""Lets fusebox-run get the stack of a rank whose interpreter's lock is held, so that the probe's thread cannot run."""

from __future__ import annotations

import os

# A real-time signal that no known library uses.
_SIGNAL = 59


class Dump:
    """Runs in the program's thread, because faulthandler gives only its first caller a stack for signals."""

    def __init__(self, folder: str) -> None:
        self._folder, self._pid = folder, 0
        self._fields: dict[str, object] = {}

    def prepare(self) -> dict[str, object]:
        """Returns the fields for the reports. They are empty if the program uses the signal."""
        if self._pid != os.getpid():
            self._pid = os.getpid()
            try:
                self._fields = self._register()
            except (OSError, ImportError, RuntimeError, ValueError):
                self._fields = {}
        return self._fields

    def _register(self) -> dict[str, object]:
        import faulthandler
        import signal

        if signal.getsignal(_SIGNAL) != signal.SIG_DFL:
            return {}
        path = f"{self._folder}/{self._pid}.stack"
        descriptor = os.open(path, os.O_CREAT | os.O_WRONLY, 0o600)
        os.unlink(path)
        faulthandler.register(_SIGNAL, descriptor, all_threads=False)
        return {"dump": {"signal": _SIGNAL, "descriptor": descriptor, "inode": os.fstat(descriptor).st_ino}}
