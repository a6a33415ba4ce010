"""kubectl fusebox report, and text from the cluster on its way to the page and into the file."""

import re

import pytest
import scenes
from fake_jobs import add_job
from playwright.sync_api import expect
from running_dashboard import notice, open_offline, save_report


def test_examples_of_the_guide_print_what_it_shows_and_their_files_open_offline(root, api, run_plugin, page, tmp_path):
    add_job(api, scenes.recovered("Frozen"))
    guide = (root / "docs/guides/dashboard.md").read_text()
    for command, output in re.findall(r"\$ kubectl fusebox (report .*)\n(.*\n)", guide):
        assert run_plugin(*command.split()).stdout == output

    open_offline(page, tmp_path / "ml-trainer-incident-2-1.html")
    expect(page.locator("#headline")).to_contain_text("trainer-3 froze")
    expect(page.locator("[data-event=FirstNotified]")).to_contain_text("2,310 ms")
    expect(page.locator("[data-member]")).to_have_count(6)

    open_offline(page, tmp_path / "out-of-memory.html")
    expect(page.locator("#headline")).to_contain_text("trainer-0 crashed")
    expect(page.locator("#first-error")).to_contain_text("CUDA out of memory")


def test_page_saves_the_selected_incident_without_its_token(api, dashboard, page, tmp_path):
    add_job(api, scenes.recovered())
    address = dashboard("ml/trainer")
    page.goto(address + "/1-1")
    file = save_report(page, tmp_path)
    assert file.name == "ml-trainer-incident-1-1.html"
    assert address.split("/")[3] not in file.read_text()
    open_offline(page, file)
    expect(page.locator("#headline")).to_contain_text("trainer-0 crashed")


def test_report_shows_a_hang_without_an_incident_and_without_the_right_to_list_pods(api, run_plugin, page, tmp_path):
    add_job(api, scenes.hanging())
    api.state["forbidden"] = ["pods"]
    assert run_plugin("report", "ml/trainer").stdout.endswith("Wrote its present state to ml-trainer.html\n")
    open_offline(page, tmp_path / "ml-trainer.html")
    expect(page.locator("#headline")).to_contain_text("trainer-3 hangs")
    expect(notice(page, "PodsForbidden")).to_be_visible()


def test_report_on_standard_output_is_only_the_html(api, run_plugin):
    add_job(api, scenes.recovered())
    assert re.fullmatch(r"(?si)<!doctype html>.*</html>\s*", run_plugin("report", "ml/trainer", "--file=-").stdout)


def test_shell_completes_the_incidents_of_the_group(api, run_plugin):
    add_job(api, scenes.recovered())
    assert run_plugin("__complete", "report", "ml/trainer", "--incident", "").stdout.split()[:-1] == ["2-1", "1-1"]


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        ([], 2, "needs the name of a group"),
        (["ml/other"], 1, "there is no FailureGroup other"),
        (["ml/trainer", "--incident=7"], 1, "has no incident 7; its status keeps only the newest, which are 2-1, 1-1"),
        (["ml/trainer", "--file=missing/a.html"], 1, "no such file or directory"),
    ],
)
def test_bad_input_gets_one_line_and_no_file(arguments, code, words, api, run_plugin, tmp_path):
    add_job(api, scenes.recovered())
    done = run_plugin("report", *arguments)
    (line,) = done.stderr.splitlines()
    assert words in line
    assert (done.returncode, done.stdout, list(tmp_path.rglob("*.html"))) == (code, "", [])


@pytest.mark.parametrize("place", ["page", "file"])
def test_markup_escapes_and_long_lines_stay_text(place, api, dashboard, run_plugin, page, tmp_path):
    group = add_job(api, scenes.hostile())
    # These lines would be an event of their own if the stream did not escape them.
    group["spec"]["remediation"]["pauseRequests"].append('\n\ndata: {"reset": true}\n\n')
    if place == "page":
        page.goto(dashboard("ml/trainer"))
    else:
        open_offline(page, tmp_path / run_plugin("report", "ml/trainer").stdout.split()[-1])

    for part in ["#first-error", "#hang", "#pauses"]:
        expect(page.locator(part)).to_contain_text(scenes.MARKUP + r"\x1b[31m\u202e" + "W" * 2048)
    expect(page.locator("#pauses")).to_contain_text('data: {"reset": true}')
    expect(page.locator("#headline")).to_contain_text("</script><img")
    expect(page.locator("[data-member]")).to_have_count(6)
    expect(page.locator("img")).to_have_count(0)
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
