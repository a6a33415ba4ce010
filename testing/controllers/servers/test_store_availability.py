"""A namespace's label does not change the availability of a real etcd."""

from pathlib import Path

import pytest
from driver.cluster import OPERATOR_NODE, TIMEOUT
from driver.host_pods import field_variable
from driver.manifests import GROUP, IMAGE, headless_service, manifest, true_condition
from embedded import record

MEMBERS = 3
PEERS = ",".join(f"etcd-{index}=http://etcd-{index}.etcd:2380" for index in range(MEMBERS))
COMMAND = f"""/programs/etcd --name=$(NAME) --data-dir=/data/$(NAME) --log-level=error --initial-cluster={PEERS}
    --listen-peer-urls=http://$(IP):2380 --initial-advertise-peer-urls=http://$(NAME).etcd:2380
    --listen-client-urls=http://$(IP):2379 --advertise-client-urls=http://$(NAME).etcd:2379"""


def store(data):
    """The members start in parallel and find each other while unready, as in the usual charts."""
    folders = {"programs": Path(record.read().binaries) / "bin", "data": data}
    etcd = {
        "name": "etcd",
        "image": IMAGE,
        "command": COMMAND.split(),
        "env": [field_variable("NAME", "metadata.name"), field_variable("IP", "status.podIP")],
        "readinessProbe": {"httpGet": {"path": "/readyz", "port": 2379}, "periodSeconds": 2, "timeoutSeconds": 5},
        "resources": {"requests": {"cpu": "50m"}},
        "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in folders],
    }
    volumes = [
        {"name": name, "hostPath": {"path": str(path), "type": "DirectoryOrCreate"}} for name, path in folders.items()
    ]
    pod = {"metadata": {"labels": {"app": "etcd"}}, "spec": {"containers": [etcd], "volumes": volumes}}
    selector = {"matchLabels": {"app": "etcd"}}
    peers = headless_service("etcd")
    peers["spec"]["publishNotReadyAddresses"] = True
    return [
        peers,
        manifest("v1", "Service", "clients", selector={"app": "etcd"}, ports=[{"port": 2379}]),
        manifest("policy/v1", "PodDisruptionBudget", "etcd", selector=selector, maxUnavailable=1),
        manifest(
            "apps/v1",
            "StatefulSet",
            "etcd",
            replicas=MEMBERS,
            podManagementPolicy="Parallel",
            serviceName="etcd",
            selector=selector,
            template=pod,
        ),
    ]


@pytest.mark.long
@pytest.mark.parametrize("profile", ["", "training", "serving"], ids=lambda name: name or "without")
def test_etcd_keeps_two_endpoints_through_a_rolling_restart_a_drain_and_a_kill(job, injection, profile, report):
    slices = job.watch("discovery.k8s.io/v1", "endpointslices", "kubernetes.io/service-name=clients")

    def endpoints(since):
        return [sum(one["conditions"]["ready"] for one in each.object["endpoints"] or []) for each in slices[since:]]

    def until_whole():
        job.kubectl("rollout", "status", "statefulset/etcd", TIMEOUT)
        job.until(
            "ready pods", lambda: endpoints(-1) == [MEMBERS] and all(true_condition(pod, "Ready") for pod in job.pods())
        )
        job.until("an intact group", lambda: not profile or job.group_is("Ready", MEMBERS))

    def drain():
        node = next(node for node in job.nodes().values() if node != OPERATOR_NODE)
        job.kubectl("drain", node, "--pod-selector=app=etcd", "--delete-emptydir-data", TIMEOUT)

    job.apply(store(job.folder / "data"), {GROUP: profile} if profile else {})
    until_whole()
    changes = {
        "rolling restart": lambda: job.kubectl("rollout", "restart", "statefulset/etcd"),
        "drain": drain,
        "kill": lambda: job.fault("kill", "etcd-1"),
    }
    for name, change in changes.items():
        assert not (profile and job.incidents())
        since = len(slices)
        change()
        job.until("a member to leave", lambda since=since: min(endpoints(since), default=MEMBERS) < MEMBERS)
        until_whole()
        report(f"| {name} | {profile or 'no label'} | at least {min(endpoints(since))} endpoints |")
        assert min(endpoints(since)) == MEMBERS - 1
    if profile:
        assert "etcd-1" in job.until("an incident", job.incidents)[0]["cause"]
