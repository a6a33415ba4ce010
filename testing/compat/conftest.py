"""Fixtures for the compatibility tests. Every case gets agents of its own."""

import pytest
from released_clients import Clients


@pytest.fixture
def agent(agent_home, local):
    """The only member of a group, with default options."""
    return local.start([agent_home])[0]


@pytest.fixture
def pair(agent_home, local):
    """The two members of a group, with default options."""
    return local.start([agent_home] * 2)


@pytest.fixture(scope="session")
def clients(tmp_path_factory):
    return Clients(tmp_path_factory.mktemp("clients"))
