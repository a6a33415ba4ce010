"""The sample JobSet goes through one fault after the other, as over months, and none costs more for those before it.

The nodes keep their records, so a second failure on one moves its pod. The test repairs only nodes that were closed or
lost, and does that when the job runs again.
"""

import signal
import time
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from enum import Enum

import lasting_faults as faults
from driver import node_marks
from driver.host import send
from testbed import Testbed
from unattended_job import UnattendedJob, assert_told, jobset_restarts


class Fault(Enum):
    CRASH = "a rank crashes"
    EVICTION = "a pod is evicted"
    DRAIN = "a node is drained"
    KILLED_CONTAINER = "a container is killed"
    KILLED_POD = "a pod is killed"
    FROZEN_POD = "a pod is frozen"
    LOST_NODE = "a node is lost"
    BAD_NODE = "a node is bad"
    CONDEMNED_NODE = "a node is condemned, and a rank on another crashes"


# Each fault with the rank that it hits. A kill makes the JobSet create a new Job, whose back-off begins anew, so the
# kills follow the last eviction.
TWENTY = [
    (Fault.CRASH, 0),
    (Fault.EVICTION, 1),
    (Fault.BAD_NODE, 2),
    (Fault.FROZEN_POD, 0),
    (Fault.EVICTION, 1),
    (Fault.LOST_NODE, 2),
    (Fault.DRAIN, 0),
    (Fault.EVICTION, 1),
    (Fault.CONDEMNED_NODE, 2),
    (Fault.CRASH, 1),
    (Fault.EVICTION, 1),
    (Fault.FROZEN_POD, 1),
    (Fault.EVICTION, 1),
    (Fault.KILLED_CONTAINER, 0),
    (Fault.BAD_NODE, 1),
    (Fault.KILLED_CONTAINER, 1),
    (Fault.LOST_NODE, 0),
    (Fault.KILLED_CONTAINER, 2),
    (Fault.CRASH, 2),
    (Fault.KILLED_CONTAINER, 0),
]
# Each kind of those comes once, but the eviction three times.
EACH_KIND = [*TWENTY[:9], (Fault.KILLED_CONTAINER, 0)]
# The bad node costs its rank an eviction too, so a Job's own back-off would grow from 20 s to 80 s in these three.
SEVEN = [Fault.BAD_NODE, *[Fault.EVICTION] * 3, Fault.FROZEN_POD, Fault.KILLED_POD, Fault.LOST_NODE]

_KILLS = Fault.KILLED_CONTAINER, Fault.KILLED_POD
_ANNOUNCED = Fault.EVICTION, Fault.DRAIN
# The time by which a busy machine may delay a new pod. A Job's back-off would add 60 s or more.
_SLACK_SECONDS = 20


class MixedFaults:
    def __init__(self, bed: Testbed, job: UnattendedJob, own_nodes: Sequence[str], steps_between: int) -> None:
        """The faults may hit only `own_nodes`, because other jobs use the rest."""
        self._bed, self._job, self._own, self._steps_between = bed, job, set(own_nodes), steps_between
        self._count = 0
        self._eviction_seconds: list[float] = []

    def rank_on_own_node(self) -> int:
        return next(rank for rank in range(len(self._job.pods)) if self._job.node_of(rank) in self._own)

    def survive(self, fault: Fault, rank: int) -> None:
        bed, job = self._bed, self._job
        job.until_steps(self._steps_between)
        self._count += 1
        epoch, pods, node = job.epoch, job.pods, job.node_of(rank)
        title = f"fault {self._count}: {fault.value}, rank {rank} on {node}"
        had_record, removed, restarts = bool(bed.record(node)), len(job.removed_pods()), jobset_restarts(job.driver)
        crashes, clock = job.crashes().total(), time.time()

        job.note_fault(pods[rank], epoch, fault.value)
        with self._made(fault, rank) as began:
            bed.report(title, job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
        replaced, closed = job.removed_pods()[removed:], bed.closed(job)

        assert jobset_restarts(job.driver) - restarts <= (1 if fault in _KILLS else 0), title
        if fault not in _ANNOUNCED:
            failed = pods[rank - 1 if fault is Fault.CONDEMNED_NODE else rank]
            assert_told(job.driver, epoch, [pod for pod in pods if pod != failed], failed)
        if fault in (*_ANNOUNCED, Fault.FROZEN_POD, Fault.LOST_NODE, Fault.BAD_NODE):
            assert replaced == [pods[rank]], title
        if fault in (Fault.DRAIN, Fault.LOST_NODE, Fault.BAD_NODE, Fault.CONDEMNED_NODE):
            assert node not in job.driver.nodes().values(), title
        if fault is Fault.BAD_NODE:
            assert (closed, job.crashes().total() - crashes) == ({node}, 1 if had_record else 2), title
        elif fault is Fault.CONDEMNED_NODE:
            assert node not in closed, title
        elif fault is not Fault.LOST_NODE:
            allowed = {node} if had_record and fault not in _ANNOUNCED else set()
            assert closed <= allowed, (title, {name: node_marks.read(name)["metadata"] for name in closed})
        if fault is Fault.CRASH and not had_record:
            assert not replaced, title
        if fault is Fault.EVICTION:
            self._eviction_seconds.append(job.seconds_to_new_pod(clock))
        bed.release(*closed | ({node} if fault is Fault.LOST_NODE else set()))

    def assert_nothing_wore_out(self) -> None:
        self._job.until_steps(self._steps_between)
        seconds = self._eviction_seconds
        rounded = ", ".join(f"{each:.0f}" for each in seconds)
        self._bed.report("the evictions of one rank", self._job.kind, f"a new pod came after {rounded} s")
        assert seconds[-1] <= seconds[0] + _SLACK_SECONDS, seconds
        assert self._bed.ever_tainted(self._job) <= self._own

    def _made(self, fault: Fault, rank: int) -> AbstractContextManager[float]:
        bed, job, node = self._bed, self._job, self._job.node_of(rank)
        match fault:
            case Fault.FROZEN_POD:
                return faults.frozen_pod(bed, job, rank)
            case Fault.LOST_NODE:
                return faults.lost_node(bed, node)
            case Fault.BAD_NODE:
                return faults.defect(bed, job, node)
            case Fault.DRAIN:
                return self._drained(rank)
            case Fault.CONDEMNED_NODE:
                return self._condemned(rank)
            case _:
                return self._struck(fault, rank)

    @contextmanager
    def _struck(self, fault: Fault, rank: int) -> Iterator[float]:
        job, pod, began = self._job, self._job.pods[rank], time.monotonic()
        if fault is Fault.CRASH:
            send(signal.SIGUSR1, [job.pid(pod, job.epoch)])
        elif fault is Fault.EVICTION:
            job.driver.evict(pod)
        else:
            job.driver.fault("kill", pod, *(["--container=train"] if fault is Fault.KILLED_CONTAINER else []))
        yield began

    @contextmanager
    def _drained(self, rank: int) -> Iterator[float]:
        with faults.cordoned_node(self._bed, self._job.node_of(rank)), self._struck(Fault.EVICTION, rank) as began:
            yield began

    @contextmanager
    def _condemned(self, rank: int) -> Iterator[float]:
        with faults.condemned_node(self._bed, self._job.node_of(rank)):
            # The taint alone does not interrupt the job, and the operator has seen it after these steps.
            self._job.until_steps(2 * self._steps_between)
            with self._struck(Fault.CRASH, rank - 1) as began:
                yield began
