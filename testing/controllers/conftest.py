"""Fixtures for the tests under real job controllers."""

import contextlib
import re
import shutil
import threading

import pytest
import python_image
from bench import OPERATOR_NODE, Bench
from cluster_client import until
from installed.conftest import busybox, kube  # noqa: F401
from samples import SAMPLES


@pytest.fixture(scope="class")
def installed(kube, busybox, tmp_path_factory):  # noqa: F811
    """A cluster with the samples' image, and with an operator that may repair pods."""
    for archive in python_image.write(tmp_path_factory.mktemp("image")):
        kube.output("./fusebox", "cluster", "load", str(archive))
    kube.install(rf"--set=podActions.enabled=true,replicas=1,nodeSelector.kubernetes\.io/hostname={OPERATOR_NODE}")
    trial = ["run", "trial", "--image=none", "--labels=fusebox.dev/group=training", "--dry-run=server", "--output=json"]
    until("the API server to inject the agent", lambda: "fusebox-agent" in kube.kubectl(*trial))
    return kube


@pytest.fixture
def bench(installed, root, request, capsys):
    """Its folder holds times, logs and objects until the same case runs again."""
    folder = root / "target/controllers" / re.sub(r"\W+", "-", request.node.name).strip("-")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    printing = threading.Lock()

    def print_line(line):
        with printing, capsys.disabled():
            print(f"\n{line}", end=" ", flush=True)

    print(f"the logs are in {folder}")
    with contextlib.closing(Bench(installed, folder, print_line)) as made:
        yield made


@pytest.fixture
def jobs(bench, pytestconfig):
    """The jobs that --controllers and --fusebox select. They have not started yet."""
    names = pytestconfig.getoption("controllers").split(",")
    if unknown := set(names) - SAMPLES.keys():
        pytest.exit(f"--controllers: there is no sample for {', '.join(unknown)}; give some of {','.join(SAMPLES)}")
    bench.need(*names)
    variants = {"with": [True], "without": [False], "both": [True, False]}[pytestconfig.getoption("fusebox")]
    return [bench.job(name, fusebox) for name in names for fusebox in variants]
