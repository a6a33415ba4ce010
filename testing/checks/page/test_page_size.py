"""The largest group, and many groups. With -s, the tests print the time from navigation to the first full picture."""

import os
import statistics

import pytest
import scenes
from playwright.sync_api import expect

# For a size, the message and its address, and the selector of the elements of which there are that many.
VIEWS = {
    "members": lambda size: (scenes.hanging(size, 8), scenes.KEY, "[data-member]"),
    "nodes": lambda size: (scenes.failed("Frozen", size, 1), scenes.KEY, "[data-member]"),
    "groups": lambda size: (scenes.overview(size), "", "[data-group]"),
}

# The page draws all of a message at once, and the second frame after that begins when it has been painted.
STOPWATCH = """window.painted = new Promise(resolve => new MutationObserver(() => {
    if (document.body.dataset.view === 'loading') return;
    requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now())));
}).observe(document, {subtree: true, attributeFilter: ['data-view']}))"""


@pytest.fixture
def milliseconds_to_draw(show, page):
    page.add_init_script(STOPWATCH)

    def draw(view, size):
        message, address, selector = VIEWS[view](size)
        page.goto("about:blank")
        show(message, address)
        milliseconds = round(page.evaluate("window.painted"))
        expect(page.locator(selector)).to_have_count(size)
        return milliseconds

    return draw


@pytest.mark.parametrize("view", VIEWS)
def test_large_view_is_drawn_whole(view, milliseconds_to_draw, record_testsuite_property):
    record_testsuite_property(f"milliseconds to draw 1000 {view}", milliseconds_to_draw(view, 1000))


@pytest.mark.measurement
@pytest.mark.parametrize("view", VIEWS)
def test_large_view_is_drawn_within_two_seconds_and_twelve_times_a_tenth_of_it(view, milliseconds_to_draw):
    small, large = ([milliseconds_to_draw(view, size) for _ in range(5)] for size in (100, 1000))
    ratio = statistics.median(large) / statistics.median(small)
    print(f"\n{view}: 100 in {small} ms, 1000 in {large} ms, {ratio:.1f} times as long; load {os.getloadavg()[0]:.1f}")
    assert max(large) < 2000
    assert ratio <= 12
