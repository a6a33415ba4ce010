import os
import subprocess
import sys
from collections.abc import Iterator

import pytest
from admission import NAMESPACES, PREFIX, Admission
from driver import ROOT, Cluster, until
from driver.cluster import TIMEOUT
from embedded import binaries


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


@pytest.fixture(scope="module")
def api_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """An empty API server for one file of tests, without controllers and kubelets."""
    state = tmp_path_factory.mktemp("api-server")
    made = Cluster(state / "admin.kubeconfig")
    command, variables = [sys.executable, "-m", "embedded.standalone"], os.environ | {"FUSEBOX_STATE": str(state)}
    with (
        pytest.MonkeyPatch.context() as patch,
        subprocess.Popen(command, cwd=ROOT / "testing/cluster", env=variables) as process,
    ):
        try:
            patch.setenv("PATH", str(binaries.cached().program("kubectl").parent), prepend=os.pathsep)
            until("the API server", lambda: made.kubeconfig.exists() or process.poll() is not None)
            assert process.poll() is None, "the API server has not started; its output says why"
            until("its namespaces", lambda: "namespace/default" in made.namespaces())
            yield made
        finally:
            process.terminate()
