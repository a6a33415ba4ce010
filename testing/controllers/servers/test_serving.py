"""A broken serving replica leaves its Service, and a healthy one stays."""

import contextlib
import time

import pytest
from driver.api import RefusedError
from driver.logs import PodLogs
from driver.manifests import GROUP, RUN, STAY, headless_service, manifest, pair_of, template
from serving import Serving

LEAVES_WITHIN_SECONDS = {"cut": 4, "freeze": 4, "kill": 2}
COUNTED_SECONDS = 15


def two_replicas(bench, *variants):
    bench.cluster.add_controllers("lws")
    servers = [Serving(bench.job("lws", fusebox)) for fusebox in variants]
    for serving in servers:
        serving.submit(replicas=2)
    for serving in servers:
        serving.until_ready(2)
        serving.start_requests()
    return servers


def report_fault(bench, serving, what, since):
    failed, sent = serving.failed_requests(since, since + COUNTED_SECONDS)
    left = serving.left_after(1, since)
    bench.report(serving.job, f"{what}: the replica leaves", left or f"not within {COUNTED_SECONDS} s")
    bench.report(serving.job, f"{what}: failed requests in {COUNTED_SECONDS} s", f"{failed} of {sent}")
    return left


def test_replica_whose_worker_is_cut_off_leaves_its_service_and_the_other_answers_every_request(bench):
    (serving,) = two_replicas(bench, True)
    since = serving.break_replica(1, "cut")
    serving.until_all_requests_succeed()
    assert serving.endpoints()[-1][1] == {0}
    bench.cluster.heal()
    serving.until_ready(2)
    assert serving.left_after(0, since) is None


class TestServing:
    def test_replica_with_a_lost_worker_leaves_the_endpoints(self, bench, bounds_time):
        watched, compared = two_replicas(bench, True, False)
        began, seconds = time.time(), {}
        for fault in LEAVES_WITHIN_SECONDS:
            since, compared_since = watched.break_replica(1, fault), compared.break_replica(1, fault)
            seconds[fault] = report_fault(bench, watched, f"{fault} of a worker", since)
            report_fault(bench, compared, f"{fault} of a worker", compared_since)
            assert fault == "kill" or watched.endpoints()[-1][1] == {0}
            bench.cluster.heal()
            for serving in (watched, compared):
                serving.until_ready(2)
                serving.until_all_requests_succeed()
        assert watched.left_after(0, began) is None
        with contextlib.closing(PodLogs("fusebox-system")) as operator:
            assert not operator.lines("at io.netty.", after=began), "a lost pod's connection left a stack trace"
        assert all(seconds.values()), seconds
        assert not bounds_time or all(seconds[fault] <= most for fault, most in LEAVES_WITHIN_SECONDS.items()), seconds

    def test_healthy_replica_stays_through_a_budget_an_update_and_an_operator_that_is_down(self, bench, bounds_time):
        (serving,) = two_replicas(bench, True)
        job, began = serving.job, time.time()
        leaders = {"matchLabels": {"leaderworkerset.sigs.k8s.io/worker-index": "0"}}
        job.apply([manifest("policy/v1", "PodDisruptionBudget", "serve", minAvailable=1, selector=leaders)])

        def until_budget_allows(evictions):
            def allowed():
                return job.items("policy/v1", "poddisruptionbudgets")[0]["status"]["disruptionsAllowed"]

            job.until(f"a budget of {evictions}", lambda: allowed() == evictions)

        until_budget_allows(1)
        outage = job.cleanup.enter_context(contextlib.ExitStack())
        outage.enter_context(bench.cluster.operator_stopped())
        assert serving.failed_requests(began, time.time() + COUNTED_SECONDS)[0] == 0
        assert serving.left_after(1, began) is None

        seconds = report_fault(bench, serving, "cut of a worker, no operator", serving.break_replica(1, "cut"))
        until_budget_allows(0)
        with pytest.raises(RefusedError, match="disruption budget"):
            job.evict("serve-0")
        job.evict("serve-1", dry_run=True)

        # The new replica cannot form without the operator, so the update must not go on to the healthy one.
        bench.cluster.heal()
        since = time.time()
        serving.begin_update()
        job.until(
            "a new replica",
            lambda: any("updated" in p["metadata"]["labels"] and p["status"]["phase"] == "Running" for p in job.pods()),
        )
        assert serving.failed_requests(since, time.time() + COUNTED_SECONDS)[0] == 0
        assert serving.left_after(0, began) is None

        since = time.time()
        outage.close()
        serving.until_updated(2)
        bench.report(job, "the operator is back: the update is complete", time.time() - since)
        until_budget_allows(1)
        assert all(ready for _, ready in serving.endpoints(began))
        assert seconds
        assert not bounds_time or seconds <= LEAVES_WITHIN_SECONDS["cut"]

    @pytest.mark.long
    @pytest.mark.rotating("servers")
    def test_workloads_that_would_deadlock_start_and_an_event_says_why(self, bench):
        bench.cluster.add_controllers("lws")
        job = bench.job("lws")
        script, labels = f"echo runs; {STAY}", {GROUP: "serving", RUN: "plain"}
        pods = {"size": 2, "workerTemplate": template(script, labels)}
        leader = manifest(
            job.sample.api, job.sample.kind, "leader", startupPolicy="LeaderReady", leaderWorkerTemplate=pods
        )
        hidden = pair_of("StatefulSet", "hidden", script, labels, podManagementPolicy="Parallel", serviceName="hidden")
        job.apply([leader, pair_of("StatefulSet", "ordered", script, labels), headless_service("hidden"), hidden])
        job.until("all programs", lambda: len({line.pod for line in job.logs.lines() if line.text == "runs"}) == 6)
        reasons = {"leader": "LeaderReady", "ordered": "OrderedReady", "hidden": "publishNotReadyAddresses"}

        def explained():
            events = [(each["involvedObject"]["name"], each["message"]) for each in job.items("v1", "events")]
            return {name for name, message in events if name in reasons and reasons[name] in message}

        job.until("an event on each workload", lambda: explained() == reasons.keys())
