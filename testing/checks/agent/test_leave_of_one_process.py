"""Two processes of a pod hold a lifeline each, and only the first leaves. How the second ends decides."""

import pytest
from several_processes import FAILED, JAVA, PYTHON, end, hold, outcome_after_a_leave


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
    assert outcome_after_a_leave(agent, clients.command(PYTHON), style, ending) == "Left"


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
    assert outcome_after_a_leave(agent, clients.command(PYTHON), style, ending) == FAILED


@pytest.mark.parametrize(("style", "ending"), [("block", "return"), ("block", "exit 0"), ("unclosed", "return")])
def test_normal_end_of_a_java_process_is_no_failure_after_another_has_left(clients, agent, style, ending):
    assert outcome_after_a_leave(agent, clients.command(JAVA), style, ending) == "Left"


@pytest.mark.parametrize("ending", ["raise", "exit 1", "halt", "SIGKILL"])
def test_crash_of_a_java_process_is_a_failure_after_another_has_left(clients, agent, ending):
    assert outcome_after_a_leave(agent, clients.command(JAVA), "block", ending) == FAILED


@pytest.mark.parametrize("source", [PYTHON, JAVA], ids=["python", "java"])
def test_normal_end_is_a_failure_when_no_process_has_left(clients, agent, source):
    end(hold(agent, [*clients.command(source), "block"]), "return")
    assert agent.outcome() == FAILED


def test_leave_that_names_no_process_covers_the_crash_of_another(clients, agent):
    process = hold(agent, [*clients.command(PYTHON), "block"])
    assert agent.post("/v1/leave") == 204
    end(process, "raise")
    assert agent.outcome() == "Left"


def test_lifeline_held_by_curl_may_close_after_a_python_process_has_left(clients, agent):
    curl = hold(agent, ["curl", "-sN", "-HFusebox-Client: test", f"{agent.endpoint}/v1/lifeline"])
    end(hold(agent, [*clients.command(PYTHON), "block"]), "leave")
    curl.kill()
    assert agent.outcome() == "Left"


def end_two_workers_beside_fusebox_run(clients, fusebox_run, agent, ending):
    supervisor = hold(agent, [fusebox_run, "--", "sh", "-c", "echo held; read -r line"])
    worker = [*clients.command(PYTHON), "block"]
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
