"""Today's agents replace those of each release, one by one. The program's exit code says whether its checks passed."""

import subprocess

import pytest
from released_clients import COMMITS

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]


@pytest.mark.parametrize("release", COMMITS)
def test_group_survives_a_rolling_update_of_its_agents(root, agent_home, release):
    assert subprocess.run([root / "testing/compat/run", release]).returncode == 0
