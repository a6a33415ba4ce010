"""The example of the driver's README, and the timeline that it leaves."""

import pytest
from driver.fixtures import with_and_without_fusebox
from driver.manifests import STAY, TRAINING, pair_of

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("injection")]


@with_and_without_fusebox
@pytest.mark.rotating("set-ups", cases=3)
def test_peer_of_a_killed_pod_starts_again_only_with_fusebox(job):
    job.apply([pair_of("StatefulSet", "set", f"echo working; {STAY}", TRAINING, podManagementPolicy="Parallel")])
    job.until("both programs", lambda: len(job.logs.lines("working")) == 2)
    fault = job.fault("kill", "set-1")
    again = {"set-0", "set-1"} if job.fusebox else {"set-1"}
    job.until("the restart", lambda: {line.pod for line in job.logs.lines("working", after=fault.at)} == again)

    before, after = job.timeline().split(f"FAULT kill pod/{job.namespace}/set-1")
    assert "event set-1: Scheduled" in before and "set-1/program: working" in after
    assert ("s  group set" in after) == job.fusebox
