"""The page says what is missing, and recovers without a reload."""

import pytest
import scenes
from fake_jobs import add_group, add_job
from playwright.sync_api import expect
from running_dashboard import notice, open_offline, save_report


def test_page_follows_a_cluster_from_no_crd_over_no_groups_to_a_group_and_its_deletion(api, dashboard, page):
    api.state["has_crd"] = False
    page.goto(dashboard())
    expect(notice(page, "NoCRD")).to_contain_text("Fusebox is not installed")

    api.state["has_crd"] = True
    expect(notice(page, "NoGroups")).to_contain_text("There are no FailureGroups")

    group = add_job(api, scenes.calm())
    page.locator("[data-group] a").click()
    expect(page.locator("[data-phi]")).to_have_count(6)
    expect(notice(page)).to_have_count(0)

    api.delete("failuregroups", group)
    expect(notice(page, "GroupMissing")).to_contain_text("This group does not exist")


def test_page_reports_a_lost_cluster_and_then_shows_what_happened_meanwhile(api, dashboard, page, tmp_path):
    group = add_job(api, scenes.recovered("Frozen"))
    page.goto(dashboard("ml/trainer"))
    expect(page.locator("[data-phi]")).to_have_count(6)

    api.stop()
    expect(notice(page, "ClusterUnreachable")).to_contain_text("The cluster does not answer")
    expect(page.locator("[data-member]")).to_have_count(6)
    saved_in_outage = save_report(page, tmp_path)

    group["status"] = scenes.status_of(scenes.failed("Killed"))
    api.start()
    expect(page.locator("#headline")).to_contain_text("trainer-3 was killed")
    expect(notice(page)).to_have_count(0)

    open_offline(page, saved_in_outage)
    expect(page.locator("#summary")).to_contain_text("trainer-3 froze")
    expect(notice(page)).to_have_text("When this report was saved: The cluster does not answer.")


def test_page_and_report_say_so_while_no_operator_is_ready(api, dashboard, page, tmp_path):
    add_job(api, scenes.recovered())
    page.goto(dashboard("ml/trainer"))
    expect(page.locator("#summary")).to_have_attribute("data-tone", "good")
    operator = api.state["deployments"][0]

    operator["status"] = {}
    api.changed("deployments", operator)
    expect(notice(page, "NoOperator")).to_contain_text("the status may be out of date")
    expect(page.locator("#summary[data-tone=idle]")).to_contain_text("Last known state")
    expect(page.locator("[data-phi]")).to_have_count(6)
    saved = save_report(page, tmp_path)

    operator["status"] = {"readyReplicas": 1}
    api.changed("deployments", operator)
    expect(notice(page)).to_have_count(0)
    open_offline(page, saved)
    expect(notice(page, "NoOperator")).to_be_visible()


def test_dashboard_that_starts_without_a_cluster_shows_the_groups_once_it_answers(api, dashboard, page):
    add_job(api, scenes.calm())
    api.stop()
    page.goto(dashboard())
    expect(notice(page, "ClusterUnreachable")).to_contain_text("connection refused")
    api.start()
    expect(page.locator("[data-group]")).to_have_count(1)


@pytest.mark.parametrize(("resource", "code"), [("failuregroups", "GroupsForbidden"), ("pods", "PodsForbidden")])
def test_page_names_a_missing_right_until_it_is_granted(resource, code, api, dashboard, page):
    add_job(api, scenes.calm())
    api.state["forbidden"] = [resource]
    page.goto(dashboard("ml/trainer"))
    expect(notice(page, code)).to_contain_text("may not")
    api.state["forbidden"] = []
    expect(page.locator("[data-member]")).to_have_count(6)
    expect(notice(page)).to_have_count(0)


@pytest.mark.parametrize(("options", "groups"), [([], 2), (["-A"], 2), (["-n", "ml"], 1)])
def test_overview_covers_all_namespaces_unless_one_is_given(options, groups, api, dashboard, page):
    add_group(api, "other/job", add_job(api, scenes.calm()))
    page.goto(dashboard(*options))
    expect(page.locator("[data-group]")).to_have_count(groups)


def test_stored_incident_with_only_a_cause_names_the_member_until_the_status_has_a_timeline(api, dashboard, page):
    group = add_job(api, scenes.causes_only())
    page.goto(dashboard("ml/trainer"))
    expect(page.locator("#incident")).to_contain_text("Unreachable trainer-3")

    group["status"] = scenes.status_of(scenes.recovered())
    api.changed("failuregroups", group)
    expect(page.locator("[data-event=FirstNotified]")).to_be_visible()


def test_tenants_overview_says_so_while_the_agents_reach_no_operator(api, dashboard, page):
    add_job(api, scenes.calm())
    api.state |= {"own_namespace": "ml", "current_namespace": "ml"}
    api.state["metrics"] = dict.fromkeys(api.state["views"], "fusebox_operator_attached 0.0\n")
    page.goto(dashboard())
    expect(notice(page, "NoOperator")).to_be_visible()
