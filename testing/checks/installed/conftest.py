"""Fixtures for the cases that install Fusebox on the embedded cluster."""

import pytest
from cluster_client import ClusterClient


@pytest.fixture(scope="class")
def kube(root, cluster):
    """A cluster without Fusebox, for one class or one function. Afterwards, Fusebox and all new namespaces are gone."""
    client = ClusterClient(root, cluster)
    before = client.namespaces()
    assert "namespace/fusebox-system" not in before, "the cluster already has Fusebox; run ./fusebox cluster down"
    yield client
    client.uninstall()
    if created := client.namespaces() - before:
        client.kubectl("delete", "--ignore-not-found", *created)
    # The manifest names the definition, which helm keeps, and the cluster-wide objects of an installation without helm.
    client.kubectl("delete", "--ignore-not-found", "-f", "deploy/fusebox.yaml")


@pytest.fixture(scope="class")
def busybox(kube):
    """Loads the image of the pods that run this machine's own programs."""
    kube.output("./fusebox", "cluster", "load", kube.output("tools/launch/busybox-image").strip())


@pytest.fixture
def built_plugin(kube, kubectl_fusebox):
    """Puts the plugin that the manual installs in front of the shell script."""
    kube.environment["PATH"] = f"{kubectl_fusebox.parent}:{kube.environment['PATH']}"
