import pytest
from admission import NAMESPACES, PREFIX, Admission
from driver.cluster import TIMEOUT


@pytest.fixture(scope="session")
def admission_namespaces(cluster, injection):
    """They hold no pods, so they stay for the next run."""
    for name, labels in NAMESPACES.items():
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": PREFIX + name, "labels": labels}}
        cluster.apply("default", namespace)
        cluster.kubectl("wait", "-n", PREFIX + name, "--for=create", "serviceaccount/default", TIMEOUT)


@pytest.fixture(scope="class")
def admit(installed, admission_namespaces, kubectl_fusebox):
    return Admission(installed, kubectl_fusebox)
