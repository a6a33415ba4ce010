"""Two real etcds get the same faults at the same time. Only one has a FailureGroup, with the shipped settings."""

import itertools
import signal
import subprocess
import sys
import time

import pytest
import steady_writes
from driver import Job, until
from driver.cluster import OPERATOR_NODE, TIMEOUT
from driver.host import in_node, send
from driver.manifests import INJECT, failure_group, one, true_condition
from etcd_store import MEMBERS, store

HOST = "kubernetes.io/hostname"
FAULTY_NODE, DRAINED_NODE = "node2", "node3"
# Twice the default patienceSeconds.
SLOW_START_SECONDS = 60
# An election takes up to 2 s, and a write that reaches a hung member fails after 2 s more.
QUORUM_LOST_SECONDS = 8
START = f"""echo starts
if rm /data/$NAME.slow 2>/dev/null; then sleep {SLOW_START_SECONDS}; fi
exec "$@"
"""


def manifests(data):
    """Each member has one of three nodes, so a drained one waits for its node, as it would for a local volume."""
    objects = store(data)
    template = one(objects, "StatefulSet")["spec"]["template"]
    template["metadata"]["labels"] |= INJECT
    nodes = {"key": HOST, "operator": "In", "values": [OPERATOR_NODE, FAULTY_NODE, DRAINED_NODE]}
    apart = {"topologyKey": HOST, "labelSelector": {"matchLabels": {"app": "etcd"}}}
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    template["spec"]["affinity"] = {
        "nodeAffinity": {required: {"nodeSelectorTerms": [{"matchExpressions": [nodes]}]}},
        "podAntiAffinity": {required: [apart]},
    }
    (etcd,) = template["spec"]["containers"]
    etcd["command"] = ["sh", "-c", START, "sh", *etcd["command"]]
    etcd["startupProbe"] = etcd["readinessProbe"] | {"failureThreshold": 300}
    check = {"httpGet": {"port": 2379, "path": "/livez"}}
    return [failure_group("etcd", detection={"application": check}, remediation={"mode": "Enforce"}), *objects]


class Store:
    def __init__(self, job):
        self.job, self.name = job, "with Fusebox" if job.fusebox else "without"
        self.data, self.writes = job.folder / f"{job.namespace}-data", job.folder / f"{job.namespace}-writes.log"
        job.apply(manifests(self.data))

    def start_writes(self):
        address = self.job.kubectl("get", "service", "clients", "--output=jsonpath={.spec.clusterIP}")
        command = [*in_node(OPERATOR_NODE), sys.executable, steady_writes.__file__, address]
        with self.writes.open("ab") as log:
            client = self.job.cleanup.enter_context(subprocess.Popen(command, stdout=log))
        self.job.cleanup.callback(client.kill)
        self.job.until("the first write", self.writes.read_text)

    def longest_pause(self, since):
        now = time.time()
        times = sorted(at for at in map(float, self.writes.read_text().split()) if since < at < now)
        return max(later - earlier for earlier, later in itertools.pairwise([since, *times, now]))

    def member_on(self, node):
        return next(pod for pod, own in self.job.nodes().items() if own == node)

    def starts(self, since):
        """The node of each start of a server."""
        return sorted(
            line.node for line in self.job.logs.lines("starts", container="etcd", after=since) if line.text == "starts"
        )

    def is_whole(self):
        ready = [pod for pod in self.job.pods() if true_condition(pod, "Ready")]
        return len(ready) == len(self.job.nodes()) == MEMBERS and self.allowed_disruptions() == 1

    def allowed_disruptions(self):
        (budget,) = self.job.items("policy/v1", "poddisruptionbudgets")
        return budget["status"]["disruptionsAllowed"]

    def signal(self, number):
        """Only the server gets it, so that its agent goes on."""
        (server,) = self.job.pids(self.member_on(FAULTY_NODE), "etcd")
        send(number, [server])

    def hang(self):
        self.signal(signal.SIGSTOP)

    def crash(self):
        (self.data / f"{self.member_on(FAULTY_NODE)}.slow").touch()
        self.signal(signal.SIGKILL)

    def until_back(self, since):
        """Returns the seconds from the fault until the faulty member was ready again."""

        def is_back():
            pod = self.job.pod(self.member_on(FAULTY_NODE))
            return FAULTY_NODE in self.starts(since) and true_condition(pod, "Ready")

        self.job.until("the member to return", is_back)
        return time.time() - since


def until_whole(stores):
    for each in stores:
        each.job.until("three ready members", each.is_whole)
        each.job.until("a ready group", lambda job=each.job: not job.fusebox or job.group_is("Ready", MEMBERS))


def start_drain(job):
    words = ["kubectl", "drain", DRAINED_NODE, "--pod-selector=app=etcd", "--delete-emptydir-data", TIMEOUT]
    with (job.folder / "drain.log").open("ab") as log:
        drain = subprocess.Popen(words, env=job.cluster.environment, stdout=log, stderr=log)
    job.cleanup.enter_context(drain)
    job.cleanup.callback(drain.kill)
    return drain


def go_through(stores, fault, drains):
    """Returns the time of the fault, and how long the member with Fusebox was away."""
    repaired, twin = stores
    began = time.time()
    for each in stores:
        fault(each)
    # Before the budget shows the fault, a drain would cost both stores their quorum.
    for each in stores:
        each.job.until("the budget to show the fault", lambda each=each: each.allowed_disruptions() == 0)
    drain = start_drain(repaired.job) if drains else None
    away_seconds = repaired.until_back(began)
    if fault is Store.hang:
        assert twin.starts(began) == []
        # Without Fusebox, an administrator has to do this.
        twin.signal(signal.SIGKILL)
    twin.until_back(began)
    if drain:
        until("the drain to end", lambda: drain.poll() is not None)
        assert drain.returncode == 0
        repaired.job.cluster.restore_nodes()
    until_whole(stores)
    return began, away_seconds


@pytest.mark.long
@pytest.mark.timeout(3600)
def test_etcd_keeps_its_quorum_wherever_it_does_without_fusebox_and_a_hung_member_returns(job, injection, report):
    with Job(job.cluster, "job", job.folder, fusebox=False) as without:
        stores = Store(job), Store(without)
        until_whole(stores)
        for each in stores:
            each.start_writes()
        job.cluster.until_warm()
        report("| fault | longest pause of writes with Fusebox | without | the member is back after | repairs so far |")
        for drains, fault in itertools.product([False, True], [Store.hang, Store.crash]):
            began, away_seconds = go_through(stores, fault, drains)
            pause, twins_pause = (each.longest_pause(began) for each in stores)
            repairs = [each["action"] for each in job.status().get("repairs", {}).get("actions", [])]
            name = fault.__name__ + " and drain" * drains
            report(f"| {name} | {pause:.1f} s | {twins_pause:.1f} s | {away_seconds:.0f} s | {', '.join(repairs)} |")
            assert pause < QUORUM_LOST_SECONDS or twins_pause >= QUORUM_LOST_SECONDS
            # No sound member was stopped, and no slow start began anew.
            assert [each.starts(began) for each in stores] == [[FAULTY_NODE] + [DRAINED_NODE] * drains] * 2
