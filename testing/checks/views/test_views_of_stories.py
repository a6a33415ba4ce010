"""What the views say in the written stories of ServiceMoments.java."""

import json
import re

import pytest
from all_views import key_of
from playwright.sync_api import expect

LOST = "was cut off from the network, or its host went down."


@pytest.fixture
def shown(moments, views):
    return views([moment for name, moment in moments.items() if not name.startswith("seed-")])


def test_report_six_minutes_into_a_failure_shows_it_as_ongoing(moments, shown):
    page = shown.report(moments["lost-node-360"])
    expect(page.locator("#summary[data-tone=bad] #headline")).to_have_text(f"store-1 {LOST}")
    expect(page.locator("#incident .badge")).to_have_text("Ongoing")
    expect(page.locator("[data-member=store-1]")).to_have_attribute("data-state", "failed")
    expect(page.locator("main")).not_to_contain_text(re.compile("Past|again after"))


def test_report_of_a_stalled_group_keeps_the_stall_and_its_remedy(moments, shown):
    moment = moments["lost-node-780"]
    page = shown.report(moment)
    expect(page.locator("#summary[data-tone=bad] #headline")).to_have_text("The group needs manual action.")
    expect(page.locator("#summary")).to_contain_text(moment["group"]["status"]["problems"][0]["message"])
    expect(page.locator("#summary")).to_contain_text(f"store-1 {LOST}")


def test_overview_puts_a_member_that_has_just_failed_first_and_in_red(moments, shown):
    names = ["lost-node-30", "rollout-3", "two-failures-560", "rollout-13"]
    page = shown.overview(*(moments[name] for name in names))
    expect(page.locator("[data-group] a")).to_have_text([f"{name}/group" for name in names])
    expect(page.locator("[data-group] .badge").first).to_have_attribute("data-tone", "bad")


def test_incident_names_the_cordon_and_what_blocks_the_next_repair_in_the_open(moments, shown):
    stories = shown.group(moments["lost-node-30"]).locator("#incident > .story")
    expect(stories).to_contain_text(["Fusebox cordoned the node.", "set forceDelete, or fence the node"])


def test_report_of_an_earlier_incident_tells_it_apart_from_the_failure_that_lasts(moments, shown):
    page = shown.report(moments["two-failures-630"], incident=1)
    expect(page.locator("#summary[data-tone=bad] #headline")).to_have_text(f"store-2 {LOST}")
    expect(page.locator("#summary")).to_contain_text("Past incident store-1")
    expect(page.locator("#incident .badge")).to_have_text("Past")
    expect(page.locator("#incident > .story")).to_contain_text("Fusebox cordoned the node.")
    expect(page.locator("[data-state=failed] strong")).to_have_text(["store-2"])


def test_story_of_a_service_ends_with_the_traffic_to_the_failed_pod_and_the_return_of_all(moments, shown):
    moment = moments["two-failures-200"]
    story = re.compile(
        r"2 other members were notified within [\d.]+ s\. Fusebox cordoned the node\. The pod got traffic for [\d.]+ s,"
        r" until Fusebox took it out of its Services\. All members served again after 1 min \d+ s\."
    )
    expect(shown.group(moment).locator("#incident > .story")).to_have_text(story)
    assert story.search(shown.plugin("why", key_of(moment)))


def test_cost_gives_a_service_no_interruption_and_no_goodput(moments, shown):
    key = key_of(moments["two-failures-200"])
    assert shown.plugin("cost", key).startswith("A service goes on when a member fails")
    cost = json.loads(shown.plugin("cost", key, "-o", "json"))
    assert (cost["groups"], cost["services"], cost["total"]["seconds"]) == ([], [key], 0)


def test_fault_between_two_agents_that_reach_the_operator_is_a_broken_link(moments, shown):
    moment = moments["broken-link-40"]
    page = shown.group(moment)
    expect(page.locator("#headline")).to_have_text("store-0 and store-1 lost the link between them.")
    expect(page.locator("[data-state=failed]")).to_have_count(0)
    assert "cut off" not in shown.plugin("why", key_of(moment))


def test_member_of_three_that_reaches_only_the_operator_has_broken_links(moments, shown):
    moment = moments["blocked-member-40"]
    (links,) = (each for each in moment["group"]["status"]["conditions"] if each["type"] == "LinksHealthy")
    assert (links["status"], "cannot reach store-1" in links["message"]) == ("False", True)
    expect(shown.group(moment).locator("#headline")).to_have_text("store-1 could not be reached by some members.")
    assert "cut off" not in shown.plugin("why", key_of(moment))


@pytest.mark.parametrize(("story", "size"), [("rollout", 3), ("rollout-of-pair", 2)])
def test_rollout_causes_no_error_no_advice_on_the_network_and_no_false_count(moments, story, size):
    statuses = [moment["group"]["status"] for name, moment in moments.items() if re.fullmatch(rf"{story}-\d+", name)]
    assert min(status["members"]["selected"] for status in statuses) == size - 1
    assert {problem["severity"] for status in statuses for problem in status.get("problems", [])} == {"Warning"}
    messages = " ".join(condition["message"] for status in statuses for condition in status["conditions"])
    assert set(re.findall(r"All (\d+) members", messages)) == {str(size)}
    assert "network" not in messages
