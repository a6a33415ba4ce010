"""Runs suites in lanes side by side. Each suite writes to its own log, and the terminal shows their progress."""

import os
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import results
from results import Results

PROGRESS_SECONDS = 30
STOP_SECONDS = 20
LOG_LINES_SHOWN = 300


@dataclass(frozen=True)
class Suite:
    """A shell command that writes JUnit reports into the folder $REPORTS."""

    name: str
    command: str
    deadline_seconds: float = 3600


class Runner:
    def __init__(self, root: Path, folder: Path, progress_seconds: float = PROGRESS_SECONDS) -> None:
        self.total = Results()
        self._root = root
        self._folder = folder
        self._progress_seconds = progress_seconds
        self._began = time.monotonic()
        self._running: set[subprocess.Popen[bytes]] = set()
        self._stopped = False

    def run(self, *lanes: list[Suite]) -> set[str]:
        """Runs the lanes at once, and the suites of a lane in turn. Returns the suites whose command ended with 0."""
        with ThreadPoolExecutor(len(lanes)) as pool:
            outcomes = [outcome for lane in pool.map(self._run_lane, lanes) for outcome in lane]
        for _, _, found in outcomes:
            self.total.add(found)
        return {suite.name for suite, code, _ in outcomes if code == 0}

    def stop(self) -> None:
        """Ends the running suites. They and all later suites count as failed."""
        self._stopped = True
        for process in list(self._running):
            _signal_group(process, signal.SIGTERM)

    def _run_lane(self, lane: list[Suite]) -> list[tuple[Suite, int | None, Results]]:
        return [(suite, *self._run_suite(suite)) for suite in lane]

    def _run_suite(self, suite: Suite) -> tuple[int | None, Results]:
        if self._stopped:
            return None, Results(failed=[f"{suite.name}: not started, because the run was stopped"])
        reports = self._folder / suite.name
        reports.mkdir(parents=True)
        log = reports / "log"
        self._say(suite, "started")
        with log.open("wb") as output:
            process = subprocess.Popen(
                ["sh", "-ec", suite.command],
                cwd=self._root,
                env=os.environ | {"REPORTS": str(reports), "PYTHONUNBUFFERED": "1"},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        self._running.add(process)
        code = self._wait(suite, process, log)
        self._running.discard(process)
        found = results.read(sorted(reports.glob("*.xml")))
        if code != 0 and not found.failed:
            ending = f"ended with {code}" if code is not None else f"was ended after {suite.deadline_seconds:.0f} s"
            found.failed.append(f"{suite.name}: the command {ending}; see {log}")
        if found.failed:
            self._say(suite, "\n".join([f"FAILED. The end of {log}:", *_lines(log)[-LOG_LINES_SHOWN:]]))
        else:
            self._say(suite, f"done, {found.passed} tests" if found.passed else "done")
        return code, found

    def _wait(self, suite: Suite, process: subprocess.Popen[bytes], log: Path) -> int | None:
        """Returns the exit code, or None if the deadline passed."""
        deadline = time.monotonic() + suite.deadline_seconds
        while (left := deadline - time.monotonic()) > 0 and not self._stopped:
            with suppress(subprocess.TimeoutExpired):
                return process.wait(min(left, self._progress_seconds))
            self._say(suite, "".join(_lines(log)[-1:])[:150] or "running")
        _signal_group(process, signal.SIGTERM)
        with suppress(subprocess.TimeoutExpired):
            process.wait(STOP_SECONDS)
        _signal_group(process, signal.SIGKILL)
        return process.wait() if self._stopped else None

    def _say(self, suite: Suite, text: str) -> None:
        print(f"[{time.monotonic() - self._began:4.0f} s] {suite.name}: {text}\n", end="", flush=True)


def _lines(log: Path) -> list[str]:
    return [line for line in log.read_text(errors="replace").splitlines() if line.strip()]


def _signal_group(process: subprocess.Popen[bytes], number: signal.Signals) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, number)
