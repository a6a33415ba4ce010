"""A pod under the profile `training` is cut off while its program saves, and a second fault hits it.

No rank may run twice. Node 7 gets deleted. test_promises.py explains the yield.
"""

import signal
import time
from collections.abc import Iterator
from pathlib import Path

import lasting_faults as faults
from driver import Job
from driver.host import send
from driver.manifests import TRAINING, batch_job
from testbed import Testbed, nodes
from workloads import Workload

_PROGRAM = """
trap '[ -e /dev/shm/slow-save ] || exit 143' TERM
while :; do echo "writing in epoch $FUSEBOX_EPOCH as rank $FUSEBOX_RANK"; sleep 0.2 & wait; done
"""


def _start(job: Job, places: Workload, grace_seconds: int) -> str:
    """Returns the pod on the last node, whose program outlasts its grace."""
    pods = len(places.nodes)
    workload = batch_job("train", pods, _PROGRAM, TRAINING, backoffLimit=3)
    workload["spec"]["template"]["spec"].update(terminationGracePeriodSeconds=grace_seconds, affinity=places.affinity())
    job.apply([workload])
    job.until("all ranks", lambda: len({line.pod for line in job.logs.lines("writing in epoch 1")}) == pods)
    (pod,) = (pod for pod, node in job.nodes().items() if node == places.nodes[-1])
    job.shell(pod, ": >/dev/shm/slow-save")
    return pod


def no_rank_twice_on_a_deleted_node(bed: Testbed, _: Path) -> Iterator[None]:
    """The replacement waits while the program on the deleted Node still writes."""
    with bed.job("deleted-node", unattended=False) as job:
        pod = _start(job, Workload("Job", nodes(2, 7), nodes(3)), grace_seconds=300)
        first_pods = set(job.nodes())
        yield
        with faults.deleted_node(bed, "node7"):
            job.until("the replacement", lambda: {line.pod for line in job.logs.lines("fusebox-run:")} - first_pods)
            assert not job.wait(lambda: job.logs.lines("writing in epoch 2"), 10)
            assert job.logs.lines("writing in epoch 1", pod=pod, after=time.time() - 5)
            assert job.logs.lines(f"{pod} (the command may still run, until the fence time has passed)")


def no_rank_twice_with_a_stalled_agent(bed: Testbed, _: Path) -> Iterator[None]:
    """The next epoch starts after the program of the cut-off pod has ended."""
    with bed.job("stalled-agent", unattended=False) as job:
        pod = _start(job, Workload("Job", nodes(2, 3, 4)), grace_seconds=10)
        job.patch_group(minMembers=2, elastic=True)
        agent = job.pids(pod, "java")
        yield
        with faults.injected(bed, "cut", [f"pod/{job.namespace}/{pod}"]) as cut:
            # The agent would find itself isolated after 11 s.
            job.until("9 s to pass", lambda: time.monotonic() >= cut + 9)
            send(signal.SIGSTOP, agent)
            try:
                started = job.until("the next epoch", lambda: job.logs.lines("writing in epoch 2"))[0].at
                job.until("the old program's end", lambda: job.logs.lines("sending SIGKILL", pod=pod))
            finally:
                send(signal.SIGCONT, agent)
        last_write = job.logs.lines("writing in epoch 1", pod=pod)[-1].at
        bed.report("an agent stalls", "Job", f"the new rank starts {started - last_write:.1f} s after the old one")
        assert job.logs.lines("the agent has been silent", pod=pod)
        assert last_write < started
