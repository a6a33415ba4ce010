"""Fixtures for the tests under real job controllers."""

import contextlib
from pathlib import Path

import pytest
import python_image
from bench import Bench
from driver.host import tool
from samples import SAMPLES


@pytest.fixture(scope="session")
def sample_images(cluster, tmp_path_factory):
    cluster.load(*python_image.write(tmp_path_factory.mktemp("image")))


@pytest.fixture(scope="session")
def vllm():
    return Path(tool("tools/vllm-environment"))


@pytest.fixture
def bench(installed, sample_images, job_folder, report):
    with contextlib.closing(Bench(installed, job_folder, report)) as made:
        yield made


@pytest.fixture
def jobs(bench, pytestconfig):
    """The jobs that --controllers and --fusebox select. They have not started yet."""
    names = pytestconfig.getoption("controllers").split(",")
    if unknown := set(names) - SAMPLES.keys():
        pytest.exit(f"--controllers: there is no sample for {', '.join(unknown)}; give some of {','.join(SAMPLES)}")
    bench.cluster.add_controllers(*names)
    variants = {"with": [True], "without": [False], "both": [True, False]}[pytestconfig.getoption("fusebox")]
    return [bench.job(name, fusebox) for name in names for fusebox in variants]
