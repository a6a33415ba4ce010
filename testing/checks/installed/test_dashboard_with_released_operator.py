"""The dashboard with the real operator and agents of the last release, and through their upgrade."""

import time

import pytest
from last_release import RELEASE
from lockstep_job import LockstepJob
from playwright.sync_api import expect
from running_dashboard import running_dashboard


@pytest.fixture
def job(cluster, empty_cluster):
    cluster.install(release=RELEASE)
    with LockstepJob(cluster) as running:
        yield running


@pytest.mark.long
@pytest.mark.timeout(7200)
@pytest.mark.rotating("set-ups", cases=3)
def test_page_names_the_failed_pod_under_the_released_operator_and_after_its_upgrade(
    cluster, job, kubectl_fusebox, page
):
    with running_dashboard(kubectl_fusebox, cluster.environment, job.key) as address:
        page.goto(address)
        job.until_true("Ready")
        began = time.time()
        with job.broken("freeze", "trainer-3"):
            job.until_named("trainer-3", after=began)
            expect(page.locator("#headline")).to_contain_text("trainer-3")

        released = cluster.operators().keys()
        cluster.install()
        job.until("today's operator to lead", lambda: released.isdisjoint(cluster.operators()) and cluster.leader())
        job.until_true("Ready")
        job.crash("trainer-2", "ValueError")
        expect(page.locator("#summary")).to_contain_text("trainer-2 crashed")
        expect(page.locator("[data-event=Intact]")).to_be_visible()
