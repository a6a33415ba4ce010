"""Programs that follow the documentation of a release, run against today's agent.

programs/RELEASE holds them. They stand for the programs of users, so a program there is never adapted to a later
release. Each worker holds a lifeline, prints its rank, waits for a burn, prints it, and leaves.
"""

import pytest
from driver.agents import GROUP
from released_clients import COMMITS, PROGRAMS, TODAY


def releases_with(file):
    return [release for release in COMMITS if (PROGRAMS / release / file).exists()]


def with_both_clients(file):
    """Each program runs with its own client and with today's. The newest also runs with the clients after it."""
    releases, newest = list(COMMITS), releases_with(file)[-1]
    cases = [(release, client) for release in releases_with(file) for client in (release, TODAY)]
    cases += [(newest, client) for client in releases[releases.index(newest) + 1 :]]
    return pytest.mark.parametrize(("release", "client"), cases)


def assert_hears_a_burn_and_leaves(pair, command):
    own, other = pair
    worker = own.start(command)
    assert worker.line() == "rank 0 of 2"
    assert other.post(f"/v1/groups/{GROUP}/signal") == 200
    assert worker.line() == "fuse-burnt in epoch 1"
    assert worker.wait() == 0
    assert own.get("/v1/groups")["leaving"]


def test_every_release_in_the_table_has_programs():
    assert {folder.name for folder in PROGRAMS.iterdir()} == COMMITS.keys()


@pytest.mark.parametrize("release", releases_with("worker.sh"))
def test_curl_worker_of_a_release_hears_a_burn_and_leaves(pair, release):
    assert_hears_a_burn_and_leaves(pair, ["sh", PROGRAMS / release / "worker.sh"])


@pytest.mark.parametrize("release", releases_with("worker.mjs"))
def test_node_worker_of_a_release_hears_a_burn_and_leaves(pair, release):
    assert_hears_a_burn_and_leaves(pair, ["node", PROGRAMS / release / "worker.mjs"])


@with_both_clients("worker.py")
def test_python_worker_of_a_release_hears_a_burn_and_leaves(clients, pair, release, client):
    assert_hears_a_burn_and_leaves(pair, clients.python(client, PROGRAMS / release / "worker.py"))


@with_both_clients("Worker.java")
def test_java_worker_of_a_release_hears_a_burn_and_leaves(clients, pair, release, client):
    assert_hears_a_burn_and_leaves(pair, clients.java(client, PROGRAMS / release / "Worker.java"))


@with_both_clients("run.sh")
def test_fusebox_run_line_of_a_release_gives_its_command_a_rank_and_leaves(clients, fusebox_run, pair, release, client):
    own, other = pair
    built = fusebox_run if client == TODAY else clients.fusebox_run(client)
    supervisor = own.start(["sh", PROGRAMS / release / "run.sh"], FUSEBOX_RUN=built)
    assert supervisor.line() == "rank 0 of 2 in epoch 1, leader 127.0.0.1:29400"
    assert supervisor.wait() == 0
    assert other.outcome() == "Left"
