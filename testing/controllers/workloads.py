"""Small workloads whose programs are shell scripts."""

from samples import Json

STAY = "trap exit TERM; sleep 3600 & wait"


def manifest(version: str, kind: str, name: str, **spec: object) -> Json:
    """A name that ends with a hyphen is the prefix of a generated one."""
    metadata = {"generateName" if name.endswith("-") else "name": name}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}


def template(script: str, labels: Json, **spec: object) -> Json:
    container = {"name": "program", "image": "busybox.test/busybox:1", "command": ["sh", "-c", script]}
    return {"metadata": {"labels": labels}, "spec": {"containers": [container], **spec}}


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
