"""The machine's Chromium under Playwright. It can reach only loopback."""

import contextlib
import shutil
from collections.abc import Iterator
from pathlib import Path

from playwright.sync_api import Browser, Page, expect, sync_playwright

DEADLINE_MILLISECONDS = 60_000
OPTIONS = [
    "--disable-gpu",
    "--disable-quic",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
]


@contextlib.contextmanager
def chromium() -> Iterator[Browser]:
    program = shutil.which("chromium")
    if not program:
        raise FileNotFoundError("chromium is not on PATH. Install it, or run ./fusebox test --install.")
    expect.set_options(timeout=DEADLINE_MILLISECONDS)
    with (
        sync_playwright() as playwright,
        contextlib.closing(playwright.chromium.launch(executable_path=program, args=OPTIONS)) as browser,
    ):
        yield browser


@contextlib.contextmanager
def checked_page(browser: Browser) -> Iterator[Page]:
    """A new tab. Leaving the block fails if a script threw an error or broke the Content-Security-Policy."""
    errors: list[str] = []
    with browser.new_context(viewport={"width": 1280, "height": 900}, color_scheme="light") as context:
        context.set_default_timeout(DEADLINE_MILLISECONDS)
        page = context.new_page()
        page.on("pageerror", lambda error: errors.append(error.stack or error.message))
        page.on("console", lambda line: errors.append(line.text) if "Content Security Policy" in line.text else None)
        yield page
    assert not errors, "\n".join(errors)


def assert_accessible(node_modules: Path, page: Page) -> None:
    """Fails if axe has a serious or critical finding on the page as it is now."""
    if not page.evaluate("'axe' in window"):
        page.evaluate((node_modules / "axe-core/axe.min.js").read_text())
    violations = page.evaluate("axe.run({preload: false, resultTypes: ['violations']}).then(run => run.violations)")
    findings = [
        f"{violation['id']} at {node['target']}: {node['failureSummary']}"
        for violation in violations
        if violation["impact"] in ("serious", "critical")
        for node in violation["nodes"]
    ]
    assert not findings, "\n".join(findings)
