"""What the probe costs a rank with a recorder of 20 000 entries and four groups of 16 384 ranks."""

import re

import pytest
from driver import ROOT


@pytest.mark.measurement
def test_probe_takes_at_most_a_hundredth_of_a_job_that_pauses_every_minute(
    local, agent_home, fusebox_run, torch_environment, report
):
    program = [torch_environment / "bin/python3", ROOT / "testing/training/job/large_recorder.py"]
    agent, _ = local.start([agent_home] * 2)
    run = agent.start(
        [fusebox_run, "--watch-ranks", "--restarts=0", "--wait-for-all=false", "--", *program],
        "run",
        TORCH_FR_BUFFER_SIZE=20_000,
        GLOO_SOCKET_IFNAME="lo",
    )
    assert run.popen.wait(900) == 0, run.output()
    share = float(re.search(r"share (\S+)", run.output())[1])
    report(f"the probe takes {share:.2%} of the rank's time")
    assert share <= 0.01
