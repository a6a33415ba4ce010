"""A plugin of pytest: SIGTERM acts as Ctrl-C does, so that the fixtures end their processes, and both end the run."""

import signal

import pytest


def pytest_sessionstart(session: pytest.Session) -> None:
    def interrupt(number: int, _: object) -> None:
        # If a clean-up fails, its exception replaces this one, and pytest would go on with the next test.
        session.shouldstop = f"got {signal.Signals(number).name}"
        raise KeyboardInterrupt

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, interrupt)
