"""Each fixture brings the cluster into a known state, whatever an earlier case left. No cluster is up afterwards."""

import pytest
from counting_pods import CountingCluster


@pytest.fixture(scope="session")
def counting(tmp_path_factory):
    counting = CountingCluster(tmp_path_factory.mktemp("cluster"))
    counting.control("build")
    yield counting
    counting.control("down")


@pytest.fixture
def no_cluster(counting):
    """The driver, on a host without a cluster."""
    counting.control("down")
    return counting


@pytest.fixture
def running(counting):
    """The driver, with a healthy cluster of three nodes."""
    counting.up()
    return counting


@pytest.fixture
def pods(running):
    """The pods one and two on node1, and three on node2."""
    return running.pods()
