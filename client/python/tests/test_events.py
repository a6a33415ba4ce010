from __future__ import annotations

import unittest

import fusebox
from fusebox.events import EventReader
from tests import testing_agent as answers
from tests.testing_agent import TestingAgent


class EventsTest(unittest.TestCase):
    def test_event_stream_resumes_after_the_last_received_event_when_it_reconnects(self) -> None:
        first = answers.stream(_event(7, "fuse-intact", 3), "id: 8\nevent: fuse-burnt\nda")
        with (
            TestingAgent(first, answers.stream(_event(8, "fuse-burnt", 3))) as agent,
            agent.client().events() as events,
        ):
            self.assertEqual(["fuse-intact g 3", "fuse-burnt g 3"], [_next(events) for _ in range(2)])
            self.assertEqual("GET /v1/events", agent.next_request())
            self.assertEqual("GET /v1/events behind 7", agent.next_request())

    def test_burn_missed_during_a_disconnection_is_delivered_once_afterwards(self) -> None:
        with (
            TestingAgent(
                answers.stream(_snapshot(1, ("g", 3, "Intact"), ("h", 1, "Forming"))),
                answers.stream(_snapshot(2, ("g", 3, "Burnt"))),
                answers.stream(_snapshot(3, ("g", 3, "Burnt")), _event(4, "fuse-intact", 4)),
            ) as agent,
            agent.client().events() as events,
        ):
            self.assertEqual(
                [
                    "snapshot g 3",
                    "fuse-intact g 3 late",
                    "snapshot h 1",
                    "snapshot g 3",
                    "fuse-burnt g 3 late",
                    "snapshot g 3",
                    "fuse-intact g 4",
                ],
                [_next(events) for _ in range(7)],
            )

    def test_malformed_event_raises_and_the_next_event_is_still_delivered(self) -> None:
        for wrong in ('{"group":', "[1]", "7"):
            broken = f"event: fuse-burnt\ndata: {wrong}\n\n"
            with (
                self.subTest(wrong),
                TestingAgent(answers.stream(_event(1, "fuse-intact", 3), broken, _event(2, "fuse-burnt", 3))) as agent,
            ):
                with agent.client().events() as events:
                    self.assertEqual("fuse-intact g 3", _next(events))
                    with self.assertRaisesRegex(fusebox.NotUnderstoodError, "^malformed fuse-burnt: "):
                        next(events)
                    self.assertEqual("fuse-burnt g 3", _next(events))

    def test_a_missed_removal_is_delivered_once_and_a_new_group_of_that_name_starts_over(self) -> None:
        removed = 'event: snapshot\ndata: {"groups":[],"removed":[{"group":"g","epoch":3}]}\n\n'
        stream = answers.stream(_event(1, "fuse-burnt", 3), removed, removed, _snapshot(2, ("g", 1, "Burnt")))
        with TestingAgent(stream) as agent, agent.client().events() as events:
            for expected in ("fuse-burnt g 3", "group-removed g 3 late", "snapshot g 1", "fuse-burnt g 1 late"):
                self.assertEqual(expected, _next(events))

    def test_loop_over_events_ends_when_the_stream_is_closed(self) -> None:
        with TestingAgent(answers.held(answers.stream(_event(1, "fuse-intact", 1)))) as agent:
            events = agent.client().events()
            heard = []
            for event in events:
                heard.append(event.name)
                events.close()
            self.assertEqual(["fuse-intact"], heard)
            agent.await_closed()

    def test_event_parser_reads_the_server_sent_events_format(self) -> None:
        for stream, expected in (
            (": beat\n\nretry: 10\nevent: x\n: beat\ndata: y\n\n", [("x", "y")]),
            ("event: x\n\ndata: y\n\n", [("", "y")]),
            ("data: a\ndata\ndata:b\n\n", [("", "a\n\nb")]),
            ("event: x\ndata: {}\n", []),
        ):
            reader = EventReader()
            read = [event for event in map(reader.read, stream.split("\n")[:-1]) if event]
            self.assertEqual(expected, [(event.get("event", ""), event["data"]) for event in read])


def _next(events: fusebox.Events) -> str:
    event = next(events)
    return f"{event.name} {event.group} {event.epoch}{' late' if event.late else ''}"


def _event(place: int, name: str, epoch: int) -> str:
    return f'id: {place}\nevent: {name}\ndata: {{"group":"g","epoch":{epoch}}}\n\n'


def _snapshot(place: int, *groups: tuple[str, int, str]) -> str:
    shown = ",".join(f'{{"group":"{name}","epoch":{epoch},"fuse":"{fuse}"}}' for name, epoch, fuse in groups)
    return f'id: {place}\nevent: snapshot\ndata: {{"groups":[{shown}]}}\n\n'
