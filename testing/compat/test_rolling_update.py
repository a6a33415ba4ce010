"""Today's agents replace those of the last release. The program's exit code says whether its checks passed."""

import subprocess

import pytest

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]


def test_group_survives_a_rolling_update_of_its_agents(root, agent_home):
    assert subprocess.run([root / "testing/compat/run"]).returncode == 0
