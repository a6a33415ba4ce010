from __future__ import annotations

import os
import subprocess
import sys
import unittest
from pathlib import Path

from tests import testing_agent as answers
from tests.testing_agent import TestingAgent

HOLDER = """
import fusebox, os, sys
lifeline = fusebox.Agent().lifeline()
child = os.fork()
if child == 0:
    sys.stdin.read()
    sys.exit(7)
print(child, flush=True)
{then}
"""

AFTER_AN_ERROR = """
import fusebox, os
try:
    fusebox.Agent().groups()
except fusebox.AgentError as why:
    kept = why
lifeline = fusebox.Agent().lifeline()
if os.fork() == 0:
    os._exit(0)
os.wait()
"""


class LifelineTest(unittest.TestCase):
    def test_lifeline_connection_stays_open_until_it_is_closed(self) -> None:
        with TestingAgent(answers.held(answers.stream("held\n"))) as agent:
            with agent.client().lifeline():
                self.assertEqual("GET /v1/lifeline", agent.next_request())
            agent.await_closed()

    def test_lifeline_reconnects_after_the_agent_restarts(self) -> None:
        again = answers.held(answers.stream("held\n"))
        with TestingAgent(answers.stream("held\n"), again) as agent, agent.client().lifeline():
            self.assertEqual("GET /v1/lifeline", agent.next_request())
            self.assertEqual("GET /v1/lifeline", agent.next_request())

    def test_lifeline_closes_with_its_process_while_a_forked_worker_lives_on(self) -> None:
        with TestingAgent(answers.held(answers.stream("held\n"))) as agent:
            with self.holder(agent, "os.kill(os.getpid(), 9)") as holder:
                agent.await_closed()
                assert holder.stdin
                holder.stdin.close()

    def test_lifeline_does_not_keep_a_forked_worker_from_exiting(self) -> None:
        with TestingAgent(answers.held(answers.stream("held\n"))) as agent:
            with self.holder(agent, "print(os.waitpid(child, 0)[1] >> 8, flush=True)") as holder:
                assert holder.stdin and holder.stdout
                holder.stdout.readline()
                holder.stdin.close()
                self.assertEqual("7", holder.stdout.readline().strip())

    def test_forked_worker_closes_its_copy_of_the_lifeline_even_if_an_error_refers_to_it(self) -> None:
        refused = answers.json(409, '{"error":"no"}')
        with TestingAgent(refused, answers.held(answers.stream("held\n"))) as agent:
            source = Path(__file__).parent.parent / "src"
            environment = {**os.environ, "FUSEBOX_ENDPOINT": agent.endpoint, "PYTHONPATH": str(source)}
            # Python itself warns of a fork beside any thread, such as the lifeline's.
            command = [sys.executable, "-Wignore:This process:DeprecationWarning", "-c", AFTER_AN_ERROR]
            done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
            self.assertEqual("", done.stderr)

    @staticmethod
    def holder(agent: TestingAgent, then: str) -> subprocess.Popen[str]:
        source = Path(__file__).parent.parent / "src"
        return subprocess.Popen(
            [sys.executable, "-c", HOLDER.format(then=then)],
            env={**os.environ, "FUSEBOX_ENDPOINT": agent.endpoint, "PYTHONPATH": str(source)},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
