"""Takes the tutorial's pictures, from the dashboard that the tutorial itself starts."""

import re

from driver import until
from headless_browser import chromium
from page_blocks import ROOT
from playwright.sync_api import expect
from reader_shell import ReaderShell

_WORD_IN_SUMMARY = {"healthy": "healthy", "killed": "killed", "hung": "hangs"}


class TutorialPictures:
    def __init__(self) -> None:
        self._address = ""

    def take(self, shell: ReaderShell, name: str) -> None:
        """The first picture must follow the command that starts the dashboard."""
        if not self._address:
            base = until("the dashboard's address", lambda: re.search(r"http://[\d.:]+/[^/]+/", shell.last_output()))
            self._address = f"{base[0]}#/tutorial/{shell.run('echo $group')[1].strip()}"
        with chromium() as browser:
            page = browser.new_page(viewport={"width": 1100, "height": 500})
            page.goto(self._address, timeout=120_000)
            expect(page.locator("[data-member][data-phi]")).to_have_count(3, timeout=120_000)
            expect(page.locator("#summary")).to_contain_text(_WORD_IN_SUMMARY[name], timeout=60_000)
            page.screenshot(path=ROOT / f"docs/images/tutorial-{name}.png", full_page=True)
