"""The driver as fixtures of pytest."""

import re
import threading
from collections.abc import Callable, Generator, Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from embedded import record

from . import ROOT, Cluster, Job, LocalAgents
from .api import RefusedError
from .cluster import ONE_OPERATOR
from .host import empty_folder

# A Secret that the shared installation names and no namespace has. Pods start without it.
PULL_SECRET = "fusebox-registry"
_IS_INSTALLED = pytest.StashKey[bool]()

with_and_without_fusebox = pytest.mark.parametrize("job", [True, False], ids=["with", "without"], indirect=True)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    """The cases that need a cluster without Fusebox run first, so that all others share one installation."""
    items.sort(key=lambda item: "empty_cluster" not in item.fixturenames)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    for job in Job.running if report.failed else []:
        report.sections.append((f"timeline of {job.namespace}", f"{job.timeline()}\nMore is in {job.folder}"))
    return report


@pytest.fixture(scope="session")
def cluster() -> Iterator[Cluster]:
    """The embedded cluster with this checkout's images. A cluster that was up before stays up."""
    was_up = record.read()
    try:
        yield Cluster().start()
    finally:
        if not was_up:
            Cluster().control("down")


@pytest.fixture(scope="class")
def empty_cluster(cluster: Cluster, pytestconfig: pytest.Config) -> Iterator[None]:
    """For a class or function that installs Fusebox itself. Afterwards, its namespaces are deleted."""
    pytestconfig.stash[_IS_INSTALLED] = False
    cluster.uninstall(with_manifest=True)
    before = cluster.namespaces() | {"namespace/fusebox-system"}
    yield
    created = cluster.namespaces() - before
    for name in created:
        with suppress(RefusedError):  # The case has deleted it.
            cluster.delete_namespace(name.removeprefix("namespace/"))
    cluster.until_namespaces_are_gone(created)


@pytest.fixture(scope="class")
def installed(cluster: Cluster, pytestconfig: pytest.Config) -> Cluster:
    """The cluster with the shared installation: one replica, which may repair pods and nodes."""
    if not pytestconfig.stash.get(_IS_INSTALLED, False):
        cluster.uninstall(with_manifest=True)
        cluster.install(
            f"--set=podActions.enabled=true,imagePullSecrets[0].name={PULL_SECRET}",
            "--set=nodeActions.enabled=true,nodeActions.namespaces={*}",
            ONE_OPERATOR,
            cluster.reserve_unattended(jobs=5),
        )
        pytestconfig.stash[_IS_INSTALLED] = True
    return cluster


@pytest.fixture(scope="session")
def injection(cluster: Cluster) -> None:
    if cluster.minor_version() < 36:
        pytest.skip("injection by label needs Kubernetes 1.36")


@pytest.fixture
def job_folder(request: pytest.FixtureRequest) -> Path:
    """Holds a case's logs until it runs again."""
    return empty_folder(ROOT / "target/jobs" / re.sub(r"\W+", "-", request.node.name).strip("-"))


@pytest.fixture
def job(request: pytest.FixtureRequest, cluster: Cluster, job_folder: Path) -> Iterator[Job]:
    """An empty job, under the shared installation unless the case has asked for `empty_cluster`."""
    if "empty_cluster" not in request.fixturenames:
        request.getfixturevalue("installed")
    with Job(cluster, "job", job_folder, fusebox=getattr(request, "param", True)) as made:
        yield made
    cluster.restore_nodes()


@pytest.fixture
def local(tmp_path: Path) -> Iterator[LocalAgents]:
    with LocalAgents(tmp_path) as agents:
        yield agents


@pytest.fixture
def report(capsys: pytest.CaptureFixture[str]) -> Callable[[str], None]:
    """Prints a line at once, also while pytest captures the output. Thread-safe."""
    printing = threading.Lock()

    def print_line(line: str) -> None:
        with printing, capsys.disabled():
            print(f"\n{line}", end=" ", flush=True)

    return print_line
