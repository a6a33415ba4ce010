"""Programs that follow the manual of the last release, run against today's agent.

They stand for the programs of users, so only a step of the changelog may adapt them. Each worker holds a lifeline,
prints its rank, waits for a burn, prints it, and leaves. testing/upgrade runs the manifests and the reports.
"""

import pytest
from client_programs import Clients
from driver.agents import GROUP
from last_release import PROGRAMS
from several_processes import FAILED, JAVA, PYTHON, outcome_after_a_leave


@pytest.fixture
def pair(agent_home, local):
    """The two members of a group, with default options."""
    return local.start([agent_home] * 2)


@pytest.fixture(scope="module")
def clients(root, released_sources, tmp_path_factory):
    checkouts = {"released": released_sources, "today": root}
    return {name: Clients(checkout, tmp_path_factory.mktemp(name)) for name, checkout in checkouts.items()}


@pytest.fixture(params=["released", "today"])
def supervisor_program(request, fusebox_run, released_fusebox_run):
    return fusebox_run if request.param == "today" else released_fusebox_run


def assert_hears_a_burn_and_leaves(pair, command):
    own, other = pair
    worker = own.start(command)
    assert worker.line() == "rank 0 of 2"
    assert other.post(f"/v1/groups/{GROUP}/signal") == 200
    assert worker.line() == "fuse-burnt in epoch 1"
    assert worker.wait() == 0
    assert own.get("/v1/groups")["leaving"]


def test_worker_without_a_client_hears_a_burn_and_leaves(pair):
    assert_hears_a_burn_and_leaves(pair, ["sh", PROGRAMS / "worker.sh"])


def test_worker_that_sends_no_header_is_refused_until_it_follows_the_changelog(pair, tmp_path):
    released, changed = PROGRAMS / "worker.mjs", tmp_path / "worker.mjs"
    refused = pair[0].start(["sh", "-c", 'node "$0" 2>&1', released])
    assert refused.wait() != 0
    assert "without the header Fusebox-Client" in refused.output()

    with_header = ', { ...options, headers: { "Fusebox-Client": "x" } });'
    changed.write_text(released.read_text().replace(", options);", with_header))
    assert_hears_a_burn_and_leaves(pair, ["node", changed])


@pytest.mark.parametrize("client", ["released", "today"])
@pytest.mark.parametrize("worker", ["worker.py", "Worker.java"])
def test_worker_with_a_client_hears_a_burn_and_leaves(clients, pair, worker, client):
    assert_hears_a_burn_and_leaves(pair, clients[client].command(PROGRAMS / worker))


@pytest.mark.parametrize(("ending", "outcome"), [("return", "Left"), ("raise", FAILED)])
@pytest.mark.parametrize("source", [PYTHON, JAVA], ids=["python", "java"])
def test_released_client_tells_a_normal_end_from_a_crash_after_another_process_has_left(
    clients, agent_home, local, source, ending, outcome
):
    (agent,) = local.start([agent_home])
    assert outcome_after_a_leave(agent, clients["released"].command(source), "block", ending) == outcome


def test_fusebox_run_line_gives_its_command_a_rank_and_leaves(supervisor_program, pair):
    own, other = pair
    supervisor = own.start(["sh", PROGRAMS / "run.sh"], FUSEBOX_RUN=supervisor_program)
    assert supervisor.line() == "rank 0 of 2 in epoch 1, leader 127.0.0.1:29400"
    assert supervisor.line() == "member 0 of 2 in trainer, leader 127.0.0.1"
    assert other.outcome() == "Left"
    # Today's supervisor stays until the other member has finished too.
    other.post("/v1/leave")
    assert supervisor.wait() == 0


def test_fusebox_run_exits_beside_a_member_that_never_finishes_after_the_changelogs_step(fusebox_run, pair):
    own, other = pair
    assert own.start([fusebox_run, "--wait-for-all=false", "--", "true"]).wait() == 0
    assert other.outcome() == "Left"
