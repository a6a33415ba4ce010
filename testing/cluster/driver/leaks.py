"""Looks for a program's text in all places that Fusebox writes to."""

import json
from contextlib import closing

from .job import Job
from .logs import PodLogs


def places_with(job: Job, text: str, pod: str) -> list[str]:
    """The places that have the text, apart from the log of the program in that pod. Its manifest must not have it."""
    cluster, name = job.cluster, job.group()["metadata"]["name"]
    with closing(PodLogs("fusebox-system")) as operator:
        places: dict[str, object] = {"the operator's log": operator.lines()}
    places |= {
        "a version of the group": [change.object for change in job.history],
        "an event": job.items("v1", "events"),
        "a pod or its workload": job.kubectl("get", "pods,jobs,configmaps", "-o", "json"),
        "a node": cluster.kubectl("get", "nodes", "-o", "json"),
        "the operator's metrics": cluster.operator_metrics(),
        "the report": job.plugin("report", name, "--file", "-"),
        "another log": [line for line in job.logs.lines() if line.pod != pod or line.container == "fusebox-agent"],
    }
    for member in (each["metadata"]["name"] for each in job.pods() if each["status"]["phase"] == "Running"):
        for path in ("metrics", "v1/view"):
            address = f"/api/v1/namespaces/{job.namespace}/pods/{member}:7118/proxy/{path}"
            places[f"/{path} of {member}"] = cluster.kubectl("get", "--raw", address)
    return [place for place, content in places.items() if text in json.dumps(content)]
