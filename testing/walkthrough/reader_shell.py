"""One bash for a whole page, so that variables and background jobs last as they do in a reader's terminal."""

import contextlib
import os
import select
import shlex
import signal
import subprocess
from collections.abc import Mapping
from pathlib import Path

from page_blocks import ROOT

# The first build of the cluster is the slowest command.
COMMAND_SECONDS = 3600


class ReaderShell:
    def __init__(self, environment: Mapping[str, str], scratch: Path, checkout: Path = ROOT) -> None:
        self._output = scratch / "output"
        self._bash = subprocess.Popen(
            ["bash"],
            cwd=checkout,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )

    def run(self, command: str) -> tuple[int, str]:
        """Returns the exit code, and standard output mixed with standard error."""
        assert self._bash.stdin and self._bash.stdout
        # A background job may still write to the last command's file.
        self._output.unlink(missing_ok=True)
        line = f"eval {shlex.quote(command)} </dev/null >{shlex.quote(str(self._output))} 2>&1; echo $?"
        print(line, file=self._bash.stdin, flush=True)
        if not select.select([self._bash.stdout], [], [], COMMAND_SECONDS)[0]:
            raise TimeoutError(f"no end within {COMMAND_SECONDS} s: {command}")
        return int(self._bash.stdout.readline()), self.last_output()

    def last_output(self) -> str:
        """It still grows if the last command started a background job."""
        return "".join(line.rstrip() + "\n" for line in self._output.read_text(encoding="utf-8").splitlines())

    def close(self) -> None:
        """Also ends the background jobs."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._bash.pid, signal.SIGTERM)
        self._bash.communicate(timeout=60)
