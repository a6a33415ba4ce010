"""Runs ./fusebox demo --web, reads its stream and presses its buttons."""

import contextlib
import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
from playwright.sync_api import Page, expect

COMMAND = [str(Path(__file__).resolve().parents[3] / "fusebox"), "demo", "--web"]
GROUP = "demo/trainer"
DEADLINE_SECONDS = 180


@dataclass(frozen=True)
class Demo:
    process: subprocess.Popen[str]
    url: str

    def request(self, method: str, path: str, **headers: str) -> httpx.Response:
        url = httpx.URL(self.url).join(path)
        return httpx.request(method, url, headers=headers, timeout=DEADLINE_SECONDS, trust_env=False)

    def messages(self) -> Iterator[dict[str, Any]]:
        """Yields the messages that a page gets, and fails at the deadline."""
        deadline = time.monotonic() + DEADLINE_SECONDS
        with httpx.stream("GET", self.url + "events", timeout=DEADLINE_SECONDS, trust_env=False) as stream:
            for line in filter(None, stream.iter_lines()):
                assert time.monotonic() < deadline, f"the awaited message did not come; the last was {line}"
                yield json.loads(line.removeprefix("data: "))

    def await_ready(self) -> None:
        """Waits until no member is broken, and the job works."""
        sources = (message["source"] for message in self.messages())
        next(source for source in sources if "busy" not in source and "heal" not in source["actions"])


@contextlib.contextmanager
def running(**variables: str) -> Iterator[Demo]:
    """Starts the demo in a session of its own, whose id is the demo's pid."""
    # A shell's background job inherits an ignored SIGINT.
    command = ["env", "--default-signal=INT", *COMMAND]
    environment = os.environ | variables
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment, start_new_session=True) as demo:
        try:
            assert demo.stdout
            url = demo.stdout.readline().strip()
            assert url.startswith("http://127.0.0.1:"), f"the demo printed {url!r} in place of its address"
            yield Demo(demo, url)
        finally:
            demo.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                demo.wait(DEADLINE_SECONDS)
            with contextlib.suppress(ProcessLookupError):
                os.killpg(demo.pid, signal.SIGKILL)


def press(page: Page, action: str, member: str = "trainer-0") -> None:
    button = page.locator(f"button[data-action={action}]")
    expect(button).to_be_enabled(timeout=DEADLINE_SECONDS * 1000)
    page.locator("select#target").select_option(member)
    with page.expect_response(lambda response: "/fault?" in response.url) as answer:
        button.click()
    assert answer.value.ok, answer.value.text()
