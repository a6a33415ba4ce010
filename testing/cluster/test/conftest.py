"""Each fixture brings the cluster into a known state, whatever an earlier case left. No cluster is up afterwards."""

import pytest
from counting_pods import CountingCluster


@pytest.fixture(scope="session")
def driver(tmp_path_factory):
    driver = CountingCluster(tmp_path_factory.mktemp("cluster"))
    driver.control("build")
    yield driver
    driver.control("down")


@pytest.fixture
def no_cluster(driver):
    """The driver, on a host without a cluster."""
    driver.control("down")
    return driver


@pytest.fixture
def running(driver):
    """The driver, with a healthy cluster of three nodes."""
    driver.up()
    return driver


@pytest.fixture
def pods(running):
    """The pods one and two on node1, and three on node2."""
    return running.pods()
