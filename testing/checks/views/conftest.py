"""Fixtures for the cases that show statuses of the real operator, from the simulated cluster, in every view."""

import contextlib

import pytest
from all_views import Views, record
from fake_api_server import FakeApiServer
from fake_stream import FakeStream

SEEDS_IN_CI = 3


@pytest.fixture(scope="session")
def moments(tmp_path_factory):
    """Those of the written stories, and of one seed for each type of group."""
    return record(tmp_path_factory.mktemp("moments"), SEEDS_IN_CI)


@pytest.fixture
def views(kubectl_fusebox, page, tmp_path):
    """views(moments) puts their groups into an API server, and returns what shows them."""
    with FakeApiServer(tmp_path) as api, contextlib.closing(FakeStream()) as stream:
        yield lambda shown: Views(shown, kubectl_fusebox, api, stream, page)
