"""Builds the workloads of shapes.py. All are named w."""

from driver import Json
from driver.manifests import GROUP, IMAGE, RUN, TRAINING, job_set, manifest

PLAIN = {GROUP: "training", RUN: "plain"}
SERVING = {GROUP: "serving", RUN: "plain"}
# The files that choose the versions of Kubernetes and of the other controllers.
CONTROLLER_VERSIONS = "testing/cluster/build/go.mod", "testing/cluster/controllers/go.mod"
IGNORES_DISRUPTIONS = {
    "rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]}]
}


def container(script: str, name: str = "pytorch", **fields: object) -> Json:
    """A PyTorchJob demands the default name."""
    return {"name": name, "image": IMAGE, "command": ["sh", "-c", script], **fields}


def pod(program: str | Json, labels: Json = TRAINING, options: str = "", **spec: object) -> Json:
    metadata = {"labels": labels | {"app": "w"}, "annotations": {"fusebox.dev/run-options": options} if options else {}}
    containers = [container(program) if isinstance(program, str) else program]
    defaults = {"containers": containers, "restartPolicy": "Never", "terminationGracePeriodSeconds": 5}
    return {"metadata": metadata, "spec": defaults | spec}


def server(program: str | Json, labels: Json = SERVING, **spec: object) -> Json:
    return pod(program, labels, "", restartPolicy="Always", **spec)


def variables(**values: str) -> list[Json]:
    return [{"name": name, "value": value} for name, value in values.items()]


def job(template: Json, pods: int = 2, name: str = "w", **spec: object) -> Json:
    defaults = {"completionMode": "Indexed", "completions": pods, "parallelism": pods}
    limit = {} if "backoffLimitPerIndex" in spec else {"backoffLimit": 0}
    return manifest("batch/v1", "Job", name, template=template, **(defaults | limit | spec))


def on_exit(code: int, action: str = "FailJob") -> Json:
    return {"rules": [{"action": action, "onExitCodes": {"operator": "In", "values": [code]}}]}


def roles(*jobs: Json, second_awaits: str = "", ends_with: str = "", **spec: object) -> Json:
    made = job_set("w", list(jobs), **spec)
    if second_awaits:
        made["spec"]["replicatedJobs"][1]["dependsOn"] = [
            {"name": jobs[0]["metadata"]["name"], "status": second_awaits}
        ]
    if ends_with:
        made["spec"]["successPolicy"] = {"operator": "All", "targetReplicatedJobs": [ends_with]}
    return made


def apps(kind: str, template: Json, replicas: int = 2, **spec: object) -> Json:
    return manifest(
        "apps/v1", kind, "w", replicas=replicas, selector={"matchLabels": {"app": "w"}}, template=template, **spec
    )


def replica(leader: Json, worker: Json, size: int = 2, **spec: object) -> Json:
    pods = {"size": size, "leaderTemplate": leader, "workerTemplate": worker}
    return manifest("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "w", leaderWorkerTemplate=pods, **spec)


def pytorch_job(policy: str, **templates: Json) -> Json:
    specs = {role: {"replicas": 1, "restartPolicy": policy, "template": each} for role, each in templates.items()}
    return manifest("kubeflow.org/v1", "PyTorchJob", "w", pytorchReplicaSpecs=specs)


def task(name: str, template: Json, replicas: int = 1, **fields: object) -> Json:
    return {"name": name, "replicas": replicas, "minAvailable": replicas, "maxRetry": 3, "template": template, **fields}


def volcano_job(*tasks: Json, **spec: object) -> Json:
    """It states the defaults of Volcano's webhook, which the embedded cluster does not run."""
    size = sum(each["replicas"] for each in tasks)
    defaults = {"schedulerName": "default-scheduler", "queue": "default", "maxRetry": 3, "minAvailable": size}
    return manifest("batch.volcano.sh/v1alpha1", "Job", "w", tasks=list(tasks), **(defaults | spec))
