"""Kills one member of the web demo, and saves the page as a picture."""

import argparse
from pathlib import Path

import web_demo
from headless_browser import chromium
from playwright.sync_api import expect

PICTURE = Path(__file__).resolve().parents[3] / "docs/images/dashboard.png"


def work(demo: web_demo.Demo, steps: int) -> None:
    """Waits for that many steps, so that the bar of the job's life shows some work."""
    demo.await_ready()
    views = (view for message in demo.messages() for view in message["views"][web_demo.GROUP])
    reached = (group["step"] for view in views for group in view["groups"] if "step" in group)
    first = next(reached)
    next(step for step in reached if step >= first + steps)


def main() -> None:
    parser = argparse.ArgumentParser(prog="tools/picture-dashboard", description=__doc__)
    parser.add_argument("file", nargs="?", type=Path, default=PICTURE, help="default: docs/images/dashboard.png")
    file = parser.parse_args().file
    with chromium() as browser, web_demo.running() as demo:
        page = browser.new_page(viewport={"width": 1280, "height": 600}, color_scheme="light")
        page.goto(demo.url)
        work(demo, steps=60)
        web_demo.press(page, "kill", "trainer-3")
        expect(page.locator("[data-state=notified]")).to_have_count(5)
        expect(page.locator("#notified")).to_contain_text("5 other members")
        page.mouse.move(0, 0)
        page.screenshot(path=file, full_page=True)
    print(f"{file}: {file.stat().st_size // 1024} KiB")


if __name__ == "__main__":
    main()
