"""Fixtures for the tests of unattended jobs."""

import contextlib

import pytest
from driver.cluster import ONE_OPERATOR, OPERATOR_NODE
from embedded import cgroups
from testbed import Testbed


@pytest.fixture(scope="module")
def node_count():
    return 11


@pytest.fixture(scope="module")
def large_cluster(cluster, node_count):
    """A cluster of another size is replaced for these tests."""
    before = cluster.node_count()
    if before != node_count:
        cluster.start(node_count)
    cluster.add_controllers("jobset")
    # With the share of one node among so many, the operator would fail to renew its Lease while pods start.
    for cgroup in cgroups.CONTROL_PLANE, f"{cgroups.TREE}/{OPERATOR_NODE}":
        cgroups.favour(cgroup, shares=8)
    yield cluster
    if before != node_count:
        cluster.start(before)


@pytest.fixture(scope="class")
def installed_for_unattended(large_cluster, empty_cluster):
    """The operator has only the rights that unattended.namespaces grants."""
    large_cluster.install(ONE_OPERATOR, large_cluster.reserve_unattended(jobs=32))


@pytest.fixture
def bed(cluster, installed_for_unattended, job_folder, report):
    cluster.until_warm()
    with contextlib.closing(Testbed(cluster, job_folder, report)) as made:
        yield made
