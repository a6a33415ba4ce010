"""`busy()` marks silent work, and never harms the program that calls it."""

from __future__ import annotations

import json
from typing import Any

import pytest
from driver.host import free_port

import fusebox
from tests import testing_agent as answers
from tests.testing_agent import TestingAgent

DONE = [answers.text("HTTP/1.1 204 No Content\r\n\r\n")] * 100


def await_mark(agent: TestingAgent, least: int, most: int) -> str:
    """Returns its id. Repeats of the previous mark may come first, but no end."""
    for _ in range(20):
        mark = json.loads(agent.next_request().removeprefix("POST /v1/busy "))
        if least <= mark["seconds"] <= most:
            return str(mark["id"])
        assert mark["seconds"] > 0
    raise AssertionError(f"no mark of {least} to {most} s")


def test_longest_open_mark_counts_and_an_error_ends_it() -> None:
    with TestingAgent(*DONE) as agent:
        with pytest.raises(KeyError), agent.client().busy(seconds=1000):
            ids = {await_mark(agent, 900, 1000)}
            with agent.client().busy(seconds=float("inf")):
                ids.add(await_mark(agent, 86_400, 86_400))
            ids.add(await_mark(agent, 900, 1000))
            raise KeyError
        assert ids == {await_mark(agent, 0, 0)}


def test_open_mark_is_repeated_for_an_agent_that_has_restarted() -> None:
    with TestingAgent(*DONE) as agent, agent.client().busy(seconds=1000):
        await_mark(agent, 900, 998)


def test_block_runs_beside_an_absent_a_silent_and_an_older_agent() -> None:
    with TestingAgent(answers.held(answers.text(""))) as silent, TestingAgent(answers.json(404, "{}")) as older:
        for endpoint in (f"http://127.0.0.1:{free_port()}", silent.endpoint, older.endpoint):
            with fusebox.Agent(endpoint).busy(seconds=1):
                pass


@pytest.mark.parametrize(("seconds", "error"), [(-1, ValueError), (float("nan"), ValueError), ("7", TypeError)])
def test_wrong_time_raises(seconds: Any, error: type[Exception]) -> None:
    with pytest.raises(error):
        fusebox.Agent(f"http://127.0.0.1:{free_port()}").busy(seconds)
