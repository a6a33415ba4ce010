from __future__ import annotations

import random
import unittest

from fusebox.errors import UnreachableError
from fusebox.exchange import Exchange
from fusebox.lines import ClosedError, Lines
from tests import testing_agent as answers
from tests.testing_agent import TestingAgent


class LinesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.now = 0.0
        self.pauses: list[float] = []
        self.tries = 0

    def sleep(self, seconds: float) -> None:
        self.pauses.append(round(seconds, 6))
        self.now += seconds

    def fail(self, msg: object = None) -> Exchange:  # type: ignore[override]
        self.tries += 1
        raise OSError(f"try {self.tries}")

    def test_stream_doubles_its_retry_pauses_and_gives_up_soon_if_the_agent_never_answered(self) -> None:
        lines = Lines(self.fail, lambda: self.now, self.sleep, lambda: 1.0)

        with self.assertLogs("fusebox", "WARNING") as log, self.assertRaisesRegex(UnreachableError, "try 7"):
            lines.next()
        self.assertEqual([0.05, 0.1, 0.2, 0.4, 0.8, 1.6], self.pauses)
        self.assertEqual(["WARNING:fusebox:cannot reach the agent: try 1; trying again"], log.output)
        with self.assertRaisesRegex(UnreachableError, "try 14"):
            lines.next()

    def test_stream_retries_after_a_pause_with_full_jitter(self) -> None:
        draw = random.Random(1).random
        for _ in range(100):
            with self.assertRaises(UnreachableError):
                Lines(self.fail, lambda: self.now, self.sleep, draw).next()
        self.assertLess(min(self.pauses), 0.005)
        self.assertGreater(max(self.pauses), 1.9)
        self.assertLessEqual(max(self.pauses), 2)

    def test_stream_keeps_retrying_for_minutes_if_the_agent_has_answered_before(self) -> None:
        with TestingAgent(answers.stream("held\n")) as agent:
            lines = Lines(
                lambda: self.fail() if self.tries else _open(agent), lambda: self.now, self.sleep, lambda: 1.0
            )
            self.assertEqual("held", lines.next())
            self.tries = 1
            with self.assertRaises(UnreachableError):
                lines.next()
            self.assertTrue(360 <= self.now < 362, self.now)

    def test_a_stream_that_breaks_is_opened_again(self) -> None:
        with TestingAgent(answers.stream("one\ntw"), answers.stream("three\n")) as agent:
            lines = Lines(lambda: _open(agent), lambda: self.now, self.sleep, lambda: 1.0)
            self.assertEqual("one", lines.next())
            self.assertEqual("three", lines.next())
            self.assertEqual([0.05], self.pauses)
            lines.close()
            with self.assertRaises(ClosedError):
                lines.next()


def _open(agent: TestingAgent) -> Exchange:
    return Exchange("127.0.0.1", agent.port, "GET", "/", {}, "", answers.GUARD)
