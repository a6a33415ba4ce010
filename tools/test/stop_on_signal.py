"""A plugin of pytest: SIGTERM and Ctrl-C end the run, and let the fixtures end their processes first."""

import signal

import pytest


def pytest_sessionstart(session: pytest.Session) -> None:
    def interrupt(number: int, _: object) -> None:
        # If a clean-up fails, its exception replaces this one, and pytest would go on with the next test.
        session.shouldstop = f"got {signal.Signals(number).name}"
        raise KeyboardInterrupt

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, interrupt)
