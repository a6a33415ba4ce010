"""The JobSet sample in a queue of Kueue."""

import time

import pytest
import python_image
import yaml
from driver import ROOT
from driver.manifests import one, pod_specs
from samples import PODS

pytestmark = pytest.mark.long

API = "kueue.x-k8s.io/v1beta2"
# The program's requests plus the agent's, as in docs/workloads/kueue.md.
POD_REQUESTS = {"cpu": "120m", "memory": "128Mi"}
ONE_JOB = {"cpu": f"{PODS * 120}m", "memory": f"{PODS * 128}Mi"}


def kueue(kind, name, **fields):
    return {"apiVersion": API, "kind": kind, "metadata": {"name": name}, **fields}


@pytest.fixture
def queue(bench):
    """A ClusterQueue with room for one job."""
    bench.cluster.add_controllers("kueue")
    flavor = {"name": "any", "resources": [{"name": name, "nominalQuota": most} for name, most in ONE_JOB.items()]}
    spec = {
        "namespaceSelector": {},
        "resourceGroups": [{"coveredResources": list(ONE_JOB), "flavors": [flavor]}],
        "preemption": {"withinClusterQueue": "LowerPriority"},
    }
    priority = kueue("WorkloadPriorityClass", "urgent", value=100)
    bench.cluster.apply(
        "default", kueue("ResourceFlavor", "any"), priority, kueue("ClusterQueue", "one-job", spec=spec)
    )
    yield "one-job"
    bench.cluster.kubectl(
        "delete", "--wait=false", "clusterqueue/one-job", "resourceflavor/any", "workloadpriorityclass/urgent"
    )


def pod_requests(spec, _):
    spec["resources"] = {"requests": POD_REQUESTS}


def sidecar_in_template(spec, root):
    (snippet,) = yaml.safe_load_all((root / "deploy/sidecar-snippet.yaml").read_text(encoding="utf-8"))
    sidecar = snippet["spec"]["template"]["spec"]
    spec.update(initContainers=sidecar["initContainers"], volumes=spec["volumes"] + sidecar["volumes"])
    spec["containers"][0]["volumeMounts"].append({"name": "fusebox-files", "mountPath": "/var/run/fusebox"})
    # The label wraps a command only where it adds the agent.
    spec["containers"][0]["command"][:0] = ["/var/run/fusebox/bin/fusebox-run", "--torchrun", "--"]


def submit(job, queue, labels, count_agent=pod_requests):
    objects = job.sample.objects(python_image.WORKING, job.fusebox)
    one(objects, "JobSet")["metadata"]["labels"] = {"kueue.x-k8s.io/queue-name": "jobs", **labels}
    for spec in pod_specs(objects):
        count_agent(spec, ROOT)
    since = time.time()
    job.apply([kueue("LocalQueue", "jobs", spec={"clusterQueue": queue}), *objects])
    return since


@pytest.mark.parametrize("count_agent", [pod_requests, sidecar_in_template])
@pytest.mark.rotating
def test_kueue_counts_the_agent_and_its_preemption_is_no_incident(count_agent, bench, queue):
    job, urgent = bench.job("jobset"), bench.job("jobset", fusebox=False)
    bench.report(job, "Kueue admits: all run", job.until_running(submit(job, queue, {}, count_agent)))
    (workload,) = job.items(API, "workloads")
    assert workload["status"]["admission"]["podSetAssignments"][0]["resourceUsage"] == ONE_JOB
    for pod in job.pods():
        (agent,) = pod["spec"]["initContainers"]
        assert bool(agent["resources"]) == (count_agent is sidecar_in_template)

    since = submit(urgent, queue, {"kueue.x-k8s.io/priority-class": "urgent"})
    job.until("the preemption", lambda: job.owner_is("Suspended") and not job.pods())
    bench.report(job, "Kueue preempts: the pods are gone", time.time() - since)
    urgent.until_running(since)
    assert not job.group_is("Stalled")

    since = time.time()
    urgent.kubectl("delete", "jobsets", "--all")
    bench.report(job, "Kueue admits again: all run", job.until_running(since))
    assert job.incidents() == []
    assert job.charged_restarts() == 0
    job.delete_workloads()
    assert job.group_sizes() == [("train", PODS)]
    job.assert_no_failure()
