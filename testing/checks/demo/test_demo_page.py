"""The page of ./fusebox demo --web in Chromium, with six real agents behind it."""

import re
from datetime import datetime

import httpx
import pytest
import web_demo
from playwright.sync_api import expect

pytestmark = pytest.mark.usefixtures("agent_home")

FAULTS = {
    "kill": ("trainer-1", "was killed"),
    "freeze": ("trainer-4", "froze"),
    "cut": ("trainer-2", "was cut off"),
    "hang": ("trainer-3", "hangs"),
}
# Notes the time of the first frame whose headline has the words.
WATCH_HEADLINE = """words => {
    window.namedAt = new Promise(resolve => new MutationObserver(() => {
        if (document.querySelector("#headline")?.textContent.includes(words)) {
            requestAnimationFrame(() => resolve(Date.now()));
        }
    }).observe(document.body, {subtree: true, childList: true, characterData: true}));
}"""

LARGEST_TEXT = """[...document.querySelectorAll('main *')].filter(each => each.firstChild instanceof Text)
    .sort((a, b) => parseFloat(getComputedStyle(b).fontSize) - parseFloat(getComputedStyle(a).fontSize))
    [0].textContent"""


@pytest.fixture(scope="module")
def demo():
    with web_demo.running() as started:
        yield started


def status_of(message):
    return message["groups"][web_demo.GROUP]["status"]


def named_since(epoch, status):
    incidents = [incident for incident in status.get("incidents", []) if incident["epoch"] >= epoch]
    failed = [member["name"] for incident in incidents for member in incident.get("members", [])]
    return failed + status.get("hang", {}).get("pods", [])


def seconds_from_status_to_page(demo, page, action):
    """Presses the button. The result is an upper bound: it counts from the last status that names no member."""
    member, words = FAULTS[action]
    demo.await_ready()
    page.goto(demo.url)
    page.evaluate(WATCH_HEADLINE, f"{member} {words}")
    messages = demo.messages()
    before = next(messages)
    epoch = status_of(before)["epoch"]
    web_demo.press(page, action, member)
    while member not in named_since(epoch, status_of(message := next(messages))):
        before = message
    expect(page.locator("#headline")).to_contain_text(f"{member} {words}")
    return page.evaluate("window.namedAt") / 1000 - datetime.fromisoformat(before["now"]).timestamp()


@pytest.mark.parametrize(
    "action", [pytest.param(each, marks=[] if each == "kill" else pytest.mark.long) for each in FAULTS]
)
def test_page_names_member_and_fault_and_the_group_recovers(demo, page, action, root, record_testsuite_property):
    seconds = seconds_from_status_to_page(demo, page, action)
    record_testsuite_property(f"demo_{action}_seconds_from_status_to_page", round(seconds, 3))
    # The controls must not give the answer away to a reader of the screenshot.
    page.locator("select#target").select_option("trainer-0")
    page.mouse.move(0, 0)
    page.screenshot(path=root / f"target/screenshots/demo-{action}.png", full_page=True)

    if action != "hang":
        web_demo.press(page, "heal")
    demo.await_ready()
    expect(page.locator("[data-member]:is([data-state=healthy], [data-state=back])[data-phi]")).to_have_count(6)
    member, words = FAULTS[action]
    expect(page.locator("#headline")).to_have_text("All 6 members are healthy.")
    expect(page.locator("#summary")).to_contain_text(f"Past incident {member}")
    expect(page.locator("#incident")).to_contain_text(words.replace("hangs", "hung"))


def test_survivors_show_the_notification_and_a_second_member_can_fail_before_both_are_healed(demo, page):
    demo.await_ready()
    page.goto(demo.url)
    expect(page.locator(".intro")).to_contain_text("notifies")
    expect(page.locator(".figures .meaning")).to_have_count(6)

    web_demo.press(page, "freeze", "trainer-2")
    expect(page.locator("[data-state=notified]")).to_have_count(5)
    expect(page.locator("#notified")).to_contain_text("Fusebox notified 5 other members within")
    assert page.evaluate(LARGEST_TEXT) == page.locator("#notified strong").inner_text()
    expect(page.locator("#incident")).to_contain_text(f"notified within {page.evaluate(LARGEST_TEXT)}.")
    expect(page.locator("#notified")).to_contain_text("last sign of life")
    expect(page.locator(".demo")).to_contain_text("until you press Heal all")
    expect(page.locator("#incident")).to_contain_text("Fusebox made no repair, because")
    assert not re.search("Recovery|Enforce|is burnt", page.locator("main").inner_text())

    web_demo.press(page, "kill", "trainer-5")
    expect(page.locator("#headline")).to_have_text(re.compile("trainer-2 froze, and trainer-5 "))
    expect(page.locator("[data-state=failed]")).to_have_count(2)
    expect(page.locator("#incident")).to_contain_text("trainer-5 was declared failed too.")
    assert demo.request("POST", "fault?action=hang&member=trainer-0").status_code == 409

    web_demo.press(page, "heal")
    expect(page.locator("#headline")).to_have_text("All 6 members are healthy.")
    expect(page.locator("#incident")).to_contain_text("The group was whole again after")


@pytest.mark.measurement
@pytest.mark.parametrize("action", FAULTS)
@pytest.mark.parametrize("repetition", range(3))
def test_page_names_the_member_within_a_second_after_the_status(demo, page, action, repetition):
    seconds = seconds_from_status_to_page(demo, page, action)
    demo.request("POST", "fault?action=heal")
    print(f"{action}, run {repetition + 1}: {seconds:.3f} s")
    assert seconds < 1


@pytest.mark.parametrize("line", ["GET ", "GET events", "POST fault?action=kill&member=trainer-0"])
def test_request_without_the_token_or_with_another_host_is_refused(demo, line):
    method, path = line.split(" ")
    url = httpx.URL(demo.url)
    assert re.fullmatch("/[0-9a-f]{32}/", url.path)
    for base in ("/", f"/{'0' * 32}/", url.path[:-2] + "/"):
        assert demo.request(method, base + path).status_code == 403
    for host in (f"other.invalid:{url.port}", "127.0.0.1"):
        assert demo.request(method, path, host=host).status_code == 403


@pytest.mark.parametrize(
    ("method", "path", "code"),
    [
        ("GET", "fault?action=kill&member=trainer-0", 405),
        ("POST", "fault", 400),
        ("POST", "fault?action=melt&member=trainer-0", 400),
        ("POST", "fault?action=kill&member=trainer-6", 400),
        ("GET", "missing.js", 404),
        ("GET", "%2e%2e/page.go", 404),
    ],
)
def test_bad_request_gets_one_line(demo, method, path, code):
    answer = demo.request(method, path)
    assert (answer.status_code, answer.text.count("\n")) == (code, 1)
