"""The dashboard in Chromium, while a real job fails on the embedded cluster. Screenshots go to target/dashboard."""

import contextlib
import json
import math
import time
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from driver import Cluster, Job, until
from driver.leaks import places_with
from driver.manifests import failure_group
from lockstep_job import SIZE, LockstepJob
from playwright.sync_api import expect
from running_dashboard import notice, open_offline, running_dashboard
from scenes import MARKUP
from silent_relay import SilentRelay

WORDS = {"hang": "hangs", "freeze": "froze", "cut": "was cut off from the network", "kill": "was killed"}

# Sets window.seenAt after the first frame with such an element and text.
STOPWATCH = """([selector, text]) => {
  new MutationObserver(() => {
    if (document.querySelector(selector)?.textContent.includes(text)) setTimeout(() => (window.seenAt ??= Date.now()));
  }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
}"""


def seen_at(page):
    return until("the page to show it", lambda: page.evaluate("window.seenAt")) / 1000


@pytest.fixture(scope="class")
def job(installed):
    with LockstepJob(installed) as running:
        yield running


@pytest.fixture
def dashboard(kubectl_fusebox, cluster):
    with contextlib.ExitStack() as stack:
        yield lambda *words: stack.enter_context(running_dashboard(kubectl_fusebox, cluster.environment, *words))


@pytest.fixture
def screenshot(root, page):
    return lambda name: page.screenshot(path=root / f"target/dashboard/cluster-{name}.png", full_page=True)


def tenant(cluster: Cluster, job: Job, role: str, folder: Path) -> str:
    """Returns the option for an account that has this role in the job's namespace, and no other right."""
    job.kubectl("create", "serviceaccount", role)
    job.kubectl("create", "rolebinding", role, f"--clusterrole={role}", f"--serviceaccount={job.namespace}:{role}")
    config = json.loads(cluster.kubectl("config", "view", "--flatten", "--minify", "--output=json"))
    config["users"][0]["user"] = {"token": job.kubectl("create", "token", role).strip()}
    config["contexts"][0]["context"]["namespace"] = job.namespace
    (folder / "kubeconfig").write_text(json.dumps(config))
    return f"--kubeconfig={folder / 'kubeconfig'}"


@pytest.fixture
def viewer(cluster, job, tmp_path):
    return tenant(cluster, job, "view", tmp_path)


class TestDashboard:
    def test_account_with_only_view_sees_all_but_live_phi(
        self, cluster, job, viewer, dashboard, kubectl_fusebox, page, screenshot, tmp_path
    ):
        job.cleanup.enter_context(Job(cluster, "other")).apply([failure_group("foreign")])
        job.until_true("Ready")
        page.goto(dashboard(viewer))
        expect(page.locator("[data-group] a")).to_have_text([job.key])
        page.locator("[data-group] a").click()
        expect(notice(page, "ViewsForbidden")).to_contain_text("may not get pods/proxy")
        expect(page.locator("[data-node] [data-member]")).to_have_count(SIZE)
        expect(page.locator("[data-phi]")).to_have_count(0)

        victim = next(job.victims)
        job.crash(victim, f"ValueError: {MARKUP} madeUpPassword")
        expect(page.locator("#summary")).to_contain_text(f"{victim} crashed")
        expect(page.locator("#first-error")).to_contain_text(MARKUP)
        expect(page.locator("[data-event=Intact]")).to_be_visible()
        expect(page.locator("#life [data-gap]").first).to_be_visible()
        screenshot("view")

        cluster.output(str(kubectl_fusebox), "report", "trainer", viewer, f"--file={tmp_path / 'report.html'}")
        open_offline(page, tmp_path / "report.html")
        expect(page.locator("#first-error")).to_contain_text("RuntimeError at lockstep.py:")
        screenshot("report")
        assert "madeUpPassword" in cluster.output(str(kubectl_fusebox), "why", "trainer", viewer)
        assert places_with(job, "madeUpPassword", victim) == []

    @pytest.mark.parametrize("bound", [math.inf, pytest.param(1, marks=pytest.mark.measurement)])
    @pytest.mark.parametrize("fault", WORDS)
    def test_page_names_the_failed_member_soon_after_the_status(
        self, fault, bound, job, dashboard, page, screenshot, report
    ):
        page.goto(dashboard(job.key))
        job.until_true("ApplicationProgressing")
        expect(page.locator("[data-phi]")).to_have_count(SIZE)
        victim, began = next(job.victims), time.time()
        page.evaluate(STOPWATCH, ["#summary:not([data-tone=warn])", victim])
        with job.broken(fault, victim):
            named_at = job.until_named(victim, after=began)
            seconds = seen_at(page) - named_at
            # A killed pod may be back before the page is read, and is then a past incident.
            place = "#summary" if fault == "kill" else "#headline"
            expect(page.locator(place)).to_contain_text(f"{victim} {WORDS[fault]}")
            screenshot(fault)
        report(f"{fault}: the page named {victim} {seconds:.2f} s after the status")
        assert seconds < bound

    def test_silent_connection_to_the_api_server_is_reported_and_replaced(
        self, cluster, job, dashboard, page, bounds_time
    ):
        server = urlsplit(cluster.kubectl("config", "view", "--minify", "-o=jsonpath={.clusters[0].cluster.server}"))
        job.until_true("Ready")
        with SilentRelay((server.hostname, server.port)).running() as relay:
            address = f"https://127.0.0.1:{relay.server_address[1]}"
            page.goto(dashboard(job.key, f"--server={address}", f"--tls-server-name={server.hostname}"))
            expect(page.locator("[data-phi]")).to_have_count(SIZE)
            page.evaluate(STOPWATCH, ["[data-notice=ClusterUnreachable]", "has not answered"])
            relay.forget_connections()
            began = time.time()
            cluster.kubectl("fusebox", "pause", job.key, "--reason", "written during the silence")

            seconds = seen_at(page) - began
            assert not bounds_time or seconds < 16
            expect(page.locator("#pauses")).to_contain_text("written during the silence")
            expect(page.locator("[data-phi]")).to_have_count(SIZE)
            expect(notice(page)).to_have_count(0)


@pytest.mark.long
class TestLastingTrouble:
    @pytest.mark.rotating("minutes with the plugin")
    def test_all_views_show_a_member_that_is_down_also_after_six_minutes(
        self, cluster, job, dashboard, kubectl_fusebox, page, screenshot, tmp_path
    ):
        job.cleanup.enter_context(Job(cluster, "other")).apply([failure_group("calm")])
        job.until_true("Ready")
        page.goto(dashboard())
        victim = next(job.victims)
        headline, row = f"{victim} froze.", page.locator("[data-group]").first
        with job.broken("freeze", victim):
            expect(row).to_contain_text(headline)
            expect(row).to_have_attribute("data-group", job.key)
            expect(row.locator(".badge")).to_have_attribute("data-tone", "bad")
            screenshot("overview")
            assert job.kubectl("get", "fgrp").split()[-3:] == ["Error", *headline.split()]
            assert job.plugin("why", "trainer").startswith(f"{job.key} now: Error: {headline}\n")

            failed_at = datetime.fromisoformat(job.incidents()[0]["at"]).timestamp()
            until("six minutes of failure", lambda: time.time() > failed_at + 360, 400, poll_seconds=1)
            cluster.output(str(kubectl_fusebox), "report", job.key, f"--file={tmp_path / 'report.html'}")
        open_offline(page, tmp_path / "report.html")
        expect(page.locator("#summary[data-tone=bad]")).to_contain_text(headline)
        expect(page.locator("#incident .badge")).to_have_text("Ongoing")
        expect(page.locator("body")).not_to_contain_text("Past")
        screenshot("report-after-six-minutes")

    def test_live_phi_returns_after_an_outage_of_the_api_server(self, cluster, job, dashboard, page):
        job.until_true("Ready")
        page.goto(dashboard(job.key))
        expect(page.locator("[data-phi]")).to_have_count(SIZE)
        cluster.control("api", "stop")
        try:
            expect(notice(page, "ClusterUnreachable")).to_be_visible()
            expect(page.locator("[data-phi]")).to_have_count(0)
        finally:
            cluster.control("api", "start")
        expect(page.locator("[data-phi]")).to_have_count(SIZE, timeout=180_000)
        expect(notice(page)).to_have_count(0)
        phis = "[...document.querySelectorAll('[data-phi]')].map(tile => tile.dataset.phi).join()"
        before = page.evaluate(phis)
        until("phi to change", lambda: page.evaluate(phis) != before)

    def test_page_and_status_say_so_while_the_operator_is_stopped(self, cluster, job, dashboard, page, tmp_path):
        def warns(*options: str) -> bool:
            return "may be out of date" in cluster.run("kubectl", "fusebox", "status", *options).stderr

        job.until_true("Ready")
        editor = tenant(cluster, job, "edit", tmp_path)
        assert not warns(editor)
        page.goto(dashboard(job.key))
        with cluster.operator_stopped():
            expect(notice(page, "NoOperator")).to_be_visible()
            expect(page.locator("#summary")).to_contain_text("Last known state")
            assert warns()
            until("the warning for a tenant", lambda: warns(editor), poll_seconds=1)
        expect(notice(page)).to_have_count(0)
