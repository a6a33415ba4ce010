"""Fixtures for the cases that run the plugin's dashboard and report against a fake API server."""

import contextlib
import subprocess

import pytest
from fake_api_server import FakeApiServer
from fake_jobs import add_operator
from running_dashboard import running_dashboard


@pytest.fixture
def api(tmp_path):
    """Fails the test if the plugin did anything but read."""
    with FakeApiServer(tmp_path) as server:
        add_operator(server)
        yield server
    assert {method for method, _ in server.requests} <= {"GET"}


@pytest.fixture
def dashboard(kubectl_fusebox, api):
    """dashboard(*arguments) starts the command, and returns its address."""
    with contextlib.ExitStack() as stack:
        yield lambda *words: stack.enter_context(running_dashboard(kubectl_fusebox, api.environment(), *words))


@pytest.fixture
def run_plugin(kubectl_fusebox, api, tmp_path):
    """run_plugin(*arguments) runs a command to its end in tmp_path."""
    return lambda *words: subprocess.run(
        [kubectl_fusebox, *words], env=api.environment(), cwd=tmp_path, capture_output=True, text=True, timeout=120
    )
