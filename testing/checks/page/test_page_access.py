"""The page is usable by keyboard, in both colour schemes, without colour, and in a narrow window."""

import pytest
import scenes
from playwright.sync_api import expect

STICKING_OUT = """[...document.querySelectorAll('html, header, .card, .summary, .notice, .tile')]
    .filter(box => box.scrollWidth > box.clientWidth + 1).map(box => `${box.tagName}#${box.id}.${box.className}`)"""
IN_CI = ("overview", "hang", "hostile-group")
VIEWS = [pytest.param(view, marks=[] if view in IN_CI else pytest.mark.long) for view in scenes.VIEWS]


def tab_to(page, selector):
    for _ in range(30):
        page.keyboard.press("Tab")
        if page.locator(f"{selector}:focus").count():
            expect(page.locator(":focus")).to_have_css("outline-style", "solid")
            return
    pytest.fail(f"the tab key does not reach {selector}")


@pytest.mark.parametrize("view", VIEWS)
def test_view_passes_axe_in_light_and_dark_and_fits_narrow_windows(view, show, page, axe):
    show(*scenes.VIEWS[view])
    page.evaluate("document.querySelector('[data-member]')?.click()")
    page.evaluate("document.querySelectorAll('details').forEach(details => details.open = true)")
    backgrounds = set()
    for scheme in ("light", "dark"):
        page.emulate_media(color_scheme=scheme)
        backgrounds.add(page.evaluate("getComputedStyle(document.body).backgroundColor"))
        axe(page)
    assert len(backgrounds) == 2
    for width in (1280, 920, 320):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate(STICKING_OUT) == [], width


def test_keyboard_alone_reaches_a_group_a_member_an_incident_and_the_overview(show, page, stream):
    show(scenes.overview(), "")
    tab_to(page, "input")
    page.keyboard.type("killed")
    expect(page.locator("[data-group]")).to_have_count(1)
    tab_to(page, "[data-group] a")
    with page.expect_request(f"{stream.url}events?group=ml%2Ftrainer"):
        page.keyboard.press("Enter")
    expect(page.locator("#headline")).to_be_focused()

    tab_to(page, "[data-member]")
    for key in ("ArrowRight", "ArrowRight", "ArrowDown", "Space"):
        page.keyboard.press(key)
    expect(page.locator("#member h3")).to_have_text("trainer-3 on gpu-2")
    page.keyboard.press("Home")
    page.keyboard.press("Tab")
    expect(page.locator("#save")).to_be_focused()

    tab_to(page, "[data-gap='1-1']")
    page.keyboard.press("Enter")
    expect(page.locator("#first-error")).to_contain_text("CUDA out of memory")
    tab_to(page, "nav a")
    page.keyboard.press("Enter")
    expect(page.locator("input")).to_have_value("killed")


def test_demo_button_works_by_keyboard_and_keeps_the_focus_while_disabled(show, page, stream):
    show(scenes.demo(scenes.calm()), "")
    tab_to(page, "#target")
    page.keyboard.press("ArrowDown")
    tab_to(page, "[data-action=freeze]")
    page.keyboard.press("Enter")
    expect(page.locator(".demo")).to_contain_text("Refused /token/fault?action=freeze&member=trainer-1")
    stream.send(scenes.demo(scenes.failed(), busy="A member is down."))
    expect(page.locator("[data-action=freeze]:focus")).to_be_disabled()


def test_focus_selection_and_open_details_survive_a_new_incident_and_a_notice(show, page, stream):
    show(scenes.recovered(), f"{scenes.KEY}/1-1")
    page.click("#conditions summary")
    page.focus("[data-member=trainer-3]")
    page.evaluate("getSelection().selectAllChildren(document.querySelector('#first-error pre'))")
    focused = page.evaluate_handle("document.activeElement")

    stream.send(scenes.view_role(scenes.failed()))

    expect(page.locator("#headline")).to_contain_text("killed")
    assert focused.evaluate("element => element !== document.body && element === document.activeElement")
    assert page.evaluate("getSelection().toString()") == "\n".join(scenes.ERROR)
    expect(page.locator("#conditions table")).to_be_visible()


def test_row_keeps_focus_and_selection_when_it_moves_up_and_down(show, page, stream):
    worse = scenes.overview()
    worse["groups"]["batch/job-2"] = worse["groups"][scenes.KEY]
    show(scenes.overview(), "")
    link = page.locator("[data-group='batch/job-2'] a")
    link.focus()
    link.select_text()
    for message, place in ((worse, 0), (scenes.overview(), 6)):
        stream.send(message)
        expect(page.locator("[data-group] a").nth(place)).to_have_text("batch/job-2")
        expect(link).to_be_focused()
        assert page.evaluate("getSelection().toString()") == "batch/job-2"


@pytest.mark.parametrize("size", [6, 128])
def test_states_of_a_member_differ_in_words_and_shape_as_well_as_colour(size, show, page, stream):
    messages = {
        "Healthy": scenes.calm(size),
        "Killed": scenes.failed("Killed", size),
        "Frozen": scenes.failed("Frozen", size),
        "Cut off": scenes.failed("CutOff", size),
        "Hangs": scenes.hanging(size),
        "Suspected": scenes.calm(size) | {"views": scenes.failed("Frozen", size)["views"]},
        "now back": scenes.recovered("Frozen", size),
    }
    show(messages["Healthy"])
    member = page.locator("[data-member=trainer-3]")
    shapes = set()
    for word, message in messages.items():
        stream.send(message)
        expect(member.and_(page.get_by_role("button", name=word))).to_be_visible()
        shapes.add(member.locator("path").evaluate_all("paths => paths.map(path => path.getAttribute('d')).join()"))
    assert len(shapes) == len(messages)
