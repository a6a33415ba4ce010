"""The largest group, and many groups. With -s, the tests print the time from navigation to the first full picture."""

import pytest
import scenes
from playwright.sync_api import expect

SIZES = {
    "1000 members": (scenes.hanging(1000, 8), scenes.KEY, "[data-member]", 1000),
    "1000 nodes": (scenes.failed("Frozen", 1000, 1), scenes.KEY, "[data-member]", 1000),
    "500 groups": (scenes.overview(500), "", "[data-group]", 500),
}

# The page draws all of a message at once, and the second frame after that begins when it has been painted.
STOPWATCH = """window.painted = new Promise(resolve => new MutationObserver(() => {
    if (document.body.dataset.view === 'loading') return;
    requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now())));
}).observe(document, {subtree: true, attributeFilter: ['data-view']}))"""


def milliseconds_to_draw(size, show, page):
    message, address, selector, count = SIZES[size]
    page.add_init_script(STOPWATCH)
    show(message, address)
    milliseconds = round(page.evaluate("window.painted"))
    expect(page.locator(selector)).to_have_count(count)
    print(f"{size}: drawn after {milliseconds} ms")
    return milliseconds


@pytest.mark.parametrize("size", SIZES)
def test_large_view_is_drawn_whole(size, show, page, record_testsuite_property):
    record_testsuite_property(f"milliseconds to draw {size}", milliseconds_to_draw(size, show, page))


@pytest.mark.measurement
@pytest.mark.parametrize("size", SIZES)
def test_large_view_is_drawn_within_two_seconds(size, show, page):
    assert milliseconds_to_draw(size, show, page) < 2000
