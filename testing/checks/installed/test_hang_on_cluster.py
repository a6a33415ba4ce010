"""Follows one hang on the embedded cluster, from the kernel to the restart. It needs no PyTorch."""

import json

import pytest
from driver.manifests import PATIENT
from group import API, Group, named


@pytest.fixture
def group(installed):
    """Six ranks under fusebox-run that exchange data."""
    with Group(
        "check", ["server"], PATIENT, supervisor=["--on-hang", 'echo "stack of $(cat /proc/$FUSEBOX_PID/comm)"']
    ) as job:
        job.until_progressing()
        # The condition needs only half of the ranks to have steady traffic, and the test needs all of them.
        steps = max(int(step) for _, _, step in job.log("step")) + 50
        job.until("50 more steps", lambda: any(int(step) >= steps for _, _, step in job.log("step")))
        yield job


@pytest.mark.long
def test_hung_rank_is_named_and_is_restarted_only_after_the_pause_of_its_group_ends(cluster, group):
    def plugin(command):
        return cluster.kubectl("fusebox", command, "rank", "-n", group.namespace)

    def hang_seconds():
        return json.loads(cluster.output(*group.curl(f"{API}/groups/rank"))).get("hang", {}).get("seconds", 0)

    cluster.output(*group.curl("-d", '{"step": 41230}', f"{API}/progress"))
    began = group.hang(3, "pipe")
    report = group.until("the agent's event", lambda: group.seen("hang-detected", began))[0]
    assert named(report) == [3]

    group.until("the diagnosis", lambda: group.status().get("hang", {}).get("output"))
    group.until("an Event", lambda: group.kubectl("get", "events", "--field-selector=reason=MemberHangs", "-o", "name"))
    why = plugin("why")
    assert "5 members wait for rank-3. It is blocked reading a pipe." in why
    assert "hangs pipe" in why
    assert "stack of python3" in why
    table = group.kubectl("get", "fgrp", "-o", "wide")
    assert "41230" in table
    assert "MemberHangs" in table

    plugin("pause")
    group.patch_group(detection={"hang": {"burnAfterSeconds": 3}})
    later = hang_seconds() + 4
    group.until("the hang to go on", lambda: group.seen("fuse-burnt") or hang_seconds() > later)
    assert group.seen("fuse-burnt") == []

    plugin("resume")
    group.until("the restart", lambda: group.working_since(began) and group.seen("hang-ended", began))
    assert "Signal rank-3 (MemberHangs: No progress for" in plugin("why")
