"""Each fixture brings the cluster into a known state, whatever an earlier case left. No cluster is up afterwards."""

import os

import pytest
from cluster_driver import ClusterDriver
from embedded import prerequisites


@pytest.fixture(scope="session")
def driver(tmp_path_factory):
    assert os.geteuid() == 0, "the tests of the embedded cluster need root"
    prerequisites.check()
    driver = ClusterDriver(tmp_path_factory.mktemp("cluster"))
    driver.cluster("build")
    yield driver
    driver.cluster("down")


@pytest.fixture
def no_cluster(driver):
    """The driver, on a host without a cluster."""
    driver.cluster("down")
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
