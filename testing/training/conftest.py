"""Fixtures for the tests that run the training job."""

import tempfile

import pytest
from cluster_job import ClusterJob
from driver import LocalAgents
from loopback_job import LoopbackJob


@pytest.fixture
def cluster_job(torch_environment, job):
    """A job that has not started yet."""
    return ClusterJob(job, torch_environment)


@pytest.fixture
def loopback_job(torch_environment, job_folder, fusebox_run, agent_home):
    """A job that has not started yet."""
    with tempfile.TemporaryDirectory() as scratch, LocalAgents(job_folder) as local:
        yield LoopbackJob(local, fusebox_run, agent_home, torch_environment, scratch)
