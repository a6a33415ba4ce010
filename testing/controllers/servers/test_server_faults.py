"""A server leaves its Service for a fault of the server, never for one of an agent."""

import os
import time

import pytest
import vllm_sample
from driver.cluster import OPERATOR_NODE
from driver.manifests import FUSEBOX_API, GROUP, manifest, pod_specs
from model_server import LABELS, ModelServer

STALL_SECONDS, BLOCK_SECONDS = 15, 30
MOST_FAILED_REQUESTS, RETURN_SECONDS, NEW_PODS_SECONDS = 15, 3, 60


@pytest.fixture(autouse=True)
def controller(bench):
    bench.cluster.add_controllers("lws")


def probe_was_cut_short(job):
    messages = [event["message"] for event in job.items("v1", "events") if ":7118/readyz" in event["message"]]
    return any("reset by peer" in message or "EOF" in message for message in messages)


def stay_while_the_agents_port_is_blocked(server):
    job, since = server.job, time.time()
    with server.agents_port_blocked():
        job.until("the agents to lose each other", lambda: job.status()["fuse"] != "Intact")
        assert not job.wait(lambda: server.left_after(0, since) is not None, 2)
        assert server.ask().result()
    job.until("the agents to meet again", lambda: job.status()["fuse"] == "Intact")
    assert server.left_after(0, since) is None


def test_replica_stays_through_faults_of_its_agents_and_leaves_for_a_frozen_worker_without_the_operator(
    bench, tmp_path
):
    # With the longest timeouts, a slow machine does not end the lease of the wrapped server.
    detection = {"unresponsiveTimeoutMilliseconds": 60_000, "suspicionTimeoutMilliseconds": 59_000}
    patient = manifest(FUSEBOX_API, "FailureGroupProfile", "patient", extends="serving", detection=detection)
    servers = {}
    for labels in LABELS["first label"], LABELS["both labels"] | {GROUP: "patient"}:
        job = bench.job("lws")
        servers[job] = ModelServer(job, [patient, *vllm_sample.with_stand_in(0, tmp_path)], labels, replicas=1)
    unwrapped, wrapped = servers.values()
    unwrapped.until_ready(1)
    # The server is ready without an epoch, but only an intact one lets the agents notice the faults.
    unwrapped.job.until("an intact epoch", lambda: unwrapped.job.status().get("fuse") == "Intact")
    stay_while_the_agents_port_is_blocked(unwrapped)
    wrapped.until_ready(1)

    def meet_faults(job):
        server = servers[job]
        since, programs = time.time(), server.programs()
        server.stall_agents(5, worker_only=True)
        assert server.left_after(0, since) is None

        frozen = job.fault("freeze", f"{server.leader}-1")
        under_way = server.ask()
        job.until("the replica to leave", lambda: server.left_after(0, since))
        bench.cluster.heal(frozen)
        server.until_ready(1)
        assert under_way.result()

        since = time.time()
        server.kill_agents()
        assert server.ask().result()
        if server.left_after(0, since) is not None:
            job.until("the event of a probe that the dying agent had accepted", lambda: probe_was_cut_short(job))
        assert server.programs() == programs
        assert job.charged_restarts() == 0

    with bench.cluster.operator_stopped():
        bench.each(servers, meet_faults)


@pytest.mark.measurement
@pytest.mark.timeout(5400)
class TestServerFaults:
    """Each server has two replicas, and gets five requests a second, which fail after 2 s."""

    @pytest.fixture(params=["stand_in", "vllm"])
    def start(self, request, bench, tmp_path):
        def objects():
            if request.param == "vllm":
                return vllm_sample.with_vllm(request.getfixturevalue("vllm"), tmp_path)
            return vllm_sample.with_stand_in(20, tmp_path)

        def start_servers(*names):
            servers = {}
            for name in names:
                job = bench.job("lws", bool(LABELS[name]))
                servers[job] = name, ModelServer(job, objects(), LABELS[name], replicas=2)
            for _, server in servers.values():
                server.until_ready(2)
            for _, server in servers.values():
                server.start_completions(per_second=5, timeout_seconds=2)
            return servers

        return start_servers

    def test_faults_of_all_agents_cost_no_request_and_no_restart(self, bench, start):
        servers, missed = start(*LABELS), []
        faults = {
            "killed three times": lambda server: [server.kill_agents() for _ in range(3)],
            "stopped": lambda server: server.stall_agents(STALL_SECONDS),
            "stopped in the workers": lambda server: server.stall_agents(STALL_SECONDS, worker_only=True),
        }

        def meet_all(situation):
            for fault, make in faults.items():
                since = time.time()
                programs = {job: server.programs() for job, (_, server) in servers.items()}
                bench.each([job for job in servers if job.fusebox], lambda job, make=make: make(servers[job][1]))
                until = time.time() + 5
                for job, (name, server) in servers.items():
                    failed, sent = server.failed_requests(since, until)
                    left = sum(server.left_after(replica, since) is not None for replica in range(2))
                    restarted = len(programs[job] - server.programs()) + job.charged_restarts()
                    what = f"{name}, agents {fault}{situation}"
                    result = f"{failed} of {sent} failed, {left} replicas left, {restarted} restarts"
                    bench.report(job, what, f"{result}, load {os.getloadavg()[0]:.0f}")
                    if job.fusebox and (failed or left or restarted):
                        missed.append(f"{what}: {result}")

        meet_all("")
        with bench.cluster.operator_stopped():
            meet_all(", no operator")
        assert missed == []

    def test_blocked_port_and_repeated_stalls_of_agents_cost_no_request(self, bench, start):
        ((job, (_, server)),) = start("first label").items()

        def block():
            with server.agents_port_blocked():
                time.sleep(BLOCK_SECONDS)

        def stall_often():
            for _ in range(8):
                server.stall_agents(4)
                time.sleep(1)

        failures = {}
        for fault, make in {"the agents' port is blocked": block, "the agents stall repeatedly": stall_often}.items():
            job.until("intact epochs", lambda: all(group["status"]["fuse"] == "Intact" for group in job.groups()))
            since = time.time()
            make()
            failures[fault], sent = server.failed_requests(since, time.time() + 5)
            bench.report(job, fault, f"{failures[fault]} of {sent} failed, load {os.getloadavg()[0]:.0f}")
        assert not any(failures.values()), failures

    # Two cores answer five requests a second for only one real vLLM, so the servers take turns.
    @pytest.mark.parametrize("name", ["no label", "first label"])
    def test_frozen_or_cut_off_worker_costs_few_requests_and_its_replica_returns_with_its_first_answer(
        self, bench, start, name
    ):
        ((job, (_, server)),) = start(name).items()
        missed = []
        for fault in "freeze", "cut":
            failed, answered, returned = server.outage_of_worker(fault)
            result = f"{failed} failed, answers after {answered:.1f} s, in its Service after {returned:.1f} s"
            bench.report(job, f"{name}, {fault}", f"{result}, load {os.getloadavg()[0]:.0f}")
            if job.fusebox and (failed > MOST_FAILED_REQUESTS or returned > answered + RETURN_SECONDS):
                missed.append(f"{fault}: {result}")
        assert missed == []


@pytest.mark.measurement
@pytest.mark.timeout(1800)
def test_profile_that_repairs_gives_new_pods_to_a_replica_whose_worker_has_lost_its_node(bench, tmp_path):
    cluster, lost_node = bench.cluster, "node3"
    remediation = {"mode": "Enforce", "replace": True}
    profile = manifest(FUSEBOX_API, "FailureGroupProfile", "repaired", extends="serving", remediation=remediation)
    servers = {}
    for job in bench.job("lws", unattended=True), bench.job("lws", fusebox=False):
        objects = vllm_sample.with_stand_in(20, tmp_path)
        leader, worker = pod_specs(objects)
        leader["nodeSelector"] = {"kubernetes.io/hostname": OPERATOR_NODE}
        there = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [lost_node]}]}
        preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": there}]}
        worker["affinity"] = {"nodeAffinity": preferred}
        labels = {GROUP: "repaired"} if job.fusebox else {}
        servers[job] = ModelServer(job, [profile, *objects] if job.fusebox else objects, labels, replicas=1)
    for job, server in servers.items():
        server.until_ready(1)
        assert job.pod(f"{server.leader}-1")["spec"]["nodeName"] == lost_node
    old = {pod["metadata"]["uid"] for job in servers for pod in job.pods()}
    cluster.until_warm()
    lost = cluster.fault("kill", f"node/{lost_node}").at

    def measure(job):
        def new_pods_run():
            return sum(p["metadata"]["uid"] not in old and p["status"]["phase"] == "Running" for p in job.pods()) == 2

        seconds = job.wait(new_pods_run, 3 * NEW_PODS_SECONDS) and time.time() - lost
        bench.report(job, "a worker's node is lost: new pods run", seconds or f"not within {3 * NEW_PODS_SECONDS} s")
        if job.fusebox:
            assert seconds
            servers[job].until_ready(1)
            assert servers[job].ask().result()
            assert seconds <= NEW_PODS_SECONDS

    bench.each(servers, measure)
