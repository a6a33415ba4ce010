"""Faults that last until their block ends. Each yields the time at which it began, on the monotonic clock."""

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import defects
from driver import api
from driver.host import processes_in
from testbed import Testbed
from unattended_job import UnattendedJob

_SHUTDOWN = "node.cloudprovider.kubernetes.io/shutdown:NoSchedule"
_HEALTH_CHECKER = "nvidia.com/gpu-xid-error"


@contextmanager
def injected(bed: Testbed, kind: str, targets: list[str], *options: str) -> Iterator[float]:
    with ExitStack() as stack:
        faults = []
        for target in targets:
            faults.append(bed.cluster.fault(kind, target, *options))
            stack.callback(bed.cluster.heal, faults[-1])
        yield faults[0].at_nanos / 1e9


@contextmanager
def lost_node(bed: Testbed, *nodes: str) -> Iterator[float]:
    """The machines lose their network, and their programs run on."""
    with injected(bed, "cut", [f"node/{node}" for node in nodes]) as began:
        yield began


@contextmanager
def stopped_machine(bed: Testbed, node: str) -> Iterator[float]:
    """A cloud sets its taint once the node is NotReady. Here it comes at once, so that the repair cannot miss it."""
    with injected(bed, "kill", [f"node/{node}"]) as began:
        bed.cluster.kubectl("taint", "node", node, _SHUTDOWN)
        try:
            yield began
        finally:
            bed.cluster.kubectl("taint", "node", node, f"{_SHUTDOWN}-")


@contextmanager
def deleted_node(bed: Testbed, node: str) -> Iterator[float]:
    """The Node of a lost machine is deleted. The machine boots afterwards, because only a new kubelet registers."""
    with ExitStack() as boot, lost_node(bed, node) as began:
        api.request("DELETE", f"/api/v1/nodes/{node}")
        try:
            yield began
        finally:
            boot.enter_context(injected(bed, "kill", [f"node/{node}"]))


@contextmanager
def cordoned_node(bed: Testbed, node: str) -> Iterator[float]:
    bed.note(f"{node} is cordoned")
    bed.cluster.kubectl("cordon", node)
    try:
        yield time.monotonic()
    finally:
        bed.cluster.kubectl("uncordon", node)


@contextmanager
def condemned_node(bed: Testbed, node: str) -> Iterator[float]:
    """A health checker taints the node, and its pods run on."""
    bed.note(f"{node} is condemned")
    bed.cluster.kubectl("taint", "node", node, f"{_HEALTH_CHECKER}=true:NoSchedule")
    try:
        yield time.monotonic()
    finally:
        bed.cluster.kubectl("taint", "node", node, f"{_HEALTH_CHECKER}-")


@contextmanager
def lost_driver(bed: Testbed, job: UnattendedJob, node: str) -> Iterator[float]:
    """A file takes the place of a folder that the job mounts, so its new containers end there with StartError."""
    bed.note(f"{node} starts no container of {job.driver.namespace}")
    driver = job.folder / f"driver-{node}"
    away = driver.rename(job.folder / f"lost-{node}")
    driver.touch()
    try:
        yield time.monotonic()
    finally:
        driver.unlink()
        away.rename(driver)


@contextmanager
def cut_pod(bed: Testbed, job: UnattendedJob, index: int) -> Iterator[float]:
    with injected(bed, "cut", [f"pod/{job.driver.namespace}/{job.pods[index]}"]) as began:
        yield began


@contextmanager
def frozen_pod(bed: Testbed, job: UnattendedJob, index: int) -> Iterator[float]:
    pod, epoch = job.pods[index], job.epoch
    uid = job.driver.pod(pod)["metadata"]["uid"]
    with injected(bed, "freeze", [f"pod/{job.driver.namespace}/{pod}"]) as began:
        job.note(pod, epoch, "frozen")
        yield began
    job.note(pod, epoch, "woken")
    job.until("the woken program to end", lambda: not processes_in(uid, "python"))


@contextmanager
def defect(bed: Testbed, job: UnattendedJob, place: str) -> Iterator[float]:
    """The program always crashes in that place of job/defects.py."""
    bed.note(f"defect of {job.driver.namespace}: {place}")
    defects.file(job.folder, place).touch()
    try:
        yield time.monotonic()
    finally:
        defects.file(job.folder, place).unlink()
