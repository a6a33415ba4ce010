"""A node is lost under each controller, and a node comes back after its pods were replaced."""

import time

import alerts
import pytest
from checked_jobset import CheckedJobSet
from driver.cluster import OPERATOR_NODE
from driver.host import processes_in
from samples import PODS

RECOVERY_SECONDS = 120
# Kubernetes evicts the pods of a lost node after about 350 s.
COMPARISON_SECONDS = 400


def start_and_lose_node(bench, jobs, force_delete):
    """Returns the time of the loss."""
    bench.start(jobs)
    for job in jobs:
        assert len({line.node for line in job.ranks.values()}) == PODS, f"{job.namespace} is not on all nodes"
        if job.fusebox:
            job.allow_repairs(force_delete)
    return bench.cluster.fault("kill", "node/node3").at


class TestLostNode:
    def test_forced_deletion_brings_all_ranks_back(self, bench, jobs, bounds_time):
        def after_loss(job):
            if job.fusebox:
                seconds = job.until_running(lost)
                bench.report(job, "a node is lost: all run again", seconds)
                assert not bounds_time or seconds <= RECOVERY_SECONDS
                assert "node3" not in job.nodes().values()
                assert job.charged_restarts() == 0
            else:
                seconds = job.wait(lambda: job.running_after(lost), COMPARISON_SECONDS)
                bench.report(job, "a node is lost: all run again", seconds or f"not within {COMPARISON_SECONDS} s")

        lost = start_and_lose_node(bench, jobs, force_delete=True)
        bench.each(jobs, after_loss)

    @pytest.mark.long
    @pytest.mark.rotating("under controllers")
    def test_eviction_alone_leaves_the_group_stalled_with_advice_and_an_alert(self, bench, jobs, promtool):
        def after_loss(job):
            stalled = job.until("the condition Stalled", lambda: job.group_is("Stalled"))
            bench.report(job, "a node is lost, no forceDelete: Stalled", time.time() - lost)
            assert stalled["reason"] == "ReplacementsCannotStart"
            assert "remediation.replace" in stalled["message"]
            job.until("the alert", lambda: alerts.fires(promtool, "FuseboxGroupStalled", job, bench.folder))
            # The condition lasts for as long as the alert waits, and the advice in its message helps.
            assert not job.wait(lambda: job.running_after(lost) or not job.group_is("Stalled"), 60)
            advised = time.time()
            job.patch_group(remediation={"replace": True})
            bench.report(job, "replace is set then: all run again", job.until_running(advised))

        watched = [job for job in jobs if job.fusebox]
        lost = start_and_lose_node(bench, watched, force_delete=False)
        bench.each(watched, after_loss)

    # The first run on a machine installs PyTorch.
    @pytest.mark.long
    @pytest.mark.timeout(3600)
    @pytest.mark.parametrize("fault", ["cut", "freeze"])
    @pytest.mark.rotating
    def test_node_that_comes_back_ends_its_old_commands_and_the_weights_stay_right(
        self, fault, bench, torch_environment
    ):
        bench.cluster.add_controllers("jobset")
        job = bench.job("jobset")
        training = CheckedJobSet(job, torch_environment)
        job.allow_repairs(force_delete=True)
        epoch = training.until_training()
        job.until("a checkpoint", (bench.folder / "checkpoint.pt").exists)
        # Pods are listed by name, so this is rank 0, which writes the checkpoints, unless it is beside the operator.
        pod = next(pod for pod in job.pods() if pod["spec"]["nodeName"] != OPERATOR_NODE)
        name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]

        training.note_fault(name, epoch, f"{fault} node")
        lost = bench.cluster.fault(fault, f"node/{pod['spec']['nodeName']}").at
        if fault == "freeze":
            training.note(name, epoch, "frozen")
        next_epoch = training.until_training(after_epoch=epoch)
        bench.report(job, f"{fault} of the node of {name}: PyTorch trains again", time.time() - lost)
        assert name not in training.pods

        bench.cluster.heal()
        back = time.monotonic()
        training.note(name, epoch, "woken")
        job.until("the old pod to end", lambda: not processes_in(uid))
        last = max(line.at for line in training.events(epoch) if line.pod == name and line.process != "test")
        bench.report(job, "the node is back: last sign of its old command", last - back)
        assert training.training_epoch() == next_epoch
        bench.report(job, "the weights are right after", f"{training.finish()} steps")
