"""Fixtures for the compatibility tests. Every case gets agents of its own."""

import contextlib

import pytest
from loopback_group import start_group
from released_clients import Clients


@pytest.fixture
def processes():
    """An ExitStack that ends what the test has started."""
    with contextlib.ExitStack() as stack:
        yield stack


@pytest.fixture
def agent(agent_home, tmp_path, processes):
    """The only member of a group, with default options."""
    return start_group([agent_home], tmp_path, processes)[0]


@pytest.fixture
def pair(agent_home, tmp_path, processes):
    """The two members of a group, with default options."""
    return start_group([agent_home] * 2, tmp_path, processes)


@pytest.fixture(scope="session")
def clients(tmp_path_factory):
    return Clients(tmp_path_factory.mktemp("clients"))
