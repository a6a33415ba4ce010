"""Fixtures for all pytest cases. Each one builds or starts what it provides, so that any case can run alone."""

import functools
import os
import subprocess
from pathlib import Path

import headless_browser
import pytest
from client_programs import build
from driver.cluster import IMAGE_ARCHIVES
from driver.host import ROOT, tool
from embedded import clients
from last_release import COMMIT, RELEASE

pytest_plugins = ["driver.fixtures", "stop_on_signal"]


def pytest_runtest_logreport(report):
    """A suite's log explains its failures only at its end, which can be an hour away."""
    if report.failed and (folder := os.environ.get("REPORTS")):
        with Path(folder, "failures").open("a") as file:
            print(f"=== {report.nodeid}", report.longreprtext, *map("\n".join, report.sections), sep="\n", file=file)


def pytest_addoption(parser):
    parser.addoption("--torch", default="", help="the version of PyTorch (that of tools/torch-environment)")
    group = parser.getgroup("the training job's faults and drains (testing/training, -m long)")
    group.addoption(
        "--faults", type=int, default=60, help="the number of random faults; half of them are with --warm (60)"
    )
    group.addoption("--seed", type=int, default=1, help="the seed from which they are drawn (1)")
    group.addoption("--drains", type=int, default=10, help="the number of drains under each framework (10)")
    group.addoption("--hiccups", type=int, default=10, help="the number of hiccups of each kind (10)")
    group = parser.getgroup("the samples under real job controllers (testing/controllers, -m long)")
    group.addoption("--controllers", default="jobset,lws,trainjob,pytorchjob", help="whose samples run (%(default)s)")
    group.addoption("--scenario", action="append", help="only this fault of -k each_fault; may be repeated")
    group.addoption("--fusebox", choices=("with", "without", "both"), default="both", help="which jobs run (both)")
    group = parser.getgroup("unattended jobs (testing/unattended, -m long)")
    group.addoption("--night-faults", type=int, default=25, help="the faults of the bad night, drawn from --seed (25)")
    group.addoption("--cases", default="", help="only these cases of -k side_by_side, with commas between them")


@pytest.fixture(scope="session")
def root():
    """The checkout."""
    return ROOT


@pytest.fixture(
    params=[
        pytest.param(False, marks=pytest.mark.long, id="untimed"),
        pytest.param(True, marks=pytest.mark.measurement, id="timed"),
    ]
)
def bounds_time(request):
    """Makes two cases of a test: a long one, and a measurement that also asserts the bounds on time."""
    return request.param


@pytest.fixture(scope="session")
def version():
    return tool("tools/version")


@pytest.fixture(scope="session")
def agent_home():
    """The folder of the agent that runs outside Kubernetes, with bin/fusebox-agent."""
    return Path(tool("tools/launch/build-agent"))


@pytest.fixture(scope="session")
def fusebox_run():
    tool("run/build")
    return ROOT / "run/target/fusebox-run"


@pytest.fixture(scope="session")
def released_sources(tmp_path_factory):
    """A folder with the clients and fusebox-run of the last release."""
    folder = tmp_path_factory.mktemp("release")
    archive = subprocess.run(["git", "-C", ROOT, "archive", f"--output={folder}/sources.tar", COMMIT, "client", "run"])
    assert archive.returncode == 0, f"release {RELEASE} is not in this clone: run git fetch --unshallow"
    build("tar", "-xf", "sources.tar", cwd=folder)
    return folder


@pytest.fixture(scope="session")
def released_fusebox_run(released_sources):
    built = released_sources / "fusebox-run"
    build(ROOT / "tools/go", "build", "-buildvcs=false", "-o", built, "./cmd/fusebox-run", cwd=released_sources / "run")
    return built


@pytest.fixture(scope="session")
def kubectl_fusebox():
    """The built kubectl plugin."""
    return Path(tool("plugin/build"))


@pytest.fixture(scope="session")
def torch_environment(pytestconfig):
    """The folder of a Python environment with PyTorch."""
    return Path(tool("tools/torch-environment", pytestconfig.getoption("torch")))


@pytest.fixture(scope="session")
def helm():
    """A program that runs helm. Where the machine has none, the embedded cluster's is downloaded."""
    program = ROOT / "tools/helm"
    if subprocess.run([program, "version"], capture_output=True, timeout=60).returncode != 0:
        clients.obtain()
    return program


@pytest.fixture(scope="session")
def promtool():
    try:
        return tool("tools/promtool")
    except subprocess.CalledProcessError:
        give_up = pytest.fail if os.environ.get("CI") == "true" else pytest.skip
        give_up("promtool is missing, and apt-get could not download the package prometheus")


@pytest.fixture(scope="session")
def image_archives():
    """The archive of each image, by the names agent, operator and sample."""
    tool("tools/launch/build-images")
    return IMAGE_ARCHIVES


@pytest.fixture(scope="session")
def node_modules():
    """The folder with the page's linters and axe."""
    return Path(tool("tools/node-environment"))


@pytest.fixture(scope="module")
def browser():
    """Headless Chromium. It ends with the module, because Playwright's event loop would break a later asyncio.run."""
    with headless_browser.chromium() as started:
        yield started


@pytest.fixture
def page(browser):
    with headless_browser.checked_page(browser) as tab:
        yield tab


@pytest.fixture(scope="session")
def axe(node_modules):
    """axe(page) fails on a serious finding about accessibility."""
    return functools.partial(headless_browser.assert_accessible, node_modules)
