"""The dashboard with the real operator and agents of release 0.2.0, and through their upgrade."""

import json
import time

import pytest
from lockstep_job import LockstepJob
from playwright.sync_api import expect
from running_dashboard import notice, running_dashboard

RELEASE = "0.2.0"


@pytest.fixture
def job(cluster, empty_cluster):
    cluster.install(release=RELEASE)
    with LockstepJob(cluster) as running:
        yield running


@pytest.mark.long
@pytest.mark.timeout(7200)
def test_page_says_what_the_released_operator_lacks_until_it_is_upgraded(root, cluster, job, kubectl_fusebox, page):
    with running_dashboard(kubectl_fusebox, cluster.environment, job.key) as address:
        page.goto(address)
        statuses = {"calm": job.until_true("Ready")}
        expect(notice(page, "OldOperator")).to_contain_text("older operator")
        expect(notice(page, "ViewsUnsupported")).to_contain_text("older release")
        began = time.time()
        with job.broken("freeze", "trainer-3"):
            job.until_named("trainer-3", after=began)
            statuses["frozen"] = job.status()
            expect(page.locator("#headline")).to_contain_text("trainer-3 stopped answering")
            page.screenshot(path=root / "target/dashboard/cluster-released.png", full_page=True)
        (root / f"target/dashboard/statuses-{RELEASE}.json").write_text(json.dumps(statuses, indent=1) + "\n")

        cluster.install()
        job.until("a status of the new operator", lambda: job.status().get("runTime", {}).get("since"))
        expect(notice(page, "OldOperator")).to_have_count(0)
        job.crash("trainer-2", "ValueError")
        expect(page.locator("#headline")).to_contain_text("trainer-2 crashed")
        expect(page.locator("[data-event=Intact]")).to_be_visible()
