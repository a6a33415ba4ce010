"""Runs the Java program that upgrades the operator. Its exit code says whether all its checks passed."""

import subprocess

import pytest

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]


def test_operator_takes_over_a_cordoned_node_and_a_spent_budget_of_the_last_release(root, empty_cluster):
    assert subprocess.run([root / "testing/compat/upgrade"]).returncode == 0
