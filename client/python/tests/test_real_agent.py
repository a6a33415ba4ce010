from __future__ import annotations

import os
import subprocess
import sys
import unittest
from pathlib import Path

import pytest
from driver import LocalAgents

import fusebox
import fusebox.torch


class RealAgentTest(unittest.TestCase):
    """The same calls against the real thing."""

    @pytest.fixture(autouse=True)
    def _start_agents(self, agent_home: Path, local: LocalAgents) -> None:
        self.local = local
        agents = local.start([agent_home] * 2, group="lab/trainer")
        self.clients = [fusebox.Agent(agent.endpoint, timeout=10) for agent in agents]

    def test_application_that_ends_without_a_leave_burns_the_fuse_of_real_agents(self) -> None:
        a, b = self.clients
        self.assertEqual(["m0", "m1"], [member.id for member in a.group("trainer").members])
        self.assertEqual([0, 1], [agent.await_("lab/trainer", epoch=1).rank for agent in (a, b)])
        a.progress()
        with self.assertRaisesRegex(fusebox.NoSuchGroupError, '^no group "nobody"'):
            a.group("nobody")
        with self.assertRaisesRegex(fusebox.NotWholeError, "it is Intact in epoch 1$"):
            a.await_("trainer", epoch=2, timeout=0.2)
        with a.events() as events:
            b.lifeline().close()
            burn = next(event for event in events if event.name == "fuse-burnt")
            self.assertEqual(["m1"], [member["id"] for member in burn.data["cause"]["subjects"]])
            assert burn.cause
            self.assertEqual("ApplicationFailed", burn.cause.reason)
            self.assertEqual([("m1", "node-m1")], [(member.id, member.node) for member in burn.cause.members])
        with a.events() as events:
            self.assertEqual(burn.cause, next(event for event in events if event.late).cause)

    def test_leave_does_not_burn_the_fuse_of_real_agents_but_a_signal_does(self) -> None:
        a, b = self.clients
        with a.events() as events:
            with b.lifeline():
                b.leave("done")
            left = next(event for event in events if event.name == "member-left")
            self.assertEqual("m1", left.data["member"]["id"])
            self.assertEqual("Intact", a.group("trainer").fuse)
            self.assertEqual("Burnt", a.signal("trainer", "enough").fuse)
            self.assertEqual(1, next(event for event in events if event.name == "fuse-burnt").epoch)

    def test_a_guarded_function_that_raised_runs_again_in_the_next_epoch(self) -> None:
        with self.clients[1].events() as events:
            a, b = self.clients
            with self.assertRaises(ValueError), fusebox.torch.guard(a):
                raise ValueError("a bad batch")
            burn = next(event for event in events if event.name == "fuse-burnt")
            self.local.begin_epoch()
            a.await_("trainer", epoch=2)
            with fusebox.torch.guard(a):
                self.assertEqual("Intact", b.await_("trainer", epoch=2).fuse)
            self.assertEqual(2, next(event for event in events if event.name == "member-left").epoch)
            self.assertEqual("ValueError", burn.data["cause"]["detail"])

    def test_example_in_the_clients_readme_runs_against_real_agents(self) -> None:
        readme = (Path(__file__).parents[1] / "README.md").read_text()
        example = readme.split("```python\n")[1].split("```")[0]
        environment = {**os.environ, "FUSEBOX_ENDPOINT": self.clients[0].endpoint, "PYTHONUNBUFFERED": "1"}
        environment["PYTHONPATH"] = str(Path(__file__).parents[1] / "src")
        command = [sys.executable, "-c", example]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as running:
            assert running.stdout
            self.assertEqual("rank 0 of 2", running.stdout.readline().strip())
            self.assertEqual("snapshot 1", running.stdout.readline().strip())
            self.clients[1].signal("trainer")
            self.assertEqual("fuse-burnt 1", running.stdout.read().splitlines()[-1])
        self.assertEqual(0, running.returncode)
