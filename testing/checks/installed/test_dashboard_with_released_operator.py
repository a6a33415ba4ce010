"""The dashboard with the real operator and agents of the last release, and through their upgrade."""

import json
import time

import pytest
from lockstep_job import GROUP, NAMESPACE, LockstepJob
from playwright.sync_api import expect
from running_dashboard import notice, running_dashboard
from test_job_with_released_pods import RELEASE, released_chart  # noqa: F401


@pytest.fixture
def job(kube, busybox, released_chart):  # noqa: F811
    release = ["fusebox", str(released_chart), "-n", "fusebox-system", "--create-namespace", "--wait"]
    kube.output("helm", "install", *release, "--set-string", f"image.tag={RELEASE},agentImage.tag={RELEASE}")
    with LockstepJob(kube).running() as running:
        yield running


@pytest.mark.long
@pytest.mark.timeout(7200)
def test_page_says_what_the_released_operator_lacks_until_it_is_upgraded(root, kube, job, kubectl_fusebox, page):
    with running_dashboard(kubectl_fusebox, kube.environment, GROUP) as address:
        page.goto(address)
        statuses = {"calm": job.until_true("Ready")}
        expect(notice(page, "OldOperator")).to_contain_text("older operator")
        expect(notice(page, "ViewsUnsupported")).to_contain_text("older release")
        began = time.time()
        with job.fault("freeze", "trainer-3"):
            job.until_named("trainer-3", after=began)
            statuses["frozen"] = job.status
            expect(page.locator("#headline")).to_contain_text("trainer-3 stopped answering")
            page.screenshot(path=root / "target/dashboard/cluster-released.png", full_page=True)
        (root / f"target/dashboard/statuses-{RELEASE}.json").write_text(json.dumps(statuses, indent=1) + "\n")

        kube.install("--reset-values")
        # The new definition has ended the job's watch.
        kube.kubectl("-n", NAMESPACE, "wait", "fgrp/trainer", "--for=jsonpath={.status.runTime.since}", "--timeout=2m")
        expect(notice(page, "OldOperator")).to_have_count(0)
        job.crash("trainer-2", "ValueError")
        expect(page.locator("#headline")).to_contain_text("trainer-2 crashed")
        expect(page.locator("[data-event=Intact]")).to_be_visible()
