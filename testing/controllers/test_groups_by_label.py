"""Labelled workloads get one group each, which takes no planned change for a failure and goes with its workload."""

import json
import re
import time

import mixed_namespace
import pytest
from driver.manifests import (
    FUSEBOX_API,
    GROUP,
    PATIENT,
    STAY,
    TRAINING,
    batch_job,
    job_set,
    manifest,
    pair_of,
    pod_templates,
)
from samples import PODS
from serving import Serving

JOBS = 50
# All agents of the cluster share one machine.
JOBS_AT_ONCE = 5


def printed(job):
    """The line in which each pod's program names its rank, by the pod's name without its random end."""
    return sorted((line.pod.rsplit("-", 1)[0], line.text) for line in job.logs.lines() if line.text.startswith("rank"))


@pytest.mark.long
@pytest.mark.rotating("under controllers")
class TestGroupsByLabel:
    def test_each_sample_gets_one_group_and_its_controllers_ranks(self, bench, jobs):
        def scenario(job):
            indices = [re.findall(r"-(\d)\b", job.ranks[rank].pod)[-1] for rank in range(PODS)]
            assert indices == list("001" if job.sample.kind == "PyTorchJob" else "012"), job.ranks
            job.delete_workloads()
            assert [size for _, size in job.group_sizes()] == [PODS]
            job.assert_no_failure()

        watched = [job for job in jobs if job.fusebox]
        bench.start(watched)
        bench.each(watched, scenario)

    def test_jobset_of_several_roles_keeps_its_order_and_its_master_port(self, bench):
        bench.cluster.add_controllers("jobset")
        job, script = bench.job("jobset"), "echo rank $RANK of $WORLD_SIZE at $MASTER_PORT"
        roles = job_set("roles", [batch_job(name, 1, script, TRAINING) for name in ("server", "client")])
        roles["spec"]["replicatedJobs"][1]["replicas"] = 2
        for template in pod_templates(roles):
            template["spec"]["containers"][0]["env"] = [{"name": "MASTER_PORT", "value": "23456"}]
        job.apply([roles])
        job.until("the job to complete", lambda: job.owner_is("Completed"))
        order = ["roles-server-0-0", "roles-client-0-0", "roles-client-1-0"]
        assert printed(job) == sorted((pod, f"rank {rank} of 3 at 23456") for rank, pod in enumerate(order))

    def test_fifty_jobs_with_generated_names_get_one_group_each(self, bench):
        job, sizes, since = bench.job("jobset"), {}, time.time()

        def unfinished():
            jobs = job.items("batch/v1", "jobs")
            assert not any(each["status"].get("failed") for each in jobs)
            return sum("completionTime" not in each["status"] for each in jobs)

        for number in range(1, JOBS + 1):
            job.until("room for a Job", lambda: unfinished() < JOBS_AT_ONCE)
            size = 2 if number % 10 else 3
            script = "echo rank $RANK of $WORLD_SIZE"
            made = batch_job("run-", size, script, TRAINING, backoffLimit=1, ttlSecondsAfterFinished=10)
            sizes[job.kubectl("create", "-f-", "-o=jsonpath={.metadata.name}", stdin=json.dumps(made))] = size
            if number % 10 == 0:
                bench.report(job, f"{number} Jobs are submitted", time.time() - since)
        job.until("all Jobs, pods and groups to go", lambda: not (unfinished() or job.pods() or job.groups()))
        assert job.group_sizes() == sorted(sizes.items())
        ranks = [(f"{name}-{rank}", f"rank {rank} of {size}") for name, size in sizes.items() for rank in range(size)]
        assert printed(job) == sorted(ranks)
        job.assert_no_failure()

    def test_replicas_that_scaling_and_a_surge_add_get_one_group_each(self, bench):
        bench.cluster.add_controllers("lws")
        job = bench.job("lws")
        serving = Serving(job)
        surge = {"type": "RollingUpdate", "rollingUpdateConfiguration": {"maxSurge": 1, "maxUnavailable": 0}}
        # Eight agents start at once, which can silence one of them for longer than the profile serving allows.
        job.apply([manifest(FUSEBOX_API, "FailureGroupProfile", "patient", extends="serving", detection=PATIENT)])
        serving.submit(size=2, profile="patient", rolloutStrategy=surge)
        serving.until_ready(1)
        began = time.time()
        for replicas in (5, 1):
            since = time.time()
            serving.patch(replicas=replicas)
            serving.until_ready(replicas)
            job.until("one group for each replica", lambda wanted=replicas: len(job.groups()) == wanted)
            bench.report(job, f"scaled to {replicas}: as many groups", time.time() - since)
        assert job.group_sizes() == [("serve", 2)] * 5
        assert serving.left_after(0, began) is None

        since = time.time()
        serving.begin_update()
        serving.until_updated(1)
        job.until("the surge's group to go", lambda: len(job.groups()) == 1)
        bench.report(job, "an update with a surge: one group is left", time.time() - since)
        assert all(ready for _, ready in serving.endpoints(began))
        job.delete_workloads()
        assert job.group_sizes() == [("serve", 2)] * 6
        job.assert_no_failure()

    @pytest.mark.parametrize("profile", ["training", "serving"])
    def test_programs_in_a_labelled_namespace_run_as_without_the_label(self, profile, bench):
        bench.cluster.add_controllers("jobset")
        output = {}

        def scenario(job):
            output[job.fusebox] = mixed_namespace.run(bench, job, profile, mixed_namespace.WORKLOADS)

        bench.each([bench.job("jobset"), bench.job("jobset", fusebox=False)], scenario)
        assert output[True] == output[False]
        assert output[True].count(("mpi", "answered")) == 2

    def test_group_of_a_deleted_job_stays_while_its_programs_save(self, bench):
        job = bench.job("jobset")
        script = "trap 'sleep 20; echo rank $RANK has saved; exit' TERM; echo rank $RANK runs; sleep 3600 & wait"
        job.apply([batch_job("saves", 2, script, TRAINING, backoffLimit=1)])
        job.until("both programs", lambda: len(printed(job)) == 2)
        job.kubectl("delete", "job", "saves")
        job.until("the group to go", lambda: not job.groups())
        assert len(printed(job)) == 4
        job.assert_no_failure()

    def test_pods_run_under_an_unknown_profile_and_get_their_group_when_it_is_defined(self, bench, root):
        job, labels = bench.job("jobset"), {GROUP: "by-run", "example.com/run": "first"}
        workload = pair_of("Deployment", "own", STAY, labels)
        workload["spec"]["template"]["metadata"]["annotations"] = {"fusebox.dev/size": "2"}
        job.apply([workload])
        job.until("ready pods", lambda: job.items("apps/v1", "deployments")[0]["status"].get("readyReplicas") == 2)
        job.until("a warning", lambda: any('"by-run" is unknown' in e["message"] for e in job.items("v1", "events")))
        page = (root / "docs/reference/profiles.md").read_text(encoding="utf-8")
        job.kubectl("apply", "-f-", stdin="---\n".join(re.findall(r"```yaml\n(apiVersion.*?)```", page, re.DOTALL)))
        job.until("a ready group", lambda: job.group_is("Ready"))
        job.delete_workloads("deployments")
