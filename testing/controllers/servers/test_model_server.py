"""The vLLM sample, with the real vLLM and with a stand-in that has its probes."""

import contextlib
import http.client
import json
import os
import signal
import statistics
import time
from collections import defaultdict
from collections.abc import Iterable, Sequence
from pathlib import Path

import alerts
import pytest
import vllm_sample
from bench import Bench
from driver.manifests import FUSEBOX_API, GROUP, manifest, pod_specs
from driver.waiting import WAIT_SECONDS
from model_server import FAULTS, LABELS, Cost, ModelServer

PROBE_PERIOD_SECONDS, PROBE_THRESHOLD = 10, 3
IDLE_SECONDS, SLOW_SECONDS = 300, 6
# Servers with the names of their labels, and costs by that name and the fault.
Servers = list[tuple[str, ModelServer]]
Costs = dict[tuple[str, str], Cost]


@pytest.fixture(autouse=True)
def controller(bench: Bench) -> None:
    bench.cluster.add_controllers("lws")


def agent_is_ready(server: ModelServer) -> bool:
    with contextlib.closing(http.client.HTTPConnection(server.address(), 7118, WAIT_SECONDS)) as connection:
        connection.request("GET", "/readyz")
        return connection.getresponse().status == 200


def median_costs(bench: Bench, servers: Servers, faults: Sequence[str]) -> Costs:
    """All servers meet each fault at the same time."""
    costs = defaultdict(list)
    by_job = {server.job: (name, server) for name, server in servers}
    for fault in faults:

        def measure(job, fault=fault):
            name, server = by_job[job]
            costs[name, fault].append(cost := server.cost_of(fault))
            bench.report(job, f"{name}, {fault}", f"{cost}, load {os.getloadavg()[0]:.0f}")

        bench.each(by_job, measure)
    medians = {case: Cost(*map(statistics.median, zip(*each))) for case, each in costs.items()}
    for (name, fault), cost in sorted(medians.items()):
        bench.report(dict(servers)[name].job, f"median: {name}, {fault}", str(cost))
    return medians


def stand_ins(bench: Bench, names: Iterable[str], shared: Path) -> Servers:
    """Each has two replicas that load for 20 s, and gets ten requests a second."""
    servers = []
    for name in names:
        job = bench.job("lws", bool(LABELS[name]))
        servers.append((name, ModelServer(job, vllm_sample.with_stand_in(20, shared), LABELS[name], replicas=2)))
    for _, server in servers:
        server.until_ready(2)
        server.start_completions(per_second=10, timeout_seconds=2)
    return servers


def missed_bounds(costs: Costs) -> list[str]:
    """Compares the first label alone, which the manual recommends, with no label."""
    missed = []
    for fault in sorted({fault for _, fault in costs}):
        labelled, without = costs["first label", fault], costs["no label", fault]
        most = without.failed_requests if fault in ("engine", "update") else without.failed_requests / 4
        if labelled.failed_requests > most:
            missed.append(f"{fault}: too many failed requests")
        if labelled.return_seconds > without.return_seconds + PROBE_PERIOD_SECONDS:
            missed.append(f"{fault}: a late return")
    return missed


def test_wrapped_server_is_unready_while_it_loads_again_and_finishes_its_request_in_an_update(bench, tmp_path):
    # With the patient profile and the long grace period, a slow machine changes nothing.
    patient = manifest(FUSEBOX_API, "FailureGroupProfile", "patient", extends="training", readiness=True)
    objects, job = vllm_sample.with_stand_in(0, tmp_path), bench.job("lws")
    for spec in pod_specs(objects):
        spec["terminationGracePeriodSeconds"] = 2 * WAIT_SECONDS
    server = ModelServer(job, [patient, *objects], LABELS["both labels"] | {GROUP: "patient"}, replicas=1)
    server.until_ready(1)

    (tmp_path / "load").touch()
    kubelet_knows_at = time.time() + PROBE_PERIOD_SECONDS * PROBE_THRESHOLD
    server.kill_engine()
    job.until("the second load", lambda: job.logs.lines("the load is held"))
    assert not agent_is_ready(server) or time.time() > kubelet_knows_at
    (tmp_path / "load").unlink()
    job.until("an answer and a ready agent", lambda: server.ask().result() and agent_is_ready(server))
    server.until_ready(1)

    (tmp_path / "request").touch()
    under_way, since = server.ask(tokens=40), time.time()
    job.until("the request", lambda: job.logs.lines("the request is held"))
    server.begin_update()
    job.until("the kubelet's signal", lambda: job.logs.lines("SIGTERM", pod=server.leader, after=since))
    (tmp_path / "request").unlink()
    assert under_way.result()
    job.until("the server's signal", lambda: job.logs.lines("the server got SIGTERM", pod=server.leader, after=since))


@pytest.mark.measurement
@pytest.mark.timeout(3600)
class TestStandIn:
    def test_first_label_loses_fewer_requests_and_returns_no_later_after_short_faults(self, bench, tmp_path):
        costs = median_costs(bench, stand_ins(bench, LABELS, tmp_path), FAULTS * 3)
        assert costs["both labels", "update"].failed_requests == 0
        assert missed_bounds(costs) == []

    def test_first_label_loses_fewer_requests_and_returns_no_later_after_a_lasting_cut(self, bench, tmp_path):
        servers = stand_ins(bench, ["no label", "first label"] * 3, tmp_path)
        assert missed_bounds(median_costs(bench, servers, ["lasting cut"])) == []


@pytest.mark.long
@pytest.mark.timeout(5400)
class TestVllm:
    @pytest.mark.rotating("servers")
    def test_sample_serves_again_after_each_fault(self, vllm, bench, tmp_path, pytestconfig):
        names = {"with": ["first label"], "without": ["no label"], "both": ["first label", "no label"]}
        servers = {}
        for name in names[pytestconfig.getoption("fusebox")]:
            job = bench.job("lws", bool(LABELS[name]))
            servers[name] = ModelServer(job, vllm_sample.with_vllm(vllm, tmp_path), LABELS[name], replicas=2)
        for server in servers.values():
            server.until_ready(2)
        for server in servers.values():
            server.start_completions(per_second=2, timeout_seconds=5)
        median_costs(bench, list(servers.items()), FAULTS)
        assert all(server.ask().result() for server in servers.values())

    def test_wrapped_server_returns_with_an_open_port_and_finishes_its_request_in_an_update(
        self, vllm, bench, tmp_path
    ):
        objects, job = vllm_sample.behind_shell(vllm_sample.with_vllm(vllm, tmp_path)), bench.job("lws")
        pod_specs(objects)[0]["terminationGracePeriodSeconds"] = WAIT_SECONDS
        server = ModelServer(job, objects, LABELS["both labels"], replicas=1)
        server.until_ready(1)
        since = time.time()
        server.kill_engine()
        job.until("the replica to leave", lambda: server.left_after(0, since))
        server.until_ready(1)
        assert server.ask().result()
        bench.report(job, "both labels, engine: answers again", time.time() - since)

        under_way, since = server.ask(tokens=300), time.time()
        server.begin_update()
        assert under_way.result()
        bench.report(job, "both labels, update: the request has finished", time.time() - since)

    @pytest.mark.rotating("servers")
    def test_idle_or_briefly_slow_server_causes_no_report_alert_or_restart(self, vllm, bench, tmp_path, promtool):
        servers = {}
        for name in "first label", "both labels":
            objects, job = vllm_sample.with_vllm(vllm, tmp_path), bench.job("lws")
            if name == "first label":
                health = {"httpGet": {"port": 8080, "path": "/health"}, "periodSeconds": 5, "timeoutSeconds": 5}
                (leader,) = pod_specs(objects)[0]["containers"]
                leader.update(livenessProbe=health, startupProbe=health | {"failureThreshold": 240})
            servers[job] = ModelServer(job, objects, LABELS[name], replicas=1)
        for server in servers.values():
            server.until_ready(1)

        def idle_and_stall(job):
            server = servers[job]
            assert server.ask(tokens=100).result()
            since, epoch = time.time(), job.status()["epoch"]

            def disturbance():
                status = job.status()
                return status.get("hang") or status["epoch"] != epoch or server.left_after(0, since)

            assert not job.wait(disturbance, IDLE_SECONDS)
            assert not alerts.fires(promtool, "FuseboxMemberHangs", job, bench.folder)
            assert json.loads(job.plugin("check", "lws/llm", "-ojson"))["problems"] == []
            server.signal(signal.SIGSTOP, "vllm")
            assert not job.wait(disturbance, SLOW_SECONDS)
            server.signal(signal.SIGCONT, "vllm")
            assert not job.wait(disturbance, PROBE_PERIOD_SECONDS * PROBE_THRESHOLD)
            assert server.ask().result()
            assert not job.logs.lines("hang:", after=since)

        bench.each(servers, idle_and_stall)
