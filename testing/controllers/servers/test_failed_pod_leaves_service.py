"""Plain servers under a hand-written FailureGroup, as a client of their Service sees them."""

import signal
import time

import pytest
from driver import host
from driver.manifests import INJECT, failure_group, manifest, on_distinct_nodes, template, true_condition
from service_client import ServiceClient

pytestmark = pytest.mark.usefixtures("injection")
LOST_NODE = "node3"
# The operator is on node1, and is no witness for an accuser there. So the agent that stalls is the one on node1.
NODES = {"trio": ["node1", "node2", LOST_NODE], "pair": ["node2", LOST_NODE], "stalled": ["node1", "node2"]}
SERVER = "trap exit TERM; echo serves | busybox tee index.html; busybox httpd -f -p 8080 & wait"
DETECTION = {"suspicionTimeoutMilliseconds": 3000, "unresponsiveTimeoutMilliseconds": 3000}
# The patience holds back every step of a repair but the mark.
REMEDIATION = {"mode": "Enforce", "podAction": "Restart", "actOnPeersOnly": True, "patienceSeconds": 600}


def servers(name):
    pod = template(SERVER, INJECT | {"app": name}, affinity=on_distinct_nodes(name, NODES[name]))
    spec = {"replicas": len(NODES[name]), "selector": {"matchLabels": {"app": name}}, "template": pod}
    return [
        failure_group(name, minMembers=len(NODES[name]), detection=DETECTION, remediation=REMEDIATION),
        manifest("v1", "Service", name, selector={"app": name}, ports=[{"port": 8080}]),
        manifest("apps/v1", "StatefulSet", name, podManagementPolicy="Parallel", **spec),
    ]


def test_pods_of_a_lost_node_leave_their_services_and_return_while_a_pod_with_a_stalled_agent_stays(job):
    job.apply([each for name in NODES for each in servers(name)])
    clients = {name: ServiceClient(job, name) for name in NODES}
    members = {name: {f"{name}-{index}" for index in range(len(NODES[name]))} for name in NODES}
    pod_changes = job.watch("v1", "pods")

    def are_whole():
        serve = all(clients[name].ready_pods()[-1][1] == members[name] for name in NODES)
        return serve and all(true_condition(group, "Ready") for group in job.groups())

    def pod_on(node, name):
        return next(pod for pod, place in job.nodes().items() if place == node and pod in members[name])

    def suspects():
        return {each["podName"] for group in job.groups() for each in group["status"].get("suspects", [])}

    def pods_with_event(reason):
        return {event["involvedObject"]["name"] for event in job.items("v1", "events") if event["reason"] == reason}

    def marked_pods():
        metrics = job.cluster.operator_metrics().items()
        return sum(value for name, value in metrics if "_marked_pods{" in name and f'"{job.namespace}"' in name)

    def servers_started():
        return [(line.uid, line.restarts) for line in job.logs.lines("serves", container="program")]

    job.until("three whole groups", are_whole)
    for client in clients.values():
        client.launch_requests()
    for client in clients.values():
        client.until_all_requests_succeed()
    lost, stalled = {name: pod_on(LOST_NODE, name) for name in ("trio", "pair")}, pod_on("node1", "stalled")
    started, agent = servers_started(), job.pids(stalled, "java")
    assert agent

    since = time.time()
    host.send(signal.SIGSTOP, agent)
    job.cleanup.callback(host.send, signal.SIGCONT, agent)
    # The peers cannot tell a cut from the node's death, and a cut can heal without a restart.
    cut = job.cluster.fault("cut", f"node/{LOST_NODE}")
    job.until("the verdict on the stalled agent", lambda: stalled in suspects())
    for name, pod in lost.items():
        job.until(f"{pod} to leave", lambda name=name, pod=pod: pod not in clients[name].ready_pods()[-1][1])
        clients[name].until_all_requests_succeed()
        assert clients[name].failed_requests(since, since + 3)[0] > 0
        assert clients[name].ready_pods()[-1][1] == members[name] - {pod}
    job.until("the events of the marks", lambda: pods_with_event("PodLeftServices") >= set(lost.values()))
    job.until("the metric of the marks", lambda: marked_pods() == len(lost), poll_seconds=1)

    job.cluster.heal(cut)
    host.send(signal.SIGCONT, agent)
    job.until("the pods' return", are_whole)
    job.until("the events of the return", lambda: pods_with_event("PodBackInServices") >= set(lost.values()))
    assert clients["stalled"].failed_requests(since, time.time())[0] == 0
    assert all(pods == members["stalled"] for _, pods in clients["stalled"].ready_pods(since))
    marks = {
        (change.object["metadata"]["name"], each["reason"])
        for change in pod_changes
        for each in change.object["status"].get("conditions", [])
        if each["type"] == "Ready" and each.get("reason", "").startswith("Fusebox")
    }
    assert marks == {(pod, "FuseboxPodSilent") for pod in lost.values()}
    assert servers_started() == started
