"""Waiting for an event with a time limit, and with asyncio."""

from __future__ import annotations

import asyncio
import socket
import threading
import unittest

import fusebox
from tests import testing_agent as answers
from tests.testing_agent import GUARD, TestingAgent

INTACT = 'event: fuse-intact\ndata: {"group":"g","epoch":3}\n\n'
BURNT = 'event: fuse-burnt\ndata: {"group":"g","epoch":3}\n\n'
MALFORMED = "event: fuse-burnt\ndata: {\n\n"


class WaitingTest(unittest.IsolatedAsyncioTestCase):
    def events(self, rest: str = BURNT + INTACT) -> fusebox.Events:
        """A stream that stops in the middle of its second event until `released` is set. It serves one connection."""
        self.released = released = threading.Event()

        def script(connection: socket.socket) -> None:
            connection.sendall(f"HTTP/1.1 200 OK\r\nContent-Length: 9999\r\n\r\n{INTACT}{rest[:10]}".encode())
            released.wait(GUARD)
            connection.sendall(rest[10:].encode())

        agent = TestingAgent(answers.held(script))
        self.addCleanup(agent.close)
        self.addCleanup(released.set)
        events = agent.client().events()
        self.addCleanup(events.close)
        self.assertEqual("fuse-intact", _name(events.poll(0)))
        return events

    def test_a_poll_that_times_out_keeps_the_connection_and_the_event(self) -> None:
        events = self.events()
        self.assertIsNone(events.poll(0))
        self.assertIsNone(events.poll(0.001))

        self.released.set()

        self.assertEqual("fuse-burnt", next(events).name)
        self.assertEqual("fuse-intact", _name(events.poll(GUARD)))

    def test_a_poll_raises_an_error_once_and_the_next_event_follows(self) -> None:
        events = self.events(MALFORMED + BURNT)
        self.released.set()

        with self.assertRaisesRegex(fusebox.NotUnderstoodError, "^malformed fuse-burnt: "):
            events.poll(GUARD)
        self.assertEqual("fuse-burnt", _name(events.poll(GUARD)))

    def test_closing_the_event_stream_ends_the_read_that_a_poll_began(self) -> None:
        events = self.events()
        self.assertIsNone(events.poll(0))

        events.close()

        with self.assertRaisesRegex(ValueError, "the event stream is closed"):
            events.poll(GUARD)

    async def test_the_event_loop_runs_during_async_for_and_closing_ends_it(self) -> None:
        events = self.events(BURNT)
        asyncio.get_running_loop().call_soon(self.released.set)
        names = []

        async for event in events:
            names.append((event.name, self.released.is_set()))
            asyncio.get_running_loop().call_soon(events.close)

        self.assertEqual([("fuse-burnt", True)], names)

    async def test_a_cancelled_wait_loses_no_event(self) -> None:
        events = self.events()
        with self.assertRaises(asyncio.TimeoutError):
            await asyncio.wait_for(events.__anext__(), 0.001)

        self.released.set()

        self.assertEqual(["fuse-burnt", "fuse-intact"], [(await events.__anext__()).name for _ in range(2)])

    def test_event_is_not_lost_when_the_asyncio_loop_that_waited_for_it_ends(self) -> None:
        events = self.events()

        async def give_up() -> None:
            await asyncio.wait_for(events.__anext__(), 0.001)

        with self.assertRaises(asyncio.TimeoutError):
            asyncio.run(give_up())
        self.released.set()

        self.assertEqual("fuse-burnt", next(events).name)


def _name(event: fusebox.Event | None) -> str | None:
    return event.name if event else None
