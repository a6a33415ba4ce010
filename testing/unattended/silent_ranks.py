"""Ranks that go silent in a way that hides their failure, or their work. Their peers block, as under NCCL.

Node 8 gets lost. test_promises.py explains the yield.
"""

import time
from collections.abc import Iterator
from pathlib import Path

import lasting_faults as faults
from driver import Job, Json
from driver.manifests import TRAINING, batch_job
from testbed import Testbed, nodes
from workloads import Workload

_UNATTENDED = TRAINING | {"fusebox.dev/group": "unattended"}
_IGNORES_DISRUPTIONS = {"rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]}]}
_PROGRAM = """
trap 'echo "got SIGTERM in epoch $FUSEBOX_EPOCH"; [ -e /dev/shm/slow-save ] || exit 143' TERM
until [ -e "/dev/shm/finish-$FUSEBOX_EPOCH" ]; do echo "writing in epoch $FUSEBOX_EPOCH"; sleep 0.5 & wait; done
"""
# No process reads the pipe that is the standard error of fusebox-run, as when the container runtime hangs.
_UNREAD_LOG = 'busybox mkfifo /dev/shm/log; exec /var/run/fusebox/bin/fusebox-run -- sh -c "$0" 2<>/dev/shm/log'


def start(job: Job, places: Workload, labels: Json = _UNATTENDED, unread_log: bool = False) -> list[str]:
    """Returns the pods in the order of their nodes. They have ten minutes to save."""
    pods = len(places.nodes)
    workload = batch_job("train", pods, _PROGRAM, labels, backoffLimit=3, podFailurePolicy=_IGNORES_DISRUPTIONS)
    # A finished rank 0 stays, although these programs have no watched ranks.
    workload["spec"]["template"]["metadata"]["annotations"] = {"fusebox.dev/run-options": "--wait=1h"}
    spec = workload["spec"]["template"]["spec"]
    spec.update(terminationGracePeriodSeconds=600, affinity=places.affinity())
    if unread_log:
        spec["containers"][0].update(command=["sh", "-c", _UNREAD_LOG, _PROGRAM], args=[])
    job.apply([workload])
    _until_all_write(job, 1, pods)
    by_node = {node: pod for pod, node in job.nodes().items()}
    return [by_node[node] for node in places.nodes]


def finish(job: Job, pod: str) -> None:
    job.shell(pod, ": >/dev/shm/finish-1")
    job.until("the finished rank", lambda: job.logs.lines("the command is done", pod=pod))


def assert_still_in_first_epoch(job: Job, pods: list[str]) -> None:
    now = time.time()
    job.until("more work", lambda: {line.pod for line in job.logs.lines("writing in epoch 1", after=now)} == set(pods))
    assert not job.incidents() and not job.logs.lines("got SIGTERM")


def silent_then_deleted(bed: Testbed, _: Path) -> Iterator[None]:
    """A frozen pod is deleted before its minute has passed, and a quota keeps its replacement out."""
    with bed.job("silent-deleted", unattended=False) as job:
        survivor, frozen = start(job, Workload("Job", nodes(2, 3)), TRAINING)
        job.kubectl("create", "quota", "full", "--hard=pods=1")
        yield
        with faults.injected(bed, "freeze", [f"pod/{job.namespace}/{frozen}"]):
            assert not job.wait(job.incidents, 25)
            deleted = time.time()
            job.kubectl("delete", "pod", frozen, "--wait=false")
            told = job.until("the survivor's SIGTERM", lambda: job.logs.lines("got SIGTERM", pod=survivor))[0].at
            bed.report("a frozen pod is deleted", "Job", f"the survivor is told after {told - deleted:.1f} s")
            assert _first_incident(job) == ("Frozen", [frozen])


def ranks_on_a_lost_node(bed: Testbed, _: Path) -> Iterator[None]:
    """The node has a last working rank, a rank whose log is full, and a rank that saves after its eviction."""
    places = Workload("Job", nodes(2, 8), nodes(4))
    with bed.job("last-rank") as last, bed.job("full-log") as full, bed.job("cut-save") as save:
        finished, last_pod = start(last, places)
        full_pod = start(full, places, {"fusebox.dev/group": "unattended"}, unread_log=True)[1]
        survivor, saving_pod = start(save, places)
        yield
        bed.cluster.until_warm()
        finish(last, finished)
        full.shell(full_pod, "busybox timeout 2 busybox yes >/dev/shm/log; : >/dev/shm/slow-save")
        save.shell(saving_pod, ": >/dev/shm/slow-save")
        save.evict(saving_pod)
        save.until("the save", lambda: save.logs.lines("got SIGTERM", pod=saving_pod))
        assert not save.wait(save.incidents, 8)
        with faults.lost_node(bed, "node8"):
            cut = time.time()
            _assert_replaced_after_its_end(bed, last, last_pod, "the last rank is cut off")
            _assert_replaced_after_its_end(bed, full, full_pod, "a rank with a full log is cut off")
            _assert_replaced_after_its_end(bed, save, saving_pod, "a rank is cut off while it saves")
            told = save.logs.lines("got SIGTERM in epoch 1", pod=survivor)[0].at
            bed.report("a rank is cut off while it saves", "Job", f"the survivor is told after {told - cut:.1f} s")
            assert _first_incident(save)[1] == [saving_pod]
            assert told < save.logs.lines("writing in epoch 1", pod=saving_pod)[-1].at


def _until_all_write(job: Job, epoch: int, pods: int) -> None:
    job.until(f"epoch {epoch}", lambda: len({line.pod for line in job.logs.lines(f"writing in epoch {epoch}")}) == pods)


def _assert_replaced_after_its_end(bed: Testbed, job: Job, pod: str, fault: str) -> None:
    _until_all_write(job, 2, pods=2)
    started = job.logs.lines("writing in epoch 2")[0].at
    assert not job.wait(lambda: job.logs.lines("writing in epoch 1", pod=pod, after=started), 2)
    last_write = job.logs.lines("writing in epoch 1", pod=pod)[-1].at
    bed.report(fault, "Job", f"the new rank starts {started - last_write:.1f} s after the old one has ended")


def _first_incident(job: Job) -> tuple[str, list[str]]:
    first = job.until("the incident", job.incidents)[-1]
    return first["how"], [member["name"] for member in first["members"]]
