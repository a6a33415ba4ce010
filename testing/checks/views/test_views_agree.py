"""At random moments of simulated runs, all views give the same answer, and it fits what the members really do."""

import json
import re
from collections import Counter

import pytest
from all_views import key_of, record

JOB_WORDS = re.compile(r"\b(jobs?|ranks?|steps?|goodput|time lost|fusebox-run)\b", re.IGNORECASE)
TONES = {"Error": {"bad"}, "Warning": {"warn", "idle"}, "": {"good", "idle"}}
READ = """(row) => {
  const headline = document.querySelector(row ? "[data-group] p" : "#headline").textContent;
  const tone = document.querySelector(row ? "[data-group] .badge" : "#summary").dataset.tone;
  const nodes = document.createTreeWalker(document.querySelector(row ? "[data-group]" : "main"), NodeFilter.SHOW_TEXT);
  let text = "";
  while (nodes.nextNode()) text += nodes.currentNode.data + " ";
  const count = (selector) => document.querySelectorAll(selector).length;
  return { headline, tone, text, failed: count("[data-state=failed], #incident [data-tone=bad]") };
}"""


def faults_of(moment, views, status_row):
    status, key = moment["group"]["status"], key_of(moment)
    # kubectl get prints these two fields.
    first = status.get("problems", [{}])[0]
    severity, headline = first.get("severity", ""), first.get("headline", "")
    why = views.plugin("why", key)
    pages = {
        "overview": views.overview(moment).evaluate(READ, True),
        "group": views.group(moment).evaluate(READ, False),
        "report": views.report(moment).evaluate(READ, False),
    }
    if not " ".join(status_row.split()).endswith(f"{severity} {headline}".strip()):
        yield f"status says {status_row}"
    if first and not why.startswith(f"{key} now: {severity}: {headline}\n"):
        yield f"why begins with {why.splitlines()[0]}"
    for name, page in pages.items():
        if page["tone"] not in TONES[severity] or page["headline"] != (headline or pages["group"]["headline"]):
            yield f"the {name} says {page['tone']}: {page['headline']}"
        if moment["truth"] == "MEMBER_DOWN" and not (first.get("condition") and page["tone"] != "good"):
            yield f"a member is down, but the {name} says {page['headline']}"
        if moment["truth"] == "ALL_SERVE" and (page["failed"] or (first.get("condition") and severity == "Error")):
            yield f"all members serve, but the {name} says {page['headline']}"
    if moment["truth"] == "MEMBER_DOWN" and "In that incident" in pages["report"]["text"] and severity == "Error":
        yield "a member is down, but the report's figure is that of a past incident"
    if status["type"] == "ClusteredService":
        texts = [why, views.plugin("cost", key), *(page["text"] for page in pages.values())]
        yield from (f"a view of a service says {word}" for word in set(JOB_WORDS.findall(" ".join(texts))))


def check(moments, views):
    drawn = [moment for name, moment in moments.items() if name.startswith("seed-")]
    shown = views(drawn)
    rows = {row.split()[0]: row for row in shown.plugin("status").splitlines()}
    faults = {moment["name"]: list(faults_of(moment, shown, rows[moment["name"]])) for moment in drawn}
    counts = Counter((moment["group"]["status"]["type"], moment["truth"]) for moment in drawn)
    print(f"\n{len(drawn)} moments: {sorted(counts.items())}")
    assert not any(faults.values()), json.dumps({name: found for name, found in faults.items() if found}, indent=1)
    return counts


def test_views_of_each_type_of_group_agree_with_each_other_and_the_truth(moments, views):
    counts = check(moments, views)
    assert len({kind for kind, _ in counts}) == 3
    assert {"ALL_SERVE", "MEMBER_DOWN"} <= {truth for _, truth in counts}


@pytest.mark.long
@pytest.mark.only_in_full
def test_views_agree_in_200_seeds(views, tmp_path):
    assert len(check(record(tmp_path, 200), views)) == 9
