"""Fixtures for the tests that run the training job."""

import contextlib
import re
import shutil

import pytest
from cluster_job import ClusterJob
from installed.conftest import busybox, kube  # noqa: F401
from loopback_job import LoopbackJob


@pytest.fixture
def job_folder(root, request):
    """Holds the job's checkpoint and all logs. It stays until the same case runs again."""
    folder = root / "target/training" / re.sub(r"\W+", "-", request.node.name).strip("-")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


@pytest.fixture
def report(capsys):
    """Prints a line at once, also while pytest captures the output."""

    def print_line(line):
        with capsys.disabled():
            print(f"\n{line}", end=" ", flush=True)

    return print_line


@pytest.fixture
def cluster_job(torch_environment, job_folder, kube, busybox):  # noqa: F811
    """A job that has not started yet, on a cluster without Fusebox."""
    with contextlib.closing(ClusterJob(job_folder, kube, torch_environment)) as job:
        yield job


@pytest.fixture
def loopback_job(torch_environment, job_folder, fusebox_run, agent_home):
    """A job that has not started yet."""
    with contextlib.closing(LoopbackJob(job_folder, fusebox_run, agent_home, torch_environment)) as job:
        yield job
