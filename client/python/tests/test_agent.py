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

    def test_client_lists_the_pods_groups_with_their_members(self) -> None:
        with TestingAgent(answers.json(200, f'{{"groups":[{TRAINER}]}}')) as agent:
            (group,) = agent.client().groups()

            self.assertEqual(("demo/trainer", 3, "Intact", 1), (group.name, group.epoch, group.fuse, group.rank))
            self.assertEqual(fusebox.Member("u1", "t-0", "n1", "10.0.0.1:7946", False, "Healthy"), group.members[0])
            self.assertEqual(["10.0.0.1", "fd00::2"], [member.host for member in group.members])
            self.assertEqual("GET /v1/groups", agent.next_request())

    def test_each_client_call_sends_its_http_request_to_the_agent(self) -> None:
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

    def test_progress_call_sends_the_step_number_when_one_is_given(self) -> None:
        with TestingAgent(answers.text("HTTP/1.1 204 No Content\r\n\r\n")) as agent:
            self.assertRaises(ValueError, agent.client().progress, -1)
            agent.client().progress(0)
            self.assertEqual('POST /v1/progress {"step": 0}', agent.next_request())

    def test_client_truncates_a_long_reason_without_splitting_a_character(self) -> None:
        with TestingAgent(answers.json(200, TRAINER)) as agent:
            agent.client().signal("g", "x" * 255 + "\N{FIRE}" * 2000)
            self.assertEqual(f'POST /v1/groups/g/signal {{"reason": "{"x" * 255}"}}', agent.next_request())

    def test_signal_call_sends_the_epoch_when_one_is_given(self) -> None:
        with TestingAgent(answers.json(200, TRAINER)) as agent:
            agent.client().signal("g", "late", epoch=3)
            self.assertEqual('POST /v1/groups/g/signal {"reason": "late", "epoch": 3}', agent.next_request())

    def test_await_repeats_its_request_when_the_agent_ends_a_wait_early(self) -> None:
        with TestingAgent(answers.json(504, '{"error":"not yet"}'), answers.json(200, TRAINER)) as agent:
            self.assertEqual(3, agent.client().await_("trainer", epoch=3, timeout=3600).epoch)
            for _ in range(2):
                expected = "GET /v1/groups/trainer/await?epoch=3&timeoutMilliseconds=300000"
                self.assertEqual(expected, agent.next_request())

    def test_await_times_out_with_an_error_that_gives_the_groups_state(self) -> None:
        with TestingAgent(answers.json(504, '{"error":"it is Forming"}')) as agent:
            failure = self.failure(agent.client().await_, "trainer", 9, 0.01)
            self.assertEqual("NotWholeError it is Forming", failure)

    def test_error_for_a_missing_group_names_that_group(self) -> None:
        with TestingAgent(answers.json(404, '{"error":"no group x"}')) as agent:
            self.assertEqual("NoSuchGroupError no group x", self.failure(agent.client().group, "x"))

    def test_error_for_a_refused_request_has_the_agents_message(self) -> None:
        with TestingAgent(answers.json(409, '{"error":"still forming"}')) as agent:
            self.assertEqual("RefusedError still forming", self.failure(agent.client().signal, "x"))

    def test_error_says_that_the_agent_is_too_old_when_it_lacks_a_route(self) -> None:
        unknown = answers.json(404, '{"error":"nothing is here"}')
        with TestingAgent(unknown, unknown) as agent:
            older = "not a Fusebox agent, or one older than this client"
            self.assertEqual(
                f"NotUnderstoodError status 404 for /v1/leave: {older}", self.failure(agent.client().leave)
            )
            self.assertEqual(
                f"NotUnderstoodError status 404 for /v1/groups/x/await: {older}",
                self.failure(agent.client().await_, "x"),
            )

    def test_client_raises_unreachable_when_no_agent_listens(self) -> None:
        with socket.socket() as silent:
            silent.bind(("127.0.0.1", 0))  # So that no other process of this machine can listen there.
            endpoint = f"http://127.0.0.1:{silent.getsockname()[1]}"
            expected = f"UnreachableError cannot reach the agent at {endpoint}: Connection refused"
            self.assertEqual(expected, self.failure(fusebox.Agent(endpoint).groups))

    def test_client_raises_a_clear_error_for_a_malformed_response(self) -> None:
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

    def test_client_times_out_when_a_response_stops_halfway(self) -> None:
        for beginning in ("", "HTTP/1.1 20", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"):
            with self.subTest(beginning), TestingAgent(answers.held(answers.text(beginning))) as agent:
                failure = self.failure(agent.client(timeout=0.5).group, "x")
                self.assertEqual(f"UnreachableError the agent at {agent.endpoint} did not answer in time", failure)
                agent.await_closed()

    def test_client_raises_when_a_response_never_ends(self) -> None:
        for beginning in ("", "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\n"):

            def endless(connection: socket.socket, beginning: str = beginning) -> None:
                connection.sendall(beginning.encode())
                while True:
                    connection.sendall(b"a")

            with self.subTest(beginning), TestingAgent(endless) as agent:
                self.assertNotIn("RefusedError", self.failure(agent.client(timeout=0.5).group, "x"))
                agent.await_closed()

    def test_client_refuses_an_invalid_endpoint_address(self) -> None:
        for wrong in ("", "127.0.0.1:7117", "https://127.0.0.1:7117", "http:///x", "http://a b", "http://a:x"):
            with self.subTest(wrong), self.assertRaises(ValueError) as raised:
                fusebox.Agent(wrong)
            expected = f'FUSEBOX_ENDPOINT: "{wrong}" is not an http address; set it to one like http://127.0.0.1:7117'
            self.assertEqual(expected, str(raised.exception))


def _bytes(answer: str) -> answers.Script:
    return lambda connection: connection.sendall(answer.encode(errors="surrogateescape"))
