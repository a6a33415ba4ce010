"""A namespace with workloads of many shapes, none of which knows of Fusebox."""

import time
from collections.abc import Collection

from bench import Bench
from driver import Json
from driver.manifests import GROUP, STAY, batch_job, job_set, pair_of
from sample_job import SampleJob

# A wrapped program would not be process 1.
_SAY = "echo runs as process $$ with index $JOB_COMPLETION_INDEX and rank $RANK"
_WORKER = f"{_SAY}; echo answered >/index.html; busybox httpd -p 8080 -h /; {STAY}"
_LAUNCHER = "for i in 0 1; do until wget -qO- mpi-workers-0-$i.mpi:8080 2>/dev/null; do sleep 1; done; done"


def _mpi() -> Json:
    """The launcher starts when the workers are ready, and calls them. Its end ends them."""
    roles = [batch_job("workers", 2, _WORKER, {}), batch_job("launcher", 1, _LAUNCHER, {})]
    made = job_set("mpi", roles, successPolicy={"operator": "All", "targetReplicatedJobs": ["launcher"]})
    made["spec"]["replicatedJobs"][1]["dependsOn"] = [{"name": "workers", "status": "Ready"}]
    return made


WORKLOADS = {
    "web": pair_of("Deployment", "web", f"{_SAY}; {STAY}", {}),
    "single": batch_job("single", 1, _SAY, {}),
    "queue": batch_job("queue", 2, _SAY, {}, completions=3),
    "pair": batch_job("pair", 2, f"{_SAY}; sleep 10", {}),
    "mpi": _mpi(),
}


def run(bench: Bench, job: SampleJob, profile: str, names: Collection[str]) -> list[tuple[str, str]]:
    """Runs these workloads to their end, checks their groups, and returns what each has printed."""
    since = time.time()
    chosen = [WORKLOADS[name] for name in names]
    job.apply(chosen, {GROUP: profile})
    job.until("all workloads to succeed", lambda: all(_has_succeeded(job, each) for each in chosen))
    bench.report(job, "a mixed namespace: all have succeeded", time.time() - since)
    for pod in job.pods():
        assert [each["restartCount"] for each in pod["status"]["containerStatuses"]] == [0], pod
        assert not (pod["metadata"]["name"].startswith("web") and "initContainers" in pod["spec"]), pod
    output = sorted((line.pod.split("-")[0], line.text) for line in job.logs.lines() if line.container == "program")
    job.delete_workloads(",".join({each["kind"] for each in chosen}))
    if job.fusebox:
        assert job.group_sizes() == [(name, 2) for name in ("mpi", "pair") if name in names], job.group_sizes()
        job.assert_no_failure()
    return output


def _has_succeeded(job: SampleJob, workload: Json) -> bool:
    found = job.items(workload["apiVersion"], f"{workload['kind'].lower()}s")
    (status,) = (each.get("status", {}) for each in found if each["metadata"]["name"] == workload["metadata"]["name"])
    conditions = {each["type"] for each in status.get("conditions", []) if each["status"] == "True"}
    assert "Failed" not in conditions
    return bool(conditions & {"Available", "Complete", "Completed"})
