"""Runs the Java program that upgrades the operator. Its exit code says whether all its checks passed."""

import subprocess

import pytest
from released_clients import COMMITS

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]
FIRST, *LATER = COMMITS


def test_operator_takes_over_an_unfinished_repair_of_the_first_release_and_rolls_back(root, empty_cluster):
    assert subprocess.run([root / "testing/compat/upgrade", FIRST]).returncode == 0


@pytest.mark.parametrize("release", LATER)
def test_upgrade_and_rollback_of_the_operator_burn_no_group(root, empty_cluster, release):
    assert subprocess.run([root / "testing/compat/upgrade", release, "--rollback-only"]).returncode == 0
