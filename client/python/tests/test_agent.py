from __future__ import annotations

import socket
import unittest
from typing import Callable

import fusebox
from tests import testing_agent as answers
from tests.testing_agent import TestingAgent

TRAINER = (
    '{"group":"demo/trainer","epoch":3,"fuse":"Intact","members":['
    '{"id":"u1","name":"t-0","node":"n1","address":"10.0.0.1:7946","self":false,"state":"Healthy"},'
    '{"id":"u2","name":"t-1","node":"n2","address":"[fd00::2]:7946","self":true,"state":"Healthy"}]}'
)


class AgentTest(unittest.TestCase):
    def failure(self, call: Callable[..., object], *arguments: object) -> str:
        with self.assertRaises(fusebox.AgentError) as raised:
            call(*arguments)
        return f"{type(raised.exception).__name__} {raised.exception}"

    def test_tells_the_groups_of_this_pod(self) -> None:
        with TestingAgent(answers.json(200, f'{{"groups":[{TRAINER}]}}')) as agent:
            (group,) = agent.client().groups()

            self.assertEqual(("demo/trainer", 3, "Intact", 1), (group.name, group.epoch, group.fuse, group.rank))
            self.assertEqual(fusebox.Member("u1", "t-0", "n1", "10.0.0.1:7946", False, "Healthy"), group.members[0])
            self.assertEqual(["10.0.0.1", "fd00::2"], [member.host for member in group.members])
            self.assertEqual("GET /v1/groups", agent.next_request())

    def test_each_verb_asks_its_question(self) -> None:
        done = answers.text("HTTP/1.1 204 No Content\r\n\r\n")
        with TestingAgent(done, done, answers.json(200, TRAINER), answers.json(200, TRAINER)) as agent:
            agent.client().progress()
            agent.client().leave('end "of" work\n')
            agent.client().signal("demo/trainer", "bad loss")
            agent.client().group("a b+c")

            self.assertEqual("POST /v1/progress", agent.next_request())
            self.assertEqual('POST /v1/leave {"reason": "end \\"of\\" work\\n"}', agent.next_request())
            self.assertEqual('POST /v1/groups/demo%2Ftrainer/signal {"reason": "bad loss"}', agent.next_request())
            self.assertEqual("GET /v1/groups/a%20b%2Bc", agent.next_request())

    def test_progress_may_have_a_step(self) -> None:
        with TestingAgent(answers.text("HTTP/1.1 204 No Content\r\n\r\n")) as agent:
            self.assertRaises(ValueError, agent.client().progress, -1)
            agent.client().progress(0)
            self.assertEqual('POST /v1/progress {"step": 0}', agent.next_request())

    def test_a_long_reason_is_cut_between_two_characters(self) -> None:
        with TestingAgent(answers.json(200, TRAINER)) as agent:
            agent.client().signal("g", "x" * 255 + "\N{FIRE}" * 2000)
            self.assertEqual(f'POST /v1/groups/g/signal {{"reason": "{"x" * 255}"}}', agent.next_request())

    def test_a_signal_may_name_its_epoch(self) -> None:
        with TestingAgent(answers.json(200, TRAINER)) as agent:
            agent.client().signal("g", "late", epoch=3)
            self.assertEqual('POST /v1/groups/g/signal {"reason": "late", "epoch": 3}', agent.next_request())

    def test_awaits_for_longer_than_the_agent_lets_anybody_wait(self) -> None:
        with TestingAgent(answers.json(504, '{"error":"not yet"}'), answers.json(200, TRAINER)) as agent:
            self.assertEqual(3, agent.client().await_("trainer", epoch=3, timeout=3600).epoch)
            for _ in range(2):
                expected = "GET /v1/groups/trainer/await?epoch=3&timeoutMilliseconds=300000"
                self.assertEqual(expected, agent.next_request())

    def test_an_epoch_that_never_comes_is_an_error_that_says_how_the_group_stands(self) -> None:
        with TestingAgent(answers.json(504, '{"error":"it is Forming"}')) as agent:
            failure = self.failure(agent.client().await_, "trainer", 9, 0.01)
            self.assertEqual("NotWholeError it is Forming", failure)

    def test_a_group_that_does_not_exist_is_named(self) -> None:
        with TestingAgent(answers.json(404, '{"error":"no group x"}')) as agent:
            self.assertEqual("NoSuchGroupError no group x", self.failure(agent.client().group, "x"))

    def test_what_the_agent_refuses_is_said_in_its_words(self) -> None:
        with TestingAgent(answers.json(409, '{"error":"still forming"}')) as agent:
            self.assertEqual("RefusedError still forming", self.failure(agent.client().signal, "x"))

    def test_an_older_agent_is_called_that(self) -> None:
        unknown = answers.json(404, '{"error":"nothing is here"}')
        with TestingAgent(unknown, unknown) as agent:
            older = "not a Fusebox agent, or one older than this client"
            self.assertEqual(
                f"NotUnderstoodError status 404 for /v1/progress: {older}", self.failure(agent.client().progress)
            )
            self.assertEqual(
                f"NotUnderstoodError status 404 for /v1/groups/x/await: {older}",
                self.failure(agent.client().await_, "x"),
            )

    def test_where_nobody_listens_there_is_no_agent(self) -> None:
        with socket.socket() as silent:
            silent.bind(("127.0.0.1", 0))  # So that no other process of this machine can listen there.
            endpoint = f"http://127.0.0.1:{silent.getsockname()[1]}"
            expected = f"UnreachableError cannot reach the agent at {endpoint}: Connection refused"
            self.assertEqual(expected, self.failure(fusebox.Agent(endpoint).groups))

    def test_rubbish_is_called_that(self) -> None:
        for rubbish in (
            "\0\1\2\3\n\n\n",
            "SSH-2.0-OpenSSH_9.2\r\n",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
            "HTTP/1.1 200 OK\r\n\r\n<html>",
            "HTTP/1.1 200 OK\r\n\r\n\udcff",
            'HTTP/1.1 200 OK\r\n\r\n{"group":7}',
            "HTTP/1.1 200 OK\r\n\r\n" + "[" * 100_000,
            "HTTP/1.1 500 OK\r\n\r\n<html>",
        ):
            with self.subTest(rubbish[:50]), TestingAgent(_bytes(rubbish)) as agent:
                failure = self.failure(agent.client().group, "x")
                self.assertRegex(failure, "^NotUnderstoodError |^UnreachableError lost the agent")

    def test_an_answer_that_stops_in_the_middle_ends_in_time(self) -> None:
        for beginning in ("", "HTTP/1.1 20", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"):
            with self.subTest(beginning), TestingAgent(answers.held(answers.text(beginning))) as agent:
                failure = self.failure(agent.client().group, "x")
                self.assertEqual(f"UnreachableError the agent at {agent.endpoint} did not answer in time", failure)
                agent.await_closed()

    def test_an_answer_without_end_ends_all_the_same(self) -> None:
        for beginning in ("", "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\n"):

            def endless(connection: socket.socket, beginning: str = beginning) -> None:
                connection.sendall(beginning.encode())
                while True:
                    connection.sendall(b"a")

            with self.subTest(beginning), TestingAgent(endless) as agent:
                self.assertNotIn("RefusedError", self.failure(agent.client().group, "x"))
                agent.await_closed()

    def test_refuses_what_is_no_endpoint(self) -> None:
        for wrong in ("", "127.0.0.1:7117", "https://127.0.0.1:7117", "http:///x", "http://a b", "http://a:x"):
            with self.subTest(wrong), self.assertRaises(ValueError) as raised:
                fusebox.Agent(wrong)
            expected = f'FUSEBOX_ENDPOINT: "{wrong}" is not an http address; set it to one like http://127.0.0.1:7117'
            self.assertEqual(expected, str(raised.exception))


def _bytes(answer: str) -> answers.Script:
    return lambda connection: connection.sendall(answer.encode(errors="surrogateescape"))
