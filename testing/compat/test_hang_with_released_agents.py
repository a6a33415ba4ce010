"""Agents of the last release share a group with today's, in which a member hangs. Builds that release with Maven."""

import time
from pathlib import Path

import pytest
from driver import until
from driver.agents import PATIENT
from driver.host import tool

STEPS = 31
STEP_SECONDS = 0.2


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("hung", ["today", "released"])
@pytest.mark.parametrize("coordinator", ["today", "released"])
def test_agents_of_both_versions_name_the_hung_member_in_the_burn(agent_home, local, coordinator, hung):
    homes = {"released": Path(tool("testing/compat/build"), "agent/target/fusebox-agent"), "today": agent_home}
    # The member with the lowest id coordinates.
    versions = [coordinator, *homes, hung]
    detection = PATIENT | {"hang": {"burnAfterSeconds": 30}}
    agents = local.start([homes[version] for version in versions], detection=detection)
    for step in range(STEPS):
        for agent in agents if step < STEPS - 1 else agents[:-1]:
            assert agent.post("/v1/progress", {"step": step}) == 204
        time.sleep(STEP_SECONDS)  # The pace of the job, from which the agents learn how long a step takes.

    for version, agent in zip(versions, agents):
        cause = until(f"the burn at an agent ({version})", lambda agent=agent: agent.group().get("cause"))
        assert cause["detail"].startswith("MemberHangs"), version
        assert [subject["id"] for subject in cause["subjects"]] == [f"m{len(agents) - 1}"], version
