"""pytest's side of passes.py: leaves out the tests in the file of passes, and adds each one that passes."""

import os
from pathlib import Path

import passes
import pytest


def pytest_configure(config: pytest.Config) -> None:
    if (folder := os.environ.get("REPORTS")) and (file := Path(folder, passes.TESTS)).exists():
        config.pluginmanager.register(KeptPasses(file))


class KeptPasses:
    def __init__(self, file: Path) -> None:
        self._file = file
        self._left_out: list[pytest.Item] = []
        self._called: set[str] = set()
        self._not_passed: set[str] = set()

    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        kept = set(self._file.read_text(encoding="utf-8").splitlines())
        self._left_out = [item for item in items if item.nodeid in kept]
        items[:] = [item for item in items if item.nodeid not in kept]
        config.hook.pytest_deselected(items=self._left_out)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """A test has passed only when its fixtures have ended without an error."""
        if not report.passed:
            self._not_passed.add(report.nodeid)
        elif report.when == "call":
            self._called.add(report.nodeid)
        elif report.when == "teardown" and report.nodeid in self._called - self._not_passed:
            with self._file.open("a", encoding="utf-8") as file:
                print(report.nodeid, file=file)

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._left_out and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK
