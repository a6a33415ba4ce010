"""The demanding job goes through random faults, none of which heals before the job runs again.

It is a PyTorchJob. Its nodes lose their records after each fault, so each fault replaces only the pods that it hits.
"""

import itertools
import random
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

import lasting_faults as faults
from driver.host import processes_in
from testbed import Testbed, nodes
from unattended_job import UnattendedJob
from workloads import Workload

_PODS = 3
_NODES = nodes(2, 3, 4, 5, 6)
_LOSSES = ("lost node", "stopped machine", "deleted Node", "two lost nodes", "cut pod", "frozen pod")


def draw(chance: random.Random, count: int) -> list[tuple[str, int]]:
    """The kind of each fault, and the index of the pod that it hits.

    The job reports no steps, so Fusebox would take a third bad node for a bug. Bad nodes come in the last third,
    because other cases close nodes until then.
    """
    bad = [("bad node", index) for index in chance.sample(range(_PODS), min(2, count // (len(_LOSSES) + 1)))]
    plan = [(kind, chance.randrange(_PODS)) for kind in itertools.islice(itertools.cycle(_LOSSES), count - len(bad))]
    chance.shuffle(plan)
    for fault in bad:
        plan.insert(chance.randint(count * 2 // 3, len(plan)), fault)
    return plan


def run(bed: Testbed, torch: Path, seed: int, count: int) -> None:
    chance = random.Random(seed)
    with bed.running("night", Workload("PyTorchJob", _NODES[:_PODS], _NODES[_PODS:], torch)) as (job,):
        for number, (kind, index) in enumerate(draw(chance, count), 1):
            time.sleep(chance.uniform(0, 7))  # Moves the fault to a random place among the steps and saves.
            title = f"night, fault {number} of {count}: {kind}, pod {index} on {job.node_of(index)}"
            _survive(bed, job, kind, index, title)
        bed.report(f"night with --seed {seed}", job.kind, f"the reference weights after {job.finish()} steps")


def _survive(bed: Testbed, job: UnattendedJob, kind: str, index: int, title: str) -> None:
    def uids() -> set[str]:
        return {pod["metadata"]["uid"] for pod in job.driver.pods()}

    assert job.training_epoch() == job.epoch, "the job was interrupted without a fault"
    before = uids()
    job.note_fault(job.pods[index], job.epoch, kind)
    with _fault(bed, job, kind, index) as began:
        bed.report(title, job.kind, f"{job.recovery_seconds(began):.1f} s")
    replaced = before - uids()
    assert len(replaced) == (2 if kind == "two lost nodes" else 1), f"{title}: {len(replaced)} pods were replaced"
    # A replacement has its predecessor's name, by which the next fault finds its target.
    job.until("the replaced pods to end", lambda: not any(map(processes_in, replaced)))
    bed.release(*_NODES)


def _fault(bed: Testbed, job: UnattendedJob, kind: str, index: int) -> AbstractContextManager[float]:
    node = job.node_of(index)
    return {
        "lost node": faults.lost_node(bed, node),
        "stopped machine": faults.stopped_machine(bed, node),
        "deleted Node": faults.deleted_node(bed, node),
        "two lost nodes": faults.lost_node(bed, node, job.node_of((index + 1) % _PODS)),
        "cut pod": faults.cut_pod(bed, job, index),
        "frozen pod": faults.frozen_pod(bed, job, index),
        "bad node": _bad_node(bed, job, node),
    }[kind]


@contextmanager
def _bad_node(bed: Testbed, job: UnattendedJob, node: str) -> Iterator[float]:
    with bed.bad_node_turn, faults.defect(bed, job, node) as began:
        yield began
