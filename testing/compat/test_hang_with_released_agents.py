"""Agents of earlier releases share a group with today's, in which a member hangs. Builds each release with Maven."""

import time

import pytest
from driver import until
from driver.agents import PATIENT
from driver.host import tool
from released_clients import COMMITS, ROOT

STEPS = 31
STEP_SECONDS = 0.2
WITHOUT_HANG_DETECTION = ["0.1.0-alpha", "0.1.0"]


def agent_of(release):
    return ROOT / tool("testing/compat/build", release) / "agent/target/fusebox-agent"


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("coordinator", ["today", *(each for each in COMMITS if each not in WITHOUT_HANG_DETECTION)])
def test_agents_of_every_release_name_the_hung_member_in_the_burn(agent_home, local, coordinator):
    homes = {release: agent_of(release) for release in COMMITS} | {"today": agent_home}

    def detection(home):
        rejects_the_key = any(home == homes[release] for release in WITHOUT_HANG_DETECTION)
        return PATIENT if rejects_the_key else PATIENT | {"hang": {"burnAfterSeconds": 30}}

    # The member with the lowest id coordinates.
    releases = [coordinator, *COMMITS, "today", "today"]
    agents = local.start([homes[release] for release in releases], detection=detection)
    for step in range(STEPS):
        for agent in agents if step < STEPS - 1 else agents[:-1]:
            assert agent.post("/v1/progress", {"step": step}) == 204
        time.sleep(STEP_SECONDS)  # The pace of the job, from which the agents learn how long a step takes.

    for release, agent in zip(releases, agents):
        cause = until(f"the burn at the agent of {release}", lambda agent=agent: agent.group().get("cause"))
        assert cause["detail"].startswith("MemberHangs"), release
        assert [subject["id"] for subject in cause["subjects"]] == [f"m{len(agents) - 1}"], release
