"""Fusebox is uninstalled under a running job with the two labels."""

import time

import pytest
from driver.cluster import ONE_OPERATOR, SYSTEM, TIMEOUT
from driver.manifests import one
from last_release import PROGRAMS

pytestmark = pytest.mark.usefixtures("injection")
# An agent counts the operator as away after two minutes.
QUIET_SECONDS = 130
INDEX = {"fieldRef": {"fieldPath": "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
OWN_RANKS = [
    {"name": "RANK", "valueFrom": INDEX},
    {"name": "WORLD_SIZE", "value": "2"},
    {"name": "MASTER_ADDR", "value": "train-0.train"},
]


@pytest.mark.long
def test_job_runs_on_after_an_uninstall_and_gets_pods_without_agents_after_a_crash(empty_cluster, cluster, job):
    def starts(after=0):
        return job.logs.lines("of 2 starts", after=after)

    workload = one(cluster.read(PROGRAMS / "job.yaml"), "Job")
    workload["spec"]["template"]["spec"]["containers"][0]["env"] = OWN_RANKS
    cluster.install(ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}")
    job.apply([workload])
    job.until("both ranks to run in a Ready group", lambda: len(starts()) == 2 and job.group_is("Ready", 2))
    pods, since = job.nodes(), time.time()

    cluster.output("helm", "uninstall", "fusebox", SYSTEM, "--wait", TIMEOUT)
    assert not job.wait(lambda: starts(since) or job.logs.lines("burnt") or job.nodes() != pods, QUIET_SECONDS)

    job.shell(min(pods), "echo 3 >/dev/shm/fail")
    job.until("both ranks to start again", lambda: len(starts(since)) == 2)
    assert sorted(line.text.split()[1] for line in starts(since)) == ["0", "1"]
    assert not any("initContainers" in job.pod(line.pod)["spec"] for line in starts(since))
