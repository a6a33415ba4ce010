import contextlib

import pytest
from fake_stream import FakeStream
from scenes import KEY


@pytest.fixture
def stream():
    with contextlib.closing(FakeStream()) as server:
        yield server


@pytest.fixture
def show(stream, page):
    """Opens the page on a message: at a group, or with an empty address at the overview."""

    def open_page(message, address=KEY):
        stream.send(message)
        page.goto(f"{stream.url}#/{address}")
        page.wait_for_selector("body:not([data-view=loading])")

    return open_page
