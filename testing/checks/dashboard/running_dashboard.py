"""Runs kubectl fusebox dashboard, and finds things on its page."""

import contextlib
import signal
import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path

from playwright.sync_api import Locator, Page


@contextlib.contextmanager
def running_dashboard(plugin: Path, environment: Mapping[str, str], *arguments: str) -> Iterator[str]:
    """Gives the printed address. The command must still run at the end, and exit with 0 on SIGINT."""
    command = [str(plugin), "dashboard", *arguments]
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            yield process.stdout.readline().strip()
            assert process.poll() is None
            process.send_signal(signal.SIGINT)
            assert process.wait(timeout=60) == 0
        finally:
            process.kill()


def notice(page: Page, code: str = "") -> Locator:
    """The notice with that code, or all notices."""
    return page.locator(f"[data-notice={code}]" if code else "[data-notice]")


def save_report(page: Page, folder: Path) -> Path:
    with page.expect_download() as download:
        page.locator("#save").click()
    file = folder / download.value.suggested_filename
    download.value.save_as(file)
    return file


def open_offline(page: Page, file: Path) -> None:
    """Opens a report, which must ask for nothing but itself."""
    page.goto("about:blank")
    page.context.set_offline(True)
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url))
    page.goto(file.as_uri())
    page.locator("#headline").wait_for()
    assert requests == [file.as_uri()]
