"""The faults. Each hits the pods of all services on one node."""

import signal
import time
from collections.abc import Callable
from dataclasses import dataclass

from driver import host
from driver.cluster import TIMEOUT
from running_service import RunningService
from service_setups import LOST_NODE, NAME, Workload

PEER_PORT, API_PORT = "7946", "6443"
# Makes the fault, and returns when it hit each service.
Make = Callable[[list[RunningService]], list[float]]


@dataclass(frozen=True)
class Fault:
    make: Make
    whole_node: bool = True
    heals_after_seconds: int | None = None
    hits_leader: bool = False
    workload: Workload = Workload()
    has_rivals: bool = False


def of_node(kind: str, *options: str) -> Make:
    return lambda services: [services[0].cluster.fault(kind, f"node/{LOST_NODE}", *options).at] * len(services)


def of_pods(kind: str, *options: str) -> Make:
    def make(services: list[RunningService]) -> list[float]:
        times = []
        for service in services:
            times.append(service.fault(kind, service.victim, *options).at)
            # The next command would take processor time from this pod's way out of its Service.
            time.sleep(3)
        return times

    return make


def signal_to(number: int, find: Callable[[RunningService], list[int]]) -> Make:
    def make(services: list[RunningService]) -> list[float]:
        pids = [pid for service in services for pid in find(service)]
        at = time.time()
        host.send(number, pids)
        return [at] * len(services)

    return make


def roll_out(services: list[RunningService]) -> list[float]:
    at = time.time()
    for service in services:
        service.kubectl("rollout", "restart", f"statefulset/{NAME}")
    return [at] * len(services)


def drain(services: list[RunningService]) -> list[float]:
    at = time.time()
    services[0].cluster.kubectl("drain", LOST_NODE, "--delete-emptydir-data", TIMEOUT)
    return [at] * len(services)


def server(service: RunningService) -> list[int]:
    return service.processes_of_victim(service.server.program)


def agent(service: RunningService) -> list[int]:
    return service.processes_of_victim("java") if service.fusebox else []


FAULTS = {
    "dead-node": Fault(of_node("kill"), has_rivals=True),
    "cut-node": Fault(of_node("cut"), has_rivals=True),
    "dead-leader": Fault(of_node("kill"), hits_leader=True),
    "cut-leader": Fault(of_node("cut"), hits_leader=True),
    "cut-pod": Fault(of_pods("cut"), whole_node=False, has_rivals=True),
    "hang": Fault(signal_to(signal.SIGSTOP, server), whole_node=False, workload=Workload(hangs=True), has_rivals=True),
    **{f"cut-{seconds}s": Fault(of_node("cut"), heals_after_seconds=seconds) for seconds in (5, 20, 45)},
    "dead-node-deployment": Fault(of_node("kill"), workload=Workload("Deployment")),
    "dead-node-force-delete": Fault(of_node("kill"), workload=Workload(force_delete=True)),
    "killed-agent": Fault(signal_to(signal.SIGKILL, agent), whole_node=False),
    "stopped-agent": Fault(signal_to(signal.SIGSTOP, agent), whole_node=False),
    "blocked-agent": Fault(of_pods("cut", "--tcp-port", PEER_PORT), whole_node=False),
    "no-api-server": Fault(of_node("cut", "--tcp-port", API_PORT)),
    "rollout": Fault(roll_out),
    "drain": Fault(drain),
}
