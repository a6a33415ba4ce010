"""Starts and ends processes of one pod, each of which holds a lifeline."""

from pathlib import Path

from client_programs import Command
from driver.agents import Agent
from driver.process import Process

PYTHON = Path(__file__).resolve().parent / "programs/one_of_several.py"
JAVA = PYTHON.with_name("OneOfSeveral.java")
FAILED = "ApplicationFailed"


def hold(agent: Agent, command: Command) -> Process:
    process = agent.start(command)
    assert process.line() == "held"
    return process


def end(process: Process, ending: str) -> None:
    if ending == "SIGKILL":
        process.kill()
    else:
        process.tell(ending)
        process.wait()


def outcome_after_a_leave(agent: Agent, command: Command, style: str, ending: str) -> str:
    first, second = hold(agent, [*command, "block"]), hold(agent, [*command, style])
    end(first, "leave")
    assert first.wait() == 0
    end(second, ending)
    return agent.outcome()
