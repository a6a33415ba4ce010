"""A real etcd of three members, with its Services and its disruption budget."""

from pathlib import Path

from driver import Json
from driver.host_pods import field_variable
from driver.manifests import IMAGE, headless_service, manifest
from embedded import record

MEMBERS = 3
PEERS = ",".join(f"etcd-{index}=http://etcd-{index}.etcd:2380" for index in range(MEMBERS))
COMMAND = f"""/programs/etcd --name=$(NAME) --data-dir=/data/$(NAME) --log-level=error --initial-cluster={PEERS}
    --listen-peer-urls=http://$(IP):2380 --initial-advertise-peer-urls=http://$(NAME).etcd:2380
    --listen-client-urls=http://0.0.0.0:2379 --advertise-client-urls=http://$(NAME).etcd:2379"""


def store(data: Path) -> list[Json]:
    """The members start in parallel and find each other while unready, as in the usual charts."""
    cluster = record.read()
    assert cluster, "the embedded cluster is not up"
    folders = {"programs": Path(cluster.binaries) / "bin", "data": data}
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
