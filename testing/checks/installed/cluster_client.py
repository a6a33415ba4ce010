"""Runs kubectl, helm and the plugin against the embedded cluster."""

import json
import os
import subprocess
import time

COMMAND_SECONDS = 600
WAIT_SECONDS = 300
TIMEOUT = f"--timeout={WAIT_SECONDS}s"


def until(what, condition):
    """Polls the condition, and returns its first true result."""
    deadline = time.monotonic() + WAIT_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, f"waited {WAIT_SECONDS} s for {what}"
        time.sleep(0.5)
    return result


def failure_group(name, **spec):
    return {"apiVersion": "fusebox.dev/v1alpha1", "kind": "FailureGroup", "metadata": {"name": name}, "spec": spec}


class ClusterClient:
    """Commands run in the checkout, with the plugin on the PATH."""

    def __init__(self, root, environment):
        self.root = root
        self.environment = environment | {"PATH": f"{root / 'deploy'}{os.pathsep}{environment['PATH']}"}

    def run(self, *command, stdin=""):
        return subprocess.run(
            command,
            cwd=self.root,
            env=self.environment,
            input=stdin,
            capture_output=True,
            text=True,
            timeout=COMMAND_SECONDS,
        )

    def output(self, *command, stdin=""):
        """The standard output of a command that must succeed."""
        done = self.run(*command, stdin=stdin)
        assert done.returncode == 0, f"{' '.join(command)}\n{done.stdout}{done.stderr}"
        return done.stdout

    def kubectl(self, *words, stdin=""):
        return self.output("kubectl", *words, stdin=stdin)

    def get(self, *words):
        return json.loads(self.kubectl("get", *words, "--output=json", "--show-managed-fields"))

    def apply(self, namespace, *objects):
        manifest = {"apiVersion": "v1", "kind": "List", "items": objects}
        self.kubectl("apply", "-n", namespace, "-f", "-", stdin=json.dumps(manifest))

    def minor_version(self):
        return int(json.loads(self.kubectl("get", "--raw", "/version"))["minor"].rstrip("+"))

    def namespaces(self):
        return set(self.kubectl("get", "namespaces", "--output=name").split())

    def install(self, *options):
        """Installs or upgrades the chart, and waits until the operator is ready."""
        release = ["fusebox", "helm/fusebox", "-n", "fusebox-system", "--create-namespace"]
        self.output("helm", "upgrade", "--install", *release, "--wait", TIMEOUT, *options)

    def uninstall(self):
        self.output("helm", "uninstall", "fusebox", "-n", "fusebox-system", "--ignore-not-found", "--wait", TIMEOUT)

    def start_sample(self):
        """Applies the README's sample, and waits until its six pods run and its fuse is intact."""
        self.kubectl("apply", "-f", "deploy/samples/trainer.yaml")
        self.kubectl("-n", "fusebox-demo", "rollout", "status", "deployment/trainer", TIMEOUT)
        self.kubectl("-n", "fusebox-demo", "wait", "fgrp/trainer", "--for=condition=FuseIntact", TIMEOUT)
