"""The plugin in front of a fake API server."""

import os
import shutil
import subprocess

import pytest
from embedded import clients
from fake_api_server import FakeApiServer


class FakeCluster(FakeApiServer):
    """Has the groups a/first, a/second and b/third, and a ready operator. Tests change `state` before they run."""

    def __init__(self, plugin, folder):
        super().__init__(folder)
        self.plugin = plugin
        for name in ("a/first", "a/second", "b/third"):
            self.add("failuregroups", name, spec={"selector": {}, "remediation": {"pauseRequests": []}})
        labels = {"app.kubernetes.io/name": "fusebox-operator"}
        self.add("deployments", "fusebox-system/operator", labels, status={"readyReplicas": 2})

    def groups(self):
        return {"{namespace}/{name}".format(**group["metadata"]): group for group in self.state["failuregroups"]}

    def pauses(self):
        return {name: group["spec"]["remediation"]["pauseRequests"] for name, group in self.groups().items()}

    def run(self, *words, stdin=""):
        command, environment = [self.plugin, *words], self.environment()
        done = subprocess.run(command, env=environment, input=stdin.encode(), capture_output=True, timeout=120)
        # Text mode would hide a carriage return.
        done.stdout, done.stderr = done.stdout.decode(), done.stderr.decode()
        return done

    def output(self, *words, stdin=""):
        """The standard output of a command that must succeed."""
        done = self.run(*words, stdin=stdin)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def rows(self, *words):
        """The rows of a table below its header, with single spaces."""
        return [" ".join(line.split()) for line in self.output(*words).splitlines()[1:]]


@pytest.fixture
def kubectl(monkeypatch):
    """Puts kubectl on the PATH. Like helm, it comes with the embedded cluster where the machine has none."""
    if not shutil.which("kubectl"):
        monkeypatch.setenv("PATH", f"{os.environ['PATH']}:{clients.obtain()}")


@pytest.fixture
def program(kubectl_fusebox, tmp_path):
    with FakeCluster(kubectl_fusebox, tmp_path) as cluster:
        yield cluster
