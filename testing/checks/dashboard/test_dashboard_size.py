"""A cluster with 500 groups, one of which has 1000 members."""

import math
import time

import pytest
import scenes
from driver import until
from fake_jobs import add_group, add_job, polled_agents
from playwright.sync_api import expect
from running_dashboard import notice

# Ends after the frame that has that many elements.
UNTIL_DRAWN = """async ([selector, count]) => {
  while (document.querySelectorAll(selector).length < count) await new Promise(requestAnimationFrame);
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
}"""


@pytest.fixture(autouse=True)
def large_cluster(api):
    add_job(api, scenes.failed("Frozen", 1000, 8))
    for number in range(499):
        add_group(api, f"team-{number % 20}/job-{number}", scenes.recovered()["groups"][scenes.KEY])


@pytest.mark.parametrize("bound", [math.inf, pytest.param(2, marks=pytest.mark.measurement)])
@pytest.mark.parametrize(("route", "kind", "count"), [("#/", "group", 500), ("#/ml/trainer", "member", 1000)])
def test_large_view_is_drawn_soon_after_the_command_starts(route, kind, count, bound, dashboard, page, capsys):
    began = time.monotonic()
    page.goto(dashboard() + route)
    page.evaluate(UNTIL_DRAWN, [f"[data-{kind}]", count])
    seconds = time.monotonic() - began
    with capsys.disabled():
        print(f"\n{count} {kind}s were drawn {seconds:.2f} s after the command started")
    assert seconds < bound


def test_overview_polls_no_agent_and_a_group_of_1000_polls_64_with_the_failed_one(api, dashboard, page):
    page.goto(dashboard())
    expect(page.locator("[data-group]").first).to_have_attribute("data-group", "ml/trainer")
    assert polled_agents(api) == []

    page.locator("[data-group] a").first.click()
    expect(notice(page, "ViewsSampled")).to_contain_text("64 agents")
    until("three rounds of polls", lambda: len(polled_agents(api)) >= 3 * 64)
    assert len(set(polled_agents(api))) == 64
    assert scenes.VICTIM in polled_agents(api)
