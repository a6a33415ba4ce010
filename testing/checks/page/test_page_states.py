"""What the page says about failures, about what it cannot see, and about text that it cannot trust."""

import re

import pytest
import scenes
from playwright.sync_api import expect

CROSSED_BY_A_LINE = """() => {
    const origin = document.querySelector('.lines').getBoundingClientRect();
    const points = [...document.querySelectorAll('.wire')].flatMap(wire =>
        Array.from({length: wire.getTotalLength() / 8}, (_, step) => wire.getPointAtLength(8 * step)));
    return [...document.querySelectorAll('.tile, .node-name')].filter(element => {
        const box = element.getBoundingClientRect();
        const [left, top] = [box.x - origin.x, box.y - origin.y];
        return points.some(({x, y}) => x > left && x < left + box.width && y > top && y < top + box.height);
    }).map(element => element.textContent);
}"""


def test_failed_member_is_named_during_the_incident_and_after_the_recovery(show, page, stream):
    show(scenes.calm())
    expect(page.locator("#headline")).to_have_text("All 6 members are healthy.")
    for message, state, summary in (
        (scenes.failed("Frozen"), "failed", r"^trainer-3 froze\."),
        (scenes.recovered("Frozen"), "back", r"^All 6 members are healthy\.Past incident trainer-3 froze\."),
    ):
        stream.send(message)
        expect(page.locator(f"[data-node=gpu-2] [data-member=trainer-3][data-state={state}]")).to_be_in_viewport()
        expect(page.locator("#summary")).to_have_text(re.compile(summary))
        expect(page.locator("[data-event=FirstNotified]")).to_contain_text("2,310 ms")


def test_problems_of_the_operator_replace_the_green_headline_and_have_their_remedies(show, page):
    show(scenes.wrongly_wrapped())
    expect(page.locator("#summary[data-tone=bad] #headline")).to_contain_text("Container trainer holds the devices")
    expect(page.locator(".remedy")).to_contain_text(["default-container: trainer.", "Remove it."])


def test_pace_of_a_slower_job_stands_first_and_gives_way_to_a_failure(show, page, stream):
    show(scenes.slower())
    expect(page.locator("#summary + #pace dd:not(.meaning)")).to_have_text(["1.2 s", "1.5 s", "12 min", "30 min"])
    expect(page.locator("[data-suspect]")).to_contain_text(["trainer-3 on gpu-2 · Degraded link", "New node"])
    expect(page.locator("#pace code")).to_have_text("kubectl fusebox resume ml/trainer")
    expect(page.locator("#summary")).to_contain_text("Goodput95 %")
    failed = scenes.failed()
    scenes.status_of(failed)["pace"] = scenes.status_of(scenes.slower())["pace"]
    stream.send(failed)
    expect(page.locator("#life + #pace")).to_be_visible()
    stream.send(scenes.calm())
    expect(page.locator("#pace")).to_have_count(0)


def test_overview_shows_what_slowdowns_have_cost_beside_the_time_lost(show, page):
    show(scenes.slower(), "")
    expect(page.locator("[data-group] td").last).to_have_text("30 min in slowdowns")
    expect(page.locator("#summary")).to_contain_text("Lost to slowdowns30 min")


def test_lines_of_waiting_members_cross_no_tile_and_no_name(show, page):
    show(scenes.hanging(29, 3))
    expect(page.locator("[data-line=waits]")).to_have_count(28)
    assert page.evaluate(CROSSED_BY_A_LINE) == []


def test_page_without_groups_says_why_and_goes_on_when_they_appear(show, page, stream):
    show(scenes.empty(), "")
    expect(page.locator("#headline")).to_have_text("There are no FailureGroups in this cluster.")
    reasons = {"NoCRD": "not installed", "GroupsForbidden": "may not read", "Unauthorized": "your login"}
    for code, words in reasons.items():
        stream.send(scenes.empty(code))
        expect(page.locator("#headline")).to_contain_text(words)
    stream.send(scenes.overview())
    expect(page.locator("#headline")).to_have_text("3 of 9 groups need attention.")


def test_of_a_thousand_nodes_the_worst_are_shown_and_the_rest_on_request(show, page):
    show(scenes.overview() | scenes.node_records(1000), "")
    expect(page.locator("#node-records .card-head")).to_contain_text("1 closed, 1 avoided, 998 open")
    expect(page.locator("[data-record] .badge")).to_have_text(["Closed", "Avoided"] + ["Open"] * 6)
    page.get_by_role("button", name="Show all 1,000").click()
    expect(page.locator("[data-record=gpu-9] summary")).to_contain_text("annotation fusebox.dev/record is damaged")


def test_lost_connection_marks_the_last_state_and_ends_by_itself(show, page, stream):
    show(scenes.recovered())
    expect(page.locator("#save")).to_be_visible()
    with page.expect_response(lambda response: response.status == 503):
        stream.send(None)
    expect(page.locator("[data-notice=Disconnected]")).to_be_visible()
    expect(page.locator("#summary")).to_contain_text("Last known state")
    expect(page.locator("[data-phi], #save")).to_have_count(0)
    stream.send(scenes.failed())
    expect(page.locator("#headline")).to_have_text("trainer-3 was killed.")
    expect(page.locator("[data-notice]")).to_have_count(0)


def test_missing_rights_are_named_and_the_rest_is_shown(show, page, stream):
    show(scenes.view_role(scenes.broken_link()))
    expect(page.locator("[data-notice=ViewsForbidden]")).to_contain_text("pods/proxy")
    expect(page.locator("[data-member][data-state=healthy]:not([data-phi])")).to_have_count(6)
    expect(page.locator("[data-line=broken]")).to_have_count(1)
    stream.send(scenes.failed() | {"pods": {}, "views": {}, "notices": [{"code": "PodsForbidden"}]})
    expect(page.locator("[data-notice=PodsForbidden]")).to_contain_text("may not list pods")
    expect(page.locator("[data-member]")).to_have_text(["trainer-3Killed"])


def test_suspicion_of_a_new_fault_hides_the_past_incident(show, page):
    show(scenes.recovered("Crashed") | {"views": scenes.failed("Frozen")["views"]})
    expect(page.locator("#headline")).to_have_text("trainer-3 is suspected.")
    expect(page.locator("#summary")).not_to_contain_text("crashed")


def test_refusal_of_the_demo_goes_away(show, page):
    page.clock.install()
    show(scenes.demo(scenes.calm()), "")
    page.locator("[data-action=kill]").click()
    expect(page.locator(".demo")).to_contain_text("Refused")
    page.clock.run_for(5000)
    assert "Refused" not in page.locator(".demo").inner_text()


def test_names_that_differ_only_in_their_middle_stay_apart(show, page):
    message = scenes.recovered()
    for rank, pod in enumerate(message["pods"][scenes.KEY]):
        pod.update(
            name=f"pretraining-workers-{rank}-of-the-team",
            node=f"ip-10-0-1-17{rank // 2}.eu-central-1.compute.internal",
        )
    show(message)
    expect(page.locator(".node-name")).to_have_text([f"ip-10-0-1-17{node}.eu…" for node in range(3)])
    assert len(set(page.locator(".tile strong").all_inner_texts())) == 6
    page.set_viewport_size({"width": 320, "height": 640})
    names = page.locator(".incidents span, .node-name, .tile strong")
    assert names.evaluate_all("all => all.filter(each => each.scrollWidth > each.clientWidth + 1).length") == 0


def test_phone_shows_a_members_details_and_the_banner_of_a_lost_server_without_scrolling(show, page, stream):
    page.set_viewport_size({"width": 320, "height": 640})
    show(scenes.recovered())
    page.locator("[data-member=trainer-0]").click()
    expect(page.locator("#member h3")).to_be_in_viewport()
    page.locator("#conditions summary").click()
    lines = (
        "cell => { const range = new Range(); range.selectNodeContents(cell); return range.getClientRects().length }"
    )
    assert page.locator("#conditions td").first.evaluate(lines) == 1
    stream.send(None)
    expect(page.locator("[data-notice=Disconnected]")).to_be_in_viewport()


def test_stored_incident_with_only_a_cause_shows_that(show, page):
    show(scenes.causes_only())
    expect(page.locator("#incident")).to_contain_text("Unreachable trainer-3 (4 of 5 votes)")
    expect(page.locator("#life .work")).to_have_count(0)


@pytest.mark.parametrize(
    "view, places",
    [
        ("hostile-group", ["#first-error", "#pauses", "#hang", "#pace", "header"]),
        ("hostile-overview", ["#lost-jobs", "#lost-nodes", "#node-records"]),
    ],
)
def test_markup_escapes_and_long_lines_stay_text(view, places, show, page):
    show(*scenes.VIEWS[view])
    for place in places:
        expect(page.locator(place)).to_contain_text(scenes.MARKUP + r"\x1b[31m\u202e" + "W" * 2048)
    expect(page.locator("body img, body script")).to_have_count(0)
    expect(page.locator("#summary")).to_be_in_viewport(ratio=1)
