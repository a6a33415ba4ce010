"""The records of nodes, from the API server to the page."""

import json

from playwright.sync_api import expect


def test_node_is_followed_from_closed_to_avoided_to_cleared_also_without_groups(api, dashboard, page):
    taint = {"key": "fusebox.dev/unreachable", "value": "true", "effect": "NoSchedule"}
    node = api.add("nodes", "gpu-7", spec={"taints": [taint]})
    entries = [{"at": "2026-01-01T00:00:00Z", "what": what, "group": "ml/train"} for what in ("Left", "Crash")]
    node["metadata"]["annotations"] = {"fusebox.dev/record": json.dumps(entries)}
    page.goto(dashboard())
    expect(page.locator("[data-record=gpu-7] .badge")).to_have_text("Closed")
    page.locator("[data-record] summary").click()
    expect(page.locator("[data-record] li")).to_contain_text(["A pod was moved away", "A command crashed"])
    expect(page.get_by_text("kubectl taint node gpu-7 fusebox.dev/unreachable-")).to_be_visible()

    taint["effect"] = "PreferNoSchedule"
    api.changed("nodes", node)
    expect(page.locator("[data-record=gpu-7] .badge")).to_have_text("Avoided")

    node["spec"], node["metadata"]["annotations"] = {}, {}
    api.changed("nodes", node)
    expect(page.locator("#node-records")).to_have_count(0)
