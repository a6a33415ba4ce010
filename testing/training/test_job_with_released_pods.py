"""Pods of the last release and of this checkout share a group under fusebox-run. Builds that release with Maven."""

import os
import signal

import pytest
from cluster_job import MOUNTED_SOURCES
from last_release import RELEASE


def agent_tags(job):
    return [job.driver.pod(pod)["spec"]["initContainers"][0]["image"].rpartition(":")[2] for pod in job.pods]


def assert_kill_restarts_all(job, index):
    epoch = job.until_training()
    os.kill(job.pid(job.pods[index], epoch), signal.SIGKILL)
    next_epoch = job.until_training(after_epoch=epoch)
    ranks = sorted((line.pod, line.process) for line in job.events(next_epoch) if line.what == "started")
    assert ranks == [(pod, f"rank {rank}") for rank, pod in enumerate(job.pods)]


def assert_exchange_is_no_failure(job, index):
    epoch = job.until_training()
    job.driver.kubectl("delete", "pod", job.pods[index])
    job.pods[index] = job.create_pod(index)
    assert job.until_training() == epoch

    def settled_status():
        status = job.driver.status()
        return status["members"].get("healthy") == status["members"].get("reporting") == len(job.pods) and status

    status = job.until("the status to show three healthy members", settled_status)
    assert (status["epoch"], status["fuse"], status.get("suspects", [])) == (epoch, "Intact", [])


@pytest.mark.long
@pytest.mark.timeout(7200)
def test_group_of_released_and_new_pods_restarts_together_and_takes_an_exchange_for_no_failure(
    empty_cluster, cluster_job, version
):
    job = cluster_job
    job.cluster.install(release=RELEASE)
    # The ranks do not talk to each other and a join burns nothing, so only Fusebox can take an exchange for a failure.
    job.start(["python3", f"{MOUNTED_SOURCES}/idle.py"], 1, ["--on-join=continue"])
    job.until_training()
    job.cluster.install()
    assert_kill_restarts_all(job, 1)

    assert_exchange_is_no_failure(job, 0)
    assert agent_tags(job) == [version, RELEASE, RELEASE]
    assert_kill_restarts_all(job, 0)
    assert_kill_restarts_all(job, 2)

    assert_exchange_is_no_failure(job, 1)
    assert_kill_restarts_all(job, 2)
    assert_exchange_is_no_failure(job, 2)
    assert agent_tags(job) == [version] * 3
    assert_kill_restarts_all(job, 1)
