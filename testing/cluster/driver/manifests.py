"""Builds and reads manifests. The programs of these small workloads are shell scripts."""

import copy
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]
FUSEBOX_API = "fusebox.dev/v1alpha1"
GROUP, RUN = "fusebox.dev/group", "fusebox.dev/run"
TRAINING = {GROUP: "training", RUN: "torchrun"}
INJECT = {"fusebox.dev/inject": "true"}
FUSEBOX_RUN = "/var/run/fusebox/bin/fusebox-run"
IMAGE = "busybox.test/busybox:1"
# The detection settings of the profile `training`, for each case that is not about detection.
PATIENT = {
    "suspicionTimeoutMilliseconds": 10_000,
    "unresponsiveTimeoutMilliseconds": 60_000,
    "refusedTimeoutMilliseconds": 0,
}
# A pod's call of its agent. The route follows without a space, as in f"{CALL_AGENT}/progress --post-data=".
CALL_AGENT = "wget -qO/dev/null --header=Fusebox-Client:test http://127.0.0.1:7117/v1"
# A service's timeouts, for a job under fusebox-run. The defaults themselves would count as unset.
QUICK = {"suspicionTimeoutMilliseconds": 249, "unresponsiveTimeoutMilliseconds": 1999}
STAY = "trap exit TERM; sleep 3600 & wait"


def manifest(version: str, kind: str, name: str, **spec: object) -> Json:
    """A name that ends with a hyphen is the prefix of a generated one."""
    metadata = {"generateName" if name.endswith("-") else "name": name}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}


def failure_group(name: str, **spec: object) -> Json:
    """By default, it selects the pods with the label app=NAME."""
    return manifest(FUSEBOX_API, "FailureGroup", name, **{"selector": {"matchLabels": {"app": name}}, **spec})


def template(script: str, labels: Json, **spec: object) -> Json:
    container = {"name": "program", "image": IMAGE, "command": ["sh", "-c", script]}
    return {"metadata": {"labels": labels}, "spec": {"containers": [container], **spec}}


def on_distinct_nodes(app: str, nodes: list[str]) -> Json:
    """The affinity that puts each pod with the label app=APP on another one of these nodes."""
    required, host = "requiredDuringSchedulingIgnoredDuringExecution", "kubernetes.io/hostname"
    among = {"matchExpressions": [{"key": host, "operator": "In", "values": nodes}]}
    apart = {"topologyKey": host, "labelSelector": {"matchLabels": {"app": app}}}
    return {"nodeAffinity": {required: {"nodeSelectorTerms": [among]}}, "podAntiAffinity": {required: [apart]}}


def batch_job(name: str, pods: int, script: str, labels: Json, **spec: object) -> Json:
    pod = template(script, labels, restartPolicy="Never")
    defaults = {"completionMode": "Indexed", "completions": pods, "parallelism": pods, "backoffLimit": 0}
    return manifest("batch/v1", "Job", name, template=pod, **(defaults | spec))


def pair_of(kind: str, name: str, script: str, labels: Json, **spec: object) -> Json:
    """A Deployment or StatefulSet of two pods."""
    pod = template(script, labels | {"app": name})
    return manifest("apps/v1", kind, name, replicas=2, selector={"matchLabels": {"app": name}}, template=pod, **spec)


def headless_service(name: str) -> Json:
    """It hides unready pods."""
    return manifest("v1", "Service", name, clusterIP="None", selector={"app": name})


def job_set(name: str, roles: list[Json], **spec: object) -> Json:
    """Each of these Jobs becomes a replicated job."""
    replicated = [{"name": role["metadata"]["name"], "template": {"spec": role["spec"]}} for role in roles]
    return manifest("jobset.x-k8s.io/v1alpha2", "JobSet", name, replicatedJobs=replicated, **spec)


def pod_templates(part: object) -> Iterator[Json]:
    if isinstance(part, dict) and "containers" in part.get("spec", {}):
        yield part
    elif isinstance(part, dict | list):
        for child in part.values() if isinstance(part, dict) else part:
            yield from pod_templates(child)


def pod_specs(objects: list[Json]) -> list[Json]:
    return [template["spec"] for template in pod_templates(objects)]


def one(objects: list[Json], kind: str) -> Json:
    (found,) = (each for each in objects if each["kind"] == kind)
    return found


def true_condition(resource: Json, name: str | None) -> Json | None:
    conditions = resource.get("status", {}).get("conditions", [])
    return next((each for each in conditions if (each["type"], each["status"]) == (name, "True")), None)


def without_fusebox(objects: list[Json]) -> list[Json]:
    """The same objects without Fusebox's labels, groups and profiles."""
    kept = copy.deepcopy([each for each in objects if each["apiVersion"] != FUSEBOX_API])
    for part in [*kept, *pod_templates(kept)]:
        labels = part.get("metadata", {}).get("labels", {})
        for name in [name for name in labels if name.startswith("fusebox.dev/")]:
            del labels[name]
    return kept
