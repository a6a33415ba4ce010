"""A pod is cut off while its program saves, and a second fault hits it. lab/world has the short forms."""

import signal
import time

import pytest
from driver.cluster import OPERATOR_NODE
from driver.host import send
from driver.manifests import TRAINING, batch_job

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("injection")]

PROGRAM = """
trap '[ -e /dev/shm/slow-save ] || exit 143' TERM
while :; do echo "writing in epoch $FUSEBOX_EPOCH as rank $FUSEBOX_RANK"; sleep 0.2 & wait; done
"""


def start(job, pods, grace_seconds):
    """Returns a pod that has a node of its own, and whose program outlasts its grace."""
    workload = batch_job("train", pods, PROGRAM, TRAINING, backoffLimit=3)
    spread = {"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule"}
    workload["spec"]["template"]["spec"] |= {
        "terminationGracePeriodSeconds": grace_seconds,
        "topologySpreadConstraints": [spread | {"labelSelector": {"matchLabels": TRAINING}}],
    }
    job.apply([workload])
    job.until("all ranks", lambda: len({line.pod for line in job.logs.lines("writing in epoch 1")}) == pods)
    pod = min(pod for pod, node in job.nodes().items() if node != OPERATOR_NODE)
    job.shell(pod, ": >/dev/shm/slow-save")
    return pod


def test_replacement_waits_while_the_program_on_a_deleted_node_still_writes(job):
    pod = start(job, 2, grace_seconds=300)
    first_pods = job.nodes()
    node = job.cluster.get("node", first_pods[pod])
    node["metadata"] = {key: node["metadata"][key] for key in ("name", "labels", "annotations")}

    job.cluster.fault("cut", f"node/{first_pods[pod]}")
    job.cluster.kubectl("delete", "node", first_pods[pod])
    try:
        job.until("the replacement", lambda: {line.pod for line in job.logs.lines("fusebox-run:")} - set(first_pods))
        assert not job.wait(lambda: job.logs.lines("writing in epoch 2"), 10)
        assert job.logs.lines("writing in epoch 1", pod=pod, after=time.time() - 5)
        assert job.logs.lines(f"{pod} (the command may still run, until the fence time has passed)")
    finally:
        job.cluster.apply("default", node)


def test_next_epoch_starts_after_the_program_of_a_cut_off_pod_with_a_stalled_agent_has_ended(job, report):
    pod = start(job, 3, grace_seconds=10)
    job.patch_group(minMembers=2)
    agent = job.pids(pod, "java")

    cut = job.fault("cut", pod).at
    # The agent would find itself isolated after 11 s.
    job.until("9 s to pass", lambda: time.time() >= cut + 9)
    send(signal.SIGSTOP, agent)
    try:
        started = job.until("the next epoch", lambda: job.logs.lines("writing in epoch 2"))[0].at
        job.until("the old program's end", lambda: job.logs.lines("sending SIGKILL", pod=pod))
    finally:
        send(signal.SIGCONT, agent)

    last_write = job.logs.lines("writing in epoch 1", pod=pod)[-1].at
    report(f"the old rank wrote until {last_write - cut:.1f} s; the new one started at {started - cut:.1f} s")
    assert job.logs.lines("the agent has been silent", pod=pod)
    assert last_write < started
