"""etcd, API server, controller manager and scheduler: host processes, on the bridge's address or on loopback."""

import json
from pathlib import Path

from . import api, cgroups, kubeconfig, processes, waiting
from .binaries import Binaries
from .layout import API_URL, AUDIT, ETCD_ADDRESS, HOST_ADDRESS, KUBECONFIG, PKI, POD_NETWORK, SERVICE_NETWORK, STATE

_ETCD_CLIENT = f"http://{ETCD_ADDRESS}:2379"
_ETCD_PEER = f"http://{ETCD_ADDRESS}:2380"
API_START_SECONDS = 90

# Logs the operator's writes with request and response, except its frequent Leases, events and statuses.
_AUDIT_POLICY = {
    "apiVersion": "audit.k8s.io/v1",
    "kind": "Policy",
    "omitStages": ["RequestReceived"],
    "omitManagedFields": True,
    "rules": [
        {
            "level": "None",
            "resources": [
                {"group": "coordination.k8s.io"},
                {"group": "events.k8s.io"},
                {"group": "fusebox.dev", "resources": ["failuregroups/status"]},
            ],
        },
        {
            "level": "RequestResponse",
            "userGroups": ["system:serviceaccounts:fusebox-system"],
            "verbs": ["create", "update", "patch", "delete", "deletecollection"],
        },
        {"level": "None"},
    ],
}


def etcd_arguments(client_url: str, peer_url: str) -> list[str]:
    return [
        f"--data-dir={STATE}/etcd",
        f"--listen-client-urls={client_url}",
        f"--advertise-client-urls={client_url}",
        f"--listen-peer-urls={peer_url}",
        f"--initial-advertise-peer-urls={peer_url}",
        f"--initial-cluster=default={peer_url}",
        "--unsafe-no-fsync",  # the data dies with the cluster anyway
    ]


def api_server_arguments(etcd_url: str, address: str) -> list[str]:
    """The arguments that an API server needs with or without nodes."""
    return [
        f"--etcd-servers={etcd_url}",
        f"--bind-address={address}",
        f"--advertise-address={address}",
        f"--service-cluster-ip-range={SERVICE_NETWORK}",
        f"--tls-cert-file={PKI}/apiserver.crt",
        f"--tls-private-key-file={PKI}/apiserver.key",
        f"--client-ca-file={PKI}/ca.crt",
        f"--service-account-key-file={PKI}/service-account.pub",
        f"--service-account-signing-key-file={PKI}/service-account.key",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--authorization-mode=Node,RBAC",
        "--allow-privileged=true",
    ]


def start_etcd(binaries: Binaries) -> None:
    processes.start(
        binaries.program("etcd"),
        *etcd_arguments(_ETCD_CLIENT, _ETCD_PEER),
        log="etcd",
        launcher=cgroups.in_control_plane(),
    )


def start_api_server(binaries: Binaries) -> None:
    kubeconfig.write(KUBECONFIG, "admin")
    policy = STATE / "audit-policy.json"
    policy.write_text(json.dumps(_AUDIT_POLICY, indent=1))
    processes.start(
        binaries.program("kube-apiserver"),
        *api_server_arguments(_ETCD_CLIENT, HOST_ADDRESS),
        f"--kubelet-certificate-authority={PKI}/ca.crt",
        f"--kubelet-client-certificate={PKI}/kubelet-client.crt",
        f"--kubelet-client-key={PKI}/kubelet-client.key",
        "--kubelet-preferred-address-types=InternalIP",
        "--enable-admission-plugins=NodeRestriction",
        f"--audit-policy-file={policy}",
        f"--audit-log-path={AUDIT}",
        # The host has no kube-proxy, so webhooks and aggregated APIs are reached at their pods' addresses.
        "--enable-aggregator-routing=true",
        log="kube-apiserver",
        launcher=cgroups.in_control_plane(),
    )


def wait_api_server() -> None:
    waiting.until(api.is_ready, "the API server is ready", API_START_SECONDS, "kube-apiserver")


def start_controllers(binaries: Binaries) -> None:
    """Only once the API server is ready: without its RBAC rules they exit."""
    for program, identity, arguments in (
        ("kube-controller-manager", "controller-manager", _controller_manager_arguments()),
        ("kube-scheduler", "scheduler", []),
    ):
        if processes.find(program):
            continue
        config = _config(identity)
        processes.start(
            binaries.program(program),
            f"--kubeconfig={config}",
            f"--authentication-kubeconfig={config}",
            f"--authorization-kubeconfig={config}",
            f"--bind-address={HOST_ADDRESS}",
            "--leader-elect=false",
            *arguments,
            log=program,
            launcher=cgroups.in_control_plane(),
        )


def _controller_manager_arguments() -> list[str]:
    return [
        "--use-service-account-credentials=true",
        # Its forty controllers ask much while they start; with the default of 20 a second that takes five seconds.
        "--kube-api-qps=200",
        "--kube-api-burst=400",
        f"--service-account-private-key-file={PKI}/service-account.key",
        f"--root-ca-file={PKI}/ca.crt",
        f"--cluster-signing-cert-file={PKI}/ca.crt",
        f"--cluster-signing-key-file={PKI}/ca.key",
        f"--cluster-cidr={POD_NETWORK}",
        "--allocate-node-cidrs=false",
        f"--cert-dir={STATE}/controller-manager",
    ]


def _config(identity: str) -> Path:
    path = STATE / f"{identity}.kubeconfig"
    kubeconfig.write(path, identity)
    return path


def describe() -> str:
    return f"API server {API_URL}"
