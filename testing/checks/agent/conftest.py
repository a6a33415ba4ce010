"""Every case gets an agent of its own."""

import pytest
from client_programs import Clients


@pytest.fixture
def agent(agent_home, local):
    """The only member of a group, with default options."""
    return local.start([agent_home])[0]


@pytest.fixture(scope="session")
def clients(root, tmp_path_factory):
    return Clients(root, tmp_path_factory.mktemp("clients"))
