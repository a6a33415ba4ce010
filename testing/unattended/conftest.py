"""Fixtures for the tests of unattended jobs."""

import contextlib
import time

import pytest
from driver.cluster import ONE_OPERATOR, OPERATOR_NODE
from embedded import cgroups
from testbed import NODE_COUNT, Testbed


@pytest.fixture(scope="module")
def large_cluster(cluster):
    """A cluster of another size is replaced for these tests."""
    before = cluster.node_count()
    if before != NODE_COUNT:
        cluster.start(NODE_COUNT)
    cluster.add_controllers("jobset", "lws", "trainjob", "pytorchjob")
    # With the share of one node among so many, the operator would fail to renew its Lease while pods start.
    for cgroup in cgroups.CONTROL_PLANE, f"{cgroups.TREE}/{OPERATOR_NODE}":
        cgroups.favour(cgroup, shares=8)
    yield cluster
    if before != NODE_COUNT:
        cluster.start(before)


@pytest.fixture(scope="class")
def installed_for_unattended(large_cluster, empty_cluster):
    """The operator has only the rights that unattended.namespaces grants."""
    large_cluster.install(ONE_OPERATOR, large_cluster.reserve_unattended(jobs=32))
    time.sleep(60)  # A new leader repairs nothing for that long.
    return large_cluster


@pytest.fixture
def bed(installed_for_unattended, job_folder, report):
    with contextlib.closing(Testbed(installed_for_unattended, job_folder, report)) as made:
        yield made
