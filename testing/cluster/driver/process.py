"""A command that a case runs on this machine."""

import contextlib
import os
import signal
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from .waiting import WAIT_SECONDS, until


class Process:
    """Its output goes to the log. It has a session of its own, and so a share of the CPUs, as a container has."""

    def __init__(self, command: Sequence[object], log: Path, variables: Mapping[str, object], log_errors: bool) -> None:
        inherited = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        self.log, self._lines_read = log, 0
        with log.open("ab") as output:
            self.popen = subprocess.Popen(
                [str(word) for word in command],
                cwd=log.parent,
                env=inherited | {name: str(value) for name, value in variables.items()},
                stdin=subprocess.PIPE,
                stdout=output,
                stderr=output if log_errors else None,
                text=True,
                start_new_session=True,
            )

    def output(self) -> str:
        return self.log.read_text(errors="replace")

    def line(self) -> str | None:
        """Waits for the next line of the output. Returns None at its end."""

        def is_there() -> bool:
            return self.popen.poll() is not None or self.output().count("\n") > self._lines_read

        until(f"a line in {self.log}", is_there, poll_seconds=0.01)
        self._lines_read += 1
        return next(iter(self.output().splitlines()[self._lines_read - 1 :]), None)

    def tell(self, line: str) -> None:
        print(line, file=self.popen.stdin, flush=True)

    def wait(self) -> int:
        return self.popen.wait(WAIT_SECONDS)

    def kill(self) -> None:
        with self.popen, contextlib.suppress(ProcessLookupError):
            if self.popen.returncode is None:
                os.killpg(self.popen.pid, signal.SIGKILL)
