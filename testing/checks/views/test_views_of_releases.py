"""The statuses that earlier releases have stored still open in the page, with each incident."""

import json

from driver.host import ROOT


def stored_moments():
    for file in sorted(ROOT.glob("testing/stored/*/objects/*.json")):
        for number, (path, group) in enumerate(json.loads(file.read_text()).items()):
            if "/failuregroups/" in f"/{path}" and group.get("status", {}).get("incidents"):
                group["spec"]["selector"].setdefault("matchLabels", {})
                name = f"{file.parts[-3]}-{file.stem}-{number}"
                yield {"name": name, "now": "2027-01-01T00:00:00Z", "group": group, "pods": []}


def test_report_of_each_stored_incident_has_its_record_and_calls_no_unready_group_healthy(views):
    moments = list(stored_moments())
    assert moments
    shown = views(moments)
    for moment in moments:
        status = moment["group"]["status"]
        unready = any((each["type"], each["status"]) == ("Ready", "False") for each in status["conditions"])
        for index, incident in enumerate(status["incidents"]):
            page = shown.report(moment, index)
            assert incident.get("message", incident.get("cause")) in page.locator("#incident").text_content()
            assert not unready or page.locator("#summary").get_attribute("data-tone") != "good", moment["name"]
