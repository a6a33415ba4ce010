"""Runs suites in lanes side by side. Each suite writes to its own log, and the terminal shows their progress."""

import json
import os
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

import passes
import product
import results
from results import Case, Results

PROGRESS_SECONDS = 30
# How long a suite may clean up after SIGTERM, which includes taking its cluster down on a busy machine.
STOP_SECONDS = 90
LOG_LINES_SHOWN = 300
NEEDS_IN_WORDS = {"jdk": "a JDK >= 25", "clone": "a git clone", "history": "the git history (git fetch --unshallow)"}
# While a suite has failed, not started or not finished, this file in its folder holds the arguments that repeat it.
REPEAT = "repeat.json"
# Each try of a suite adds its own seconds and those of its tests to this file in its folder.
DURATIONS = "durations.tsv"
# The runner holds the other end of the standard input, so a suite ends even if the runner gets SIGKILL.
END_WITH_RUNNER = "exec 3<&0 </dev/null; { read -r _ <&3 || kill 0; } & exec 3<&-\n"


@dataclass(frozen=True)
class Suite:
    """A shell command that writes JUnit reports into the folder $REPORTS."""

    name: str
    command: str
    needs: frozenset[str] = frozenset()
    # Gives the arguments with which the command runs only these tests.
    select: Callable[[list[Case]], list[str]] = lambda _: []
    deadline_seconds: float = 3600
    has_tests: bool = True
    arguments: tuple[str, ...] = ()
    # The Maven modules, or the folders of pytest's files, whose tests it runs.
    folders: tuple[str, ...] = ()
    # Whether the command records each test that passes, as passes.py describes.
    keeps_passes: bool = False
    # Whether it takes down the machine's cluster and starts one of its own there.
    replaces_cluster: bool = False
    # Whether it takes only the processor time that other suites leave.
    is_idle: bool = False
    # The parts of product.py that its tests run. A change of another part outdates none of its passes.
    parts: tuple[str, ...] = product.ALL


class Runner:
    """With `resumes`, a suite that keeps passes leaves out its tests that have passed on this product code."""

    def __init__(
        self,
        root: Path,
        folder: Path,
        progress_seconds: float = PROGRESS_SECONDS,
        stop_seconds: float = STOP_SECONDS,
        resumes: bool = False,
    ) -> None:
        self.total = Results()
        self.outcomes: dict[str, Results] = {}
        self.has_replaced_cluster = False
        self._resumes = resumes
        self._root = root
        self._folder = folder
        self._code = product.Snapshot(root)
        self._progress_seconds = progress_seconds
        self._stop_seconds = stop_seconds
        self._began = time.monotonic()
        self._running: set[subprocess.Popen[bytes]] = set()
        self._stopped = False

    def able(self, suites: list[Suite], unmet: set[str], must_run: bool) -> list[Suite]:
        """Returns the suites that need nothing unmet. The others count as skipped, or as failed if they must run."""
        for suite in suites:
            if lacking := ", ".join(sorted(suite.needs & unmet)):
                (self.total.failed if must_run else self.total.skipped).append(
                    f"suite {suite.name}: it needs {lacking}"
                )
        if unmet:
            named = ", ".join(NEEDS_IN_WORDS.get(need, need) for need in sorted(unmet))
            print(f"This machine lacks {named}. As root on Debian, --install adds missing packages.")
        return [suite for suite in suites if not suite.needs & unmet]

    def failed_parts(self, suites: list[Suite]) -> list[Suite]:
        """The suites that failed or were left undone, each narrowed to its failed tests if the reports name them."""
        files = {suite: file for suite in suites if (file := self._folder / suite.name / REPEAT).exists()}
        return [replace(suite, arguments=tuple(json.loads(file.read_text()))) for suite, file in files.items()]

    def not_yet_passed(self, suites: list[Suite]) -> list[Suite]:
        """Leaves out the suites that have passed on this product code, and counts their tests. Builds always run."""
        remaining = []
        for suite in suites:
            reports = self._folder / suite.name
            if suite.has_tests and passes.suite_has_passed(reports, self._fingerprint(suite)):
                found = _results(suite, 0, reports / "log")
                self.total.add(found)
                self._say(suite, f"has passed on this product code, {found.passed} tests; name it to run it again")
            else:
                remaining.append(suite)
        return remaining

    def announce(self, suites: list[Suite]) -> None:
        """Records the suites as undone before any starts, so that --failed finds them however the run ends."""
        for suite in suites:
            (self._folder / suite.name).mkdir(parents=True, exist_ok=True)
            (self._folder / suite.name / REPEAT).write_text(json.dumps(suite.arguments))

    def run(self, *lanes: list[Suite], at_once: int | None = None) -> None:
        """Runs the lanes side by side, and the suites of a lane in turn.

        With `at_once`, only so many suites run at a time, apart from idle ones. A lane queues anew for each suite.
        """

        def run_suite(suite: Suite) -> Results:
            if at_once is None or suite.is_idle:
                return self._run_suite(suite)
            return places.submit(self._run_suite, suite).result()

        def run_lane(lane: list[Suite]) -> dict[str, Results]:
            return {suite.name: run_suite(suite) for suite in lane}

        with ThreadPoolExecutor(at_once) as places, ThreadPoolExecutor(len(lanes)) as pool:
            running = [pool.submit(run_lane, lane) for lane in lanes]
            # If a signal arrives just before this wait or in another thread, its handler runs only when the wait ends.
            while wait(running, timeout=1).not_done:
                pass
            for outcomes in (lane.result() for lane in running):
                self.outcomes |= outcomes
                for found in outcomes.values():
                    self.total.add(found)

    def stop(self) -> None:
        """Ends the running suites. They and all later suites count as failed."""
        self._stopped = True
        for process in list(self._running):
            _signal_group(process, signal.SIGTERM)

    def _run_suite(self, suite: Suite) -> Results:
        if self._stopped:
            return Results(failed=[f"{suite.name}: not started, because the run was stopped"])
        reports = self._folder / suite.name
        kept = self._prepare(suite, reports)
        (reports / REPEAT).write_text(json.dumps(suite.arguments))
        if suite.replaces_cluster:
            self.has_replaced_cluster = True
        began = time.monotonic()
        log = reports / "log"
        self._say(suite, "started" + f", without {kept} tests that have passed on this product code" * bool(kept))
        with log.open("wb") as output:
            process = subprocess.Popen(
                ["sh", "-ec", END_WITH_RUNNER + suite.command, suite.name, *suite.arguments],
                cwd=self._root,
                env=os.environ | {"REPORTS": str(reports), "PYTHONUNBUFFERED": "1"},
                stdin=subprocess.PIPE,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        self._running.add(process)
        with process:
            code = self._wait(suite, process, log)
        self._running.discard(process)
        found, seconds = _results(suite, code, log), time.monotonic() - began
        with (reports / DURATIONS).open("a", encoding="utf-8") as file:
            file.writelines(
                [f"{seconds:.1f}\tsuite {suite.name}\n", *results.durations(sorted(reports.rglob("*.xml")))]
            )
        has_changed = product.Snapshot(self._root, suite.parts).fingerprint(suite.parts) != self._fingerprint(suite)
        if suite.keeps_passes and has_changed:
            passes.forget(reports)
        if not found.failed:
            (reports / REPEAT).unlink()
            if not suite.arguments and not has_changed:
                passes.keep_suite(reports, self._fingerprint(suite))
            self._say(suite, f"done in {seconds:.0f} s" + f", {found.passed} tests" * suite.has_tests)
            return found
        if len(found.cases) == len(found.failed):
            (reports / REPEAT).write_text(json.dumps(suite.select(found.cases)))
        self._say(suite, "\n".join([f"FAILED. The end of {log}:", *_lines(log)[-LOG_LINES_SHOWN:]]))
        return found

    def _fingerprint(self, suite: Suite) -> str:
        """That of the code when the run began, from which the builds were made."""
        return self._code.fingerprint(suite.parts)

    def _prepare(self, suite: Suite, reports: Path) -> int:
        """Returns the number of tests whose pass the folder keeps."""
        if suite.keeps_passes and self._resumes and passes.can_resume(reports, self._fingerprint(suite)):
            return passes.resume(reports)
        shutil.rmtree(reports, ignore_errors=True)
        reports.mkdir(parents=True)
        if suite.keeps_passes:
            passes.begin(reports, self._fingerprint(suite))
        return 0

    def _wait(self, suite: Suite, process: subprocess.Popen[bytes], log: Path) -> int | None:
        """Returns the exit code, or None if the deadline passed."""
        deadline = time.monotonic() + suite.deadline_seconds
        while (left := deadline - time.monotonic()) > 0 and not self._stopped:
            try:
                code = process.wait(min(left, self._progress_seconds))
            except subprocess.TimeoutExpired:
                self._say(suite, "".join(_lines(log)[-1:])[:150] or "running")
            else:
                if not self._stopped:
                    return code
        self._end(process)
        return process.wait() if self._stopped else None

    def _end(self, process: subprocess.Popen[bytes]) -> None:
        """The shell ends at once, but the programs below it may take their time, or ignore the signal."""
        # If stop() has ended the shell, a second signal would interrupt their clean-up.
        if process.poll() is None:
            _signal_group(process, signal.SIGTERM)
        deadline = time.monotonic() + self._stop_seconds
        while (process.poll() is None or _signal_group(process, 0)) and time.monotonic() < deadline:
            time.sleep(0.1)
        _signal_group(process, signal.SIGKILL)

    def _say(self, suite: Suite, text: str) -> None:
        print(f"[{time.monotonic() - self._began:4.0f} s] {suite.name}: {text}\n", end="", flush=True)


def _results(suite: Suite, code: int | None, log: Path) -> Results:
    found = results.read(sorted(log.parent.rglob("*.xml")))
    # Test runners end with 1 after a failed test. Any other ending can have left tests out.
    if code != 0 and not (code == 1 and found.failed):
        ending = f"ended with {code}" if code is not None else f"was ended after {suite.deadline_seconds:.0f} s"
        found.failed.append(f"{suite.name}: the command {ending}; see {log}")
    elif suite.has_tests and not (found.passed or found.failed):
        found.failed.append(f"{suite.name}: the command left no report of a test that ran; see {log}")
    return found


def _lines(log: Path) -> list[str]:
    return [line for line in log.read_text(errors="replace").splitlines() if line.strip()]


def _signal_group(process: subprocess.Popen[bytes], number: int) -> bool:
    """Returns whether the group still has a process."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, number)
        return True
    return False
