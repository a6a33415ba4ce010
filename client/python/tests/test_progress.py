"""`progress()` never harms the program that calls it."""

from __future__ import annotations

import json
import os
import queue
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Callable

import pytest
from driver import LocalAgents
from driver.host import free_port

import fusebox
from tests import testing_agent as answers
from tests.testing_agent import GUARD, TestingAgent

Start = Callable[[str, str], "subprocess.Popen[str]"]

DONE = answers.text("HTTP/1.1 204 No Content\r\n\r\n")
PRELUDE = "import fusebox, fusebox.progress, os, sys\nagent = fusebox.Agent()\n"
PATIENT = "fusebox.progress.FLUSH_SECONDS = 100\n"


def report(step: int) -> str:
    return f'POST /v1/progress {{"step": {step}}}'


def done_after(release: threading.Event) -> answers.Script:
    def answer(connection: socket.socket) -> None:
        release.wait(GUARD)
        DONE(connection)

    return answer


@pytest.fixture
def start() -> Iterator[Start]:
    """Starts a program that has the client `agent`."""
    started = []

    def start_program(endpoint: str, program: str) -> subprocess.Popen[str]:
        environment = {**os.environ, "FUSEBOX_ENDPOINT": endpoint, "PYTHONPATH": str(Path(__file__).parents[1] / "src")}
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        command = [sys.executable, "-u", "-c", PRELUDE + program]
        started.append(subprocess.Popen(command, env=environment, text=True, **pipes))
        return started[-1]

    yield start_program
    for program in started:
        with program:
            program.kill()


def finish(program: subprocess.Popen[str]) -> str:
    output, errors = program.communicate(timeout=GUARD)
    assert program.returncode == 0, errors
    return output


@pytest.mark.parametrize(("step", "error"), [(-1, ValueError), (float("nan"), ValueError), ("7", TypeError)])
def test_wrong_step_raises_although_no_agent_is_there(step: Any, error: type[Exception]) -> None:
    with pytest.raises(error):
        fusebox.Agent(f"http://127.0.0.1:{free_port()}").progress(step)


def test_slow_agent_gets_only_the_latest_step_after_it_has_answered_the_first() -> None:
    release = threading.Event()
    with TestingAgent(done_after(release), DONE, DONE) as agent:
        for step in range(1000):
            agent.client().progress(step)
        agent.client().progress()
        release.set()

        assert [agent.next_request(), agent.next_request()] == [report(0), report(999)]
        agent.client().leave()
        assert agent.next_request().startswith("POST /v1/leave")


@pytest.mark.parametrize("failure", [answers.text(""), answers.text("SSH-2.0-OpenSSH\r\n"), answers.json(503, "{}")])
def test_step_that_was_not_confirmed_is_sent_again_without_another_call(start: Start, failure: answers.Script) -> None:
    with TestingAgent(failure, failure, DONE) as agent:
        program = start(agent.endpoint, "agent.progress(7); sys.stdin.read()")

        assert [agent.next_request() for _ in range(3)] == [report(7)] * 3
        assert program.communicate(timeout=GUARD)[1].count("cannot report progress to the agent at 127.0.0.1:") == 1


def test_step_reaches_an_agent_whose_address_is_a_name() -> None:
    with TestingAgent(DONE) as agent:
        fusebox.Agent(f"http://localhost:{agent.port}").progress(7)

        assert agent.next_request() == report(7)


@pytest.mark.parametrize("then", ["os.kill(os.getpid(), 9)", "ctypes.PyDLL(None).pause()"])
def test_step_arrives_when_the_program_then_dies_or_hangs_with_the_interpreters_lock(start: Start, then: str) -> None:
    with TestingAgent(DONE) as agent:
        start(agent.endpoint, f"import ctypes; agent.progress(7); {then}")

        assert agent.next_request() == report(7)


@pytest.mark.parametrize(
    "run",
    [
        "train()",
        "train(); raise KeyError",
        "import atexit; atexit.register(train)",
        "import multiprocessing; multiprocessing.get_context('fork').Process(target=train).start()",
    ],
)
def test_last_step_is_sent_before_the_process_exits(start: Start, run: str) -> None:
    release = threading.Event()
    with TestingAgent(done_after(release), DONE) as agent:
        program = start(agent.endpoint, f"{PATIENT}def train(): agent.progress(1); agent.progress(2); print()\n{run}")
        program.stdout.readline()
        release.set()
        program.wait(GUARD)

        assert [agent.next_request(), agent.next_request()] == [report(1), report(2)]


def test_program_exits_although_its_agent_never_answers(start: Start) -> None:
    with TestingAgent(answers.held(answers.text(""))) as agent:
        assert finish(start(agent.endpoint, "agent.progress(1); agent.progress(2); print('done')")) == "done\n"


def test_forked_child_names_itself_differently_so_that_its_steps_count_apart(start: Start) -> None:
    program = """
from fusebox.exchange import caller_headers
parents = caller_headers()["Fusebox-Process"]
if os.fork() == 0:
    sys.exit(caller_headers()["Fusebox-Process"] == parents)
assert os.wait()[1] == 0
"""
    with TestingAgent() as agent:
        finish(start(agent.endpoint, program))


def test_forked_child_sends_its_own_step_and_never_its_parents(start: Start) -> None:
    release = threading.Event()
    program = """
import pickle
agent.progress(1); agent.progress(2)
sys.stdin.readline()
for work in (lambda: None, lambda: pickle.loads(pickle.dumps(agent)).progress(50)):
    if os.fork() == 0:
        work(); sys.exit()
    os.wait()
print()
"""
    with TestingAgent(done_after(release), DONE, DONE) as agent:
        running = start(agent.endpoint, PATIENT + program)
        assert agent.next_request() == report(1)
        print(file=running.stdin, flush=True)
        assert agent.next_request() == report(50)
        running.stdout.readline()
        release.set()

        assert agent.next_request() == report(2)
        finish(running)


def test_client_leaves_the_programs_random_numbers_alone_while_it_reconnects(start: Start) -> None:
    program = """
import random
random.seed(1); before = random.getstate()
with agent.lifeline():
    agent.progress(1)
print(random.getstate() == before)
"""
    with TestingAgent(answers.text(""), answers.text(""), answers.held(answers.stream("held\n"))) as agent:
        assert finish(start(agent.endpoint, program)) == "True\n"


TRAINING_LOOP = """
import json, time
step = 0
with agent.lifeline():
    for steps in sys.stdin:
        calls = []
        for _ in range(int(steps)):
            began = time.perf_counter()
            agent.progress(step)
            calls.append(1000 * (time.perf_counter() - began))
            step += 1
            end = time.perf_counter() + 0.002
            while time.perf_counter() < end:
                pass
            time.sleep(0.002)
        print(json.dumps(sorted(calls)))
"""


def train_while_the_agent_fails(
    start: Start, local: LocalAgents, agent_home: Path, steps: int
) -> dict[str, list[float]]:
    """Returns the sorted durations of `progress()` in milliseconds, for each state of a real agent."""
    agent, _ = local.start([agent_home] * 2, fate="None")
    process = local.processes["m0-agent"].popen
    program = start(agent.endpoint, TRAINING_LOOP)
    printed = queue.Queue()
    threading.Thread(target=lambda: list(map(printed.put, program.stdout)), daemon=True).start()

    def train() -> Any:
        print(steps, file=program.stdin, flush=True)
        return json.loads(printed.get(timeout=4 * GUARD))

    calls = {"running": train()}
    process.send_signal(signal.SIGSTOP)
    os.waitpid(process.pid, os.WUNTRACED)
    calls["stopped"] = train()
    process.send_signal(signal.SIGCONT)
    local.until("the agent to get the last step", lambda: agent.group().get("step") == 2 * steps - 1)
    calls["continued"] = train()
    process.kill()
    process.wait()
    calls["killed"] = train()
    program.stdin.close()
    assert program.wait(GUARD) == 0, program.stderr.read()
    return calls


def test_training_loop_goes_on_while_its_real_agent_is_stopped_or_killed(
    start: Start, local: LocalAgents, agent_home: Path
) -> None:
    calls = train_while_the_agent_fails(start, local, agent_home, 50)

    assert [len(durations) for durations in calls.values()] == [50] * 4


@pytest.mark.measurement
def test_no_step_is_late_by_10_ms_while_its_real_agent_is_stopped_or_killed(
    start: Start, local: LocalAgents, agent_home: Path
) -> None:
    calls = train_while_the_agent_fails(start, local, agent_home, 1000)

    for state, durations in calls.items():
        print(f"agent {state}: median {durations[len(durations) // 2]:.3f} ms, longest {durations[-1]:.3f} ms")
    assert max(calls["stopped"] + calls["killed"]) <= 10
