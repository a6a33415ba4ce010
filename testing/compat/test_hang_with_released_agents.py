"""Agents of earlier releases share a group with today's, which detect a hang. Builds each release with Maven."""

import itertools
import time

import pytest
from driver import until
from driver.agents import PATIENT
from driver.host import tool
from released_clients import COMMITS, ROOT

STEPS = 31
STEP_SECONDS = 0.2


def agent_of(release):
    return ROOT / tool("testing/compat/build", release) / "agent/target/fusebox-agent"


@pytest.mark.long
@pytest.mark.timeout(3600)
def test_agents_of_every_release_name_the_hung_member_in_the_burn(agent_home, local):
    def detection(home):
        # The first releases reject this key in a roster file.
        return PATIENT | ({"hang": {"burnAfterSeconds": 30}} if home == agent_home else {})

    homes = [*map(agent_of, COMMITS), *[agent_home] * 3]
    agents = local.start(homes, detection=detection)
    for step in range(STEPS):
        for agent in agents if step < STEPS - 1 else agents[:-1]:
            assert agent.post("/v1/progress", {"step": step}) == 204
        time.sleep(STEP_SECONDS)  # The pace of the job, from which the agents learn how long a step takes.

    for release, agent in itertools.zip_longest(COMMITS, agents, fillvalue="today"):
        cause = until(f"the burn at the agent of {release}", lambda agent=agent: agent.group().get("cause"))
        assert cause["detail"].startswith("MemberHangs"), release
        assert [subject["id"] for subject in cause["subjects"]] == [f"m{len(agents) - 1}"], release
