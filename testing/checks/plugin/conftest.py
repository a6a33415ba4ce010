"""The fixture `fake`: the plugin in front of a fake kubectl."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest


class FakeCluster:
    """Has the groups a/first, a/second and b/third, and a ready operator. Tests change `state` before they run."""

    def __init__(self, plugin, folder):
        self.plugin, self.folder = plugin, folder
        self.state = {
            "reachable": True,
            "minor": "36",
            "has_crd": True,
            "current_namespace": "default",
            # The only namespace in which the account has rights. None stands for an administrator.
            "own_namespace": None,
            # Resources that the account may not read anywhere.
            "forbidden": [],
            # The agents' metrics, by NAMESPACE/POD.
            "metrics": {},
            "failuregroups": [],
            "deployments": [],
            "pods": [],
            "events": [],
        }
        for name in ("a/first", "a/second", "b/third"):
            self.add("failuregroups", name)["spec"] = {"selector": {}, "remediation": {"pauseRequests": []}}
        self.add("deployments", "fusebox-system/operator", {"app.kubernetes.io/name": "fusebox-operator"})
        self.state["deployments"][0]["status"] = {"readyReplicas": 2}
        fake = shlex.join([sys.executable, "-IS", str(Path(__file__).with_name("fake_kubectl.py"))])
        (folder / "kubectl").write_text(f'#!/bin/sh\nexec {fake} "$@"\n')
        (folder / "kubectl").chmod(0o755)

    def add(self, resource, full_name, labels=None):
        namespace, name = full_name.split("/")
        self.state[resource].append({"metadata": {"namespace": namespace, "name": name, "labels": labels or {}}})
        return self.state[resource][-1]

    def groups(self):
        return {"{namespace}/{name}".format(**group["metadata"]): group for group in self.state["failuregroups"]}

    def pauses(self):
        return {name: group["spec"]["remediation"]["pauseRequests"] for name, group in self.groups().items()}

    def run(self, *words):
        file = self.folder / "cluster.json"
        file.write_text(json.dumps(self.state), encoding="utf-8")
        environment = os.environ | {"FAKE_CLUSTER": str(file), "PATH": f"{self.folder}:{os.environ['PATH']}"}
        done = subprocess.run(
            [self.plugin, *words], env=environment, capture_output=True, encoding="utf-8", timeout=120
        )
        self.state = json.loads(file.read_text(encoding="utf-8"))
        return done

    def output(self, *words):
        """The standard output of a command that must succeed."""
        done = self.run(*words)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def rows(self, *words):
        """The rows of a table below its header, with single spaces."""
        return [" ".join(line.split()) for line in self.output(*words).splitlines()[1:]]


@pytest.fixture
def fake(root, tmp_path):
    return FakeCluster(root / "deploy/kubectl-fusebox", tmp_path)
