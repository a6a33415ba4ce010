"""The servers, and the three setups in which each of them runs. Pure."""

from dataclasses import dataclass
from pathlib import Path

from driver import Json
from driver.host_pods import host_spec
from driver.manifests import INJECT, failure_group, headless_service, manifest, on_distinct_nodes

FUSEBOX, CHART, QUICKEST = "Fusebox", "the chart's probes", "the quickest probes"
# The spare node has the client and the operator. It is closed until all servers run, and then takes replacements.
SPARE_NODE, *_, LOST_NODE = NODES = ["node1", "node2", "node3", "node4"]
NAME, NOBODY = "store", 65534
README_REMEDIATION = {"mode": "Enforce", "podAction": "Restart", "nodeAction": "Cordon", "actOnPeersOnly": True}
# The first pod is the primary. A Deployment's pods have no numbers, so there all servers are independent.
PRIMARY = f"{NAME}-0.peers"
IS_REPLICA = f'echo "$POD_NAME" | grep -qx "{NAME}-[1-9][0-9]*"'


def probe(period: int, timeout: int, failures: int) -> Json:
    return {"periodSeconds": period, "timeoutSeconds": timeout, "failureThreshold": failures}


@dataclass(frozen=True)
class Server:
    name: str
    members: int
    port: int
    # The name of its processes.
    program: str
    script: str
    # What the client sends, and a part of the answer.
    request: bytes
    answer: bytes
    # Fusebox's application check.
    check: Json
    # What the probes of its public chart do, and their times.
    action: Json
    readiness: Json
    liveness: Json


def postgres_message(kind: bytes, body: bytes) -> bytes:
    return kind + (len(body) + 4).to_bytes(4, "big") + body


REDIS = Server(
    "redis",
    members=3,
    port=6379,
    program="redis-server",
    script=f"""{IS_REPLICA} && set -- --replicaof {PRIMARY} 6379
        exec redis-server --protected-mode no --save '' --dir /tmp "$@" """,
    request=b"PING\r\n",
    answer=b"+PONG",
    check={"tcpSocket": {"port": 6379, "send": r"PING\r\n", "expect": "+PONG|-NOAUTH|-LOADING|-MASTERDOWN|-ERR max"}},
    # Bitnami's chart.
    action={"exec": {"command": ["redis-cli", "ping"]}},
    readiness=probe(5, 2, 5),
    liveness=probe(5, 6, 5),
)
NATS = Server(
    "nats",
    members=3,
    port=4222,
    program="nats-server",
    script=f"""exec /usr/sbin/nats-server --http_port 8222 --cluster_name {NAME} --cluster nats://0.0.0.0:6222 \
        --routes nats://{PRIMARY}:6222""",
    request=b"CONNECT {}\r\nPING\r\n",
    answer=b"PONG",
    check={"httpGet": {"port": 8222, "path": "/healthz"}},
    # NATS' own chart.
    action={"httpGet": {"port": 8222, "path": "/healthz"}},
    readiness=probe(10, 5, 3),
    liveness=probe(30, 5, 3),
)
POSTGRES = Server(
    "postgres",
    members=2,
    port=5432,
    program="postgres",
    script=f"""[ -d /tmp/data ] || cp -a /seed/data /tmp/data
        {IS_REPLICA} && touch /tmp/data/standby.signal
        exec /postgres/postgres -D /tmp/data -h '*' -k '' -c shared_buffers=8MB -c fsync=off \
            -c 'primary_conninfo=host={PRIMARY} user=postgres'""",
    request=postgres_message(b"", b"\0\3\0\0user\0postgres\0\0")
    + postgres_message(b"Q", b"select 1\0")
    + postgres_message(b"X", b""),
    answer=b"SELECT 1",
    check={"tcpSocket": {"port": 5432, "send": r"\0\0\0\x08\x04\xd2\x16\x30", "expect": "N|G"}},
    # Bitnami's chart.
    action={"exec": {"command": ["/postgres/pg_isready", "-U", "postgres", "-h", "127.0.0.1"]}},
    readiness=probe(10, 5, 6),
    liveness=probe(10, 5, 6),
)
SERVERS = {server.name: server for server in (REDIS, NATS, POSTGRES)}


@dataclass(frozen=True)
class Workload:
    kind: str = "StatefulSet"
    force_delete: bool = False
    # Whether the fault shows only to a probe that needs the server's answer.
    hangs: bool = False


def probes(server: Server, setup: str, workload: Workload) -> Json:
    connects = {"tcpSocket": {"port": server.port}}
    readiness, liveness = server.action | server.readiness, server.action | server.liveness
    if setup == QUICKEST:
        # A command in the pod misses a lost network, and a connection misses a hang. So each fault gets the right one.
        readiness = (server.action if workload.hangs else connects) | probe(1, 1, 1)
    return {"startupProbe": connects | probe(1, 1, 300), "readinessProbe": readiness, "livenessProbe": liveness}


def placement(server: Server, members: int) -> Json:
    """The lost node gets one pod, or a third of a larger group."""
    if members == server.members:
        return {"affinity": on_distinct_nodes(NAME, [SPARE_NODE, *NODES[-members:]])}
    spread = {"topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"}
    return {"topologySpreadConstraints": [spread | {"labelSelector": {"matchLabels": {"app": NAME}}}]}


def objects(server: Server, setup: str, workload: Workload, members: int, folders: dict[str, Path]) -> list[Json]:
    """A job without Fusebox drops the group and the label. `folders` are mounted in each pod."""
    spec = host_spec(["sh", "-c", server.script], folders) | placement(server, members)
    spec["containers"][0] |= probes(server, setup, workload) | {"securityContext": {"runAsUser": NOBODY}}
    if setup == QUICKEST:
        at_once = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 0}
        spec["tolerations"] = [at_once | {"key": f"node.kubernetes.io/{key}"} for key in ("not-ready", "unreachable")]
    selector = {"matchLabels": {"app": NAME}}
    pod = {"metadata": {"labels": INJECT | {"app": NAME}}, "spec": spec}
    owner: Json = {"selector": selector, "template": pod}
    if workload.kind == "StatefulSet":
        owner |= {"serviceName": "peers", "podManagementPolicy": "Parallel"}
    peers = headless_service("peers")
    peers["spec"] |= {"selector": {"app": NAME}, "publishNotReadyAddresses": True}
    remediation = README_REMEDIATION | ({"forceDelete": True} if workload.force_delete else {})
    return [
        failure_group(NAME, detection={"application": server.check}, remediation=remediation),
        peers,
        manifest("v1", "Service", NAME, selector={"app": NAME}, ports=[{"port": server.port}]),
        manifest("policy/v1", "PodDisruptionBudget", NAME, selector=selector, maxUnavailable=1),
        manifest("apps/v1", workload.kind, NAME, replicas=members, **owner),
    ]
