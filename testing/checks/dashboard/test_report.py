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
    expect(page.locator("#summary")).to_contain_text("Past incident trainer-3 froze")
    expect(page.locator("[data-event=FirstNotified]")).to_contain_text("2,310 ms")
    expect(page.locator("[data-member]")).to_have_count(6)

    open_offline(page, tmp_path / "out-of-memory.html")
    expect(page.locator("#summary")).to_contain_text("Past incident trainer-0 crashed")
    expect(page.locator("#first-error")).to_contain_text("CUDA out of memory")


def test_page_saves_the_selected_incident_without_its_token(api, dashboard, page, tmp_path):
    add_job(api, scenes.recovered())
    address = dashboard("ml/trainer")
    page.goto(address + "/1-1")
    file = save_report(page, tmp_path)
    assert file.name == "ml-trainer-incident-1-1.html"
    assert address.split("/")[3] not in file.read_text()
    open_offline(page, file)
    expect(page.locator("#summary")).to_contain_text("Past incident trainer-0 crashed")


def test_report_shows_a_hang_without_an_incident_and_without_the_right_to_list_pods(api, run_plugin, page, tmp_path):
    add_job(api, scenes.hanging())
    api.state["forbidden"] = ["pods"]
    assert run_plugin("report", "ml/trainer").stdout.endswith("Wrote its present state to ml-trainer.html\n")
    open_offline(page, tmp_path / "ml-trainer.html")
    expect(page.locator("#headline")).to_contain_text("trainer-3 hangs")
    expect(notice(page, "PodsForbidden")).to_be_visible()


def test_report_of_a_slower_job_has_its_pace_and_suspects(api, run_plugin, page, tmp_path):
    add_job(api, scenes.slower())
    open_offline(page, tmp_path / run_plugin("report", "ml/trainer").stdout.split()[-1])
    expect(page.locator("#pace")).to_contain_text("per step, 25 % longer")
    expect(page.locator("[data-suspect=trainer-3]")).to_contain_text("8 lanes wide")


def test_report_says_so_when_it_replaces_a_file(api, run_plugin):
    add_job(api, scenes.recovered())
    first, second = (run_plugin("report", "ml/trainer", "--file=a.html").stdout for _ in range(2))
    assert second == first.replace("\n", ", in place of the earlier file\n")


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


def test_page_reads_a_programs_text_from_the_log_and_its_report_leaves_that_out(root, api, dashboard, page, tmp_path):
    scene, at, text = scenes.hanging(), "2026-01-01T02:00:00.000001Z", f"madeUpPassword {scenes.MARKUP}"
    pointer, status = f"its text is in the pod's log at {at}", scenes.status_of(scene)
    error = {"pod": "gone-0", "exitCode": 1, "errorLines": f"KeyError at train.py:3\n{pointer}"}
    status["incidents"] = [scenes.status_of(scenes.recovered())["incidents"][1] | {"firstError": error}]
    status["hang"]["errorLines"] = pointer
    add_job(api, scene)
    api.state["logs"][f"ml/{scenes.VICTIM}/train"] = f"fusebox-run: lines (1 at {at}):\n  | {text}\33[31m\n"
    api.state["forbidden"] = ["pods/log"]

    page.goto(dashboard("ml/trainer"))
    expect(page.locator("#hang")).to_contain_text("your account may not get pods and pods/log")
    api.state["forbidden"] = []
    expect(page.locator("#hang pre")).to_have_text(text + r"\x1b[31m")
    expect(page.locator("#first-error pre")).to_have_text("KeyError at train.py:3")
    expect(page.locator("#first-error")).to_contain_text("gone-0, but that pod is gone")
    expect(page.locator("img")).to_have_count(0)
    page.screenshot(path=root / "target/dashboard/text-from-log.png", full_page=True)

    file = save_report(page, tmp_path)
    assert "madeUpPassword" not in file.read_text()
    open_offline(page, file)
    expect(page.locator("#hang pre")).to_have_text(pointer)
