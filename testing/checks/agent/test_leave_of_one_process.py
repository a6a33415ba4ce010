"""Two processes of a pod hold a lifeline each, and only the first leaves. How the second ends decides."""

import pytest
from released_clients import PROGRAMS, TODAY

PYTHON = PROGRAMS / "0.1.0/one_of_several.py"
JAVA = PROGRAMS / "0.1.0/OneOfSeveral.java"
FAILED = "ApplicationFailed"


def hold(agent, command):
    process = agent.start(command)
    assert process.line() == "held"
    return process


def end(process, ending):
    if ending == "SIGKILL":
        process.kill()
    else:
        process.tell(ending)
        process.wait()


def outcome_after_a_leave(agent, command, style, ending):
    first, second = hold(agent, [*command, "block"]), hold(agent, [*command, style])
    end(first, "leave")
    assert first.wait() == 0
    end(second, ending)
    return agent.outcome()


@pytest.mark.parametrize(
    ("style", "ending"),
    [
        ("block", "return"),
        ("block", "exit 0"),
        ("finally", "return"),
        ("unclosed", "return"),
        ("unclosed", "exit 0"),
        ("forked-block", "return"),
        ("spawned-unclosed", "return"),
    ],
)
def test_normal_end_of_a_python_process_is_no_failure_after_another_has_left(clients, agent, style, ending):
    assert outcome_after_a_leave(agent, clients.python(TODAY, PYTHON), style, ending) == "Left"


@pytest.mark.parametrize(
    ("style", "ending"),
    [
        ("block", "raise"),
        ("block", "exit 1"),
        ("block", "halt"),
        ("block", "SIGKILL"),
        ("block", "raise after a child's normal end"),
        ("finally", "raise"),
        ("unclosed", "raise"),
        ("unclosed", "exit 1"),
        ("spawned-unclosed", "raise"),
    ],
)
def test_crash_of_a_python_process_is_a_failure_after_another_has_left(clients, agent, style, ending):
    assert outcome_after_a_leave(agent, clients.python(TODAY, PYTHON), style, ending) == FAILED


@pytest.mark.parametrize(("style", "ending"), [("block", "return"), ("block", "exit 0"), ("unclosed", "return")])
def test_normal_end_of_a_java_process_is_no_failure_after_another_has_left(clients, agent, style, ending):
    assert outcome_after_a_leave(agent, clients.java(TODAY, JAVA), style, ending) == "Left"


@pytest.mark.parametrize("ending", ["raise", "exit 1", "halt", "SIGKILL"])
def test_crash_of_a_java_process_is_a_failure_after_another_has_left(clients, agent, ending):
    assert outcome_after_a_leave(agent, clients.java(TODAY, JAVA), "block", ending) == FAILED


@pytest.fixture(params=["python", "java"])
def command_with(request, clients):
    """Returns the command of the program, in each language, for a release of the client."""
    if request.param == "python":
        return lambda release: clients.python(release, PYTHON)
    return lambda release: clients.java(release, JAVA)


def test_normal_end_is_a_failure_when_no_process_has_left(command_with, agent):
    end(hold(agent, [*command_with(TODAY), "block"]), "return")
    assert agent.outcome() == FAILED


def test_leave_with_the_client_of_0_1_0_covers_the_other_process(command_with, agent):
    assert outcome_after_a_leave(agent, command_with("0.1.0"), "block", "return") == "Left"


def test_crash_with_the_client_of_0_2_0_is_a_failure_after_another_process_has_left(command_with, agent):
    assert outcome_after_a_leave(agent, command_with("0.2.0"), "block", "raise") == FAILED


def test_lifeline_held_by_curl_may_close_after_a_python_process_has_left(clients, agent):
    curl = hold(agent, ["curl", "-sN", f"{agent.endpoint}/v1/lifeline"])
    end(hold(agent, [*clients.python(TODAY, PYTHON), "block"]), "leave")
    curl.kill()
    assert agent.outcome() == "Left"


def end_two_workers_beside_fusebox_run(clients, fusebox_run, agent, ending):
    supervisor = hold(agent, [fusebox_run, "--", "sh", "-c", "echo held; read -r line"])
    worker = [*clients.python(TODAY, PYTHON), "block"]
    first, second = hold(agent, worker), hold(agent, worker)
    end(first, "leave")
    end(second, ending)
    return supervisor


def test_fusebox_run_leaves_after_one_worker_has_left_and_another_has_ended_normally(clients, fusebox_run, agent):
    supervisor = end_two_workers_beside_fusebox_run(clients, fusebox_run, agent, "return")
    assert not agent.get("/v1/groups")["leaving"]
    supervisor.tell("done")
    assert agent.outcome() == "Left"


def test_crash_of_a_worker_is_a_failure_under_fusebox_run_after_another_has_left(clients, fusebox_run, agent):
    end_two_workers_beside_fusebox_run(clients, fusebox_run, agent, "raise")
    assert agent.outcome() == FAILED
