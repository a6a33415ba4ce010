"""Turns a sample into the job of a setup. Pure, apart from the links in the path of Python."""

import copy
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from driver import Json
from driver.host_pods import field_variable, host_spec
from driver.manifests import IMAGE, one
from jobset_setups import PODS, RANKS_PER_POD, Settings

_HOSTNAME = "kubernetes.io/hostname"
_RBAC = "rbac.authorization.k8s.io"
_AGENT = "in-place-restart-agent"
_BARRIER = {"httpGet": {"path": "/barrier-is-down", "port": 8081}, "periodSeconds": 1}


@dataclass(frozen=True)
class Folders:
    """The folders of this machine that the pods mount."""

    torch: Path
    # Holds the program of JobSet's agent.
    agent: Path
    # Holds train.py, its log and its checkpoint.
    job: Path


def objects(sample: list[Json], settings: Settings, nodes: Sequence[str], folders: Folders) -> list[Json]:
    """Fusebox's labels stay; the driver removes them from a job without Fusebox."""
    jobset = copy.deepcopy(one(sample, "JobSet"))
    job = jobset["spec"]["replicatedJobs"][0]["template"]["spec"]
    pod = job["template"]["spec"]
    restarts = {name: value for name, value in pod["containers"][0].items() if name.startswith(("restart", "liveness"))}
    pod |= _program(settings, folders)
    pod["containers"][0] |= restarts
    pod |= {"terminationGracePeriodSeconds": settings.grace_seconds, "affinity": _one_pod_per_node(nodes)}
    jobset["spec"]["failurePolicy"] = {
        "maxRestarts": settings.max_restarts,
        "restartStrategy": settings.restart_strategy,
    }
    if settings.fusebox:
        shipped = one(sample, "JobSet")["spec"]["failurePolicy"]
        jobset["spec"]["failurePolicy"] = shipped | jobset["spec"]["failurePolicy"]
        return [*(each for each in sample if each["kind"] == "FailureGroupProfile"), jobset]
    # The sample's policy replaces an evicted pod alone, which would leave the other ranks waiting for their timeout.
    for name in "backoffLimitPerIndex", "maxFailedIndexes", "podFailurePolicy":
        del job[name]
    if settings.restart_strategy == "Recreate":
        job["backoffLimit"] = 0
        return [jobset]
    job |= {"backoffLimit": 2**31 - 1, "podReplacementPolicy": "Failed"}
    pod["containers"][0] |= _restarts_all_containers("Never")
    if settings.liveness_probe:
        # On the sidecar itself, a failed probe would restart only the sidecar.
        pod["containers"][0]["livenessProbe"] = _BARRIER | {"failureThreshold": 3}
    pod["initContainers"] = [_agent()]
    pod["volumes"].append({"name": "agent", "hostPath": {"path": str(folders.agent)}})
    return [*_rights_of_agent(), jobset]


def _program(settings: Settings, folders: Folders) -> Json:
    """The variables PET_* tell torchrun where to meet. Under Fusebox, fusebox-run replaces them."""
    fork = ["--start-method=fork", "--run-path"] if settings.forked_workers else []
    command = ["torchrun", f"--nproc-per-node={RANKS_PER_POD}", *fork, "/shared/train.py"]
    variables = {"JOB_FOLDER": "/shared", "COLLECTIVE_TIMEOUT_SECONDS": settings.collective_timeout_seconds}
    variables |= {"PET_NNODES": PODS, "PET_MASTER_ADDR": "train-workers-0-0.train", "PET_MASTER_PORT": 29500}
    if settings.forked_workers:
        # PyTorch's own log format imports its compiler at torchrun's first error, which takes seconds.
        variables["TORCH_LOGS_FORMAT"] = "%(asctime)s %(message)s"
    spec = host_spec(command, {"/shared": folders.job}, folders.torch, variables)
    spec["containers"][0]["env"] += [
        field_variable("JOB_NODE", "spec.nodeName"),
        field_variable("PET_NODE_RANK", "metadata.annotations['batch.kubernetes.io/job-completion-index']"),
    ]
    return spec


def _one_pod_per_node(nodes: Sequence[str]) -> Json:
    """No node is preferred, so a recreated job may take the spare one by chance."""
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    among = {"matchExpressions": [{"key": _HOSTNAME, "operator": "In", "values": list(nodes)}]}
    return {
        "nodeAffinity": {required: {"nodeSelectorTerms": [among]}},
        "podAntiAffinity": {required: [{"topologyKey": _HOSTNAME, "labelSelector": {}}]},
    }


def _restarts_all_containers(policy: str) -> Json:
    rule = {"action": "RestartAllContainers", "exitCodes": {"operator": "NotIn", "values": [0]}}
    return {"restartPolicy": policy, "restartPolicyRules": [rule]}


def _agent() -> Json:
    """JobSet's sidecar. Its startup probe holds the program back until all pods have restarted."""
    return {
        "name": "jobset-agent",
        "image": IMAGE,
        "command": [f"/agent/{_AGENT}"],
        "env": [field_variable("POD_NAME", "metadata.name"), {"name": "JOBSET_NAME", "value": "train"}],
        "volumeMounts": [{"name": "agent", "mountPath": "/agent", "readOnly": True}],
        "resources": {"requests": {"cpu": "100m"}},
        "startupProbe": _BARRIER | {"failureThreshold": 3600},
        **_restarts_all_containers("Always"),
    }


def _rights_of_agent() -> list[Json]:
    rules = [
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["patch"]},
        {"apiGroups": ["jobset.x-k8s.io"], "resources": ["jobsets"], "verbs": ["get", "list", "watch"]},
    ]
    common = {"apiVersion": f"{_RBAC}/v1", "metadata": {"name": _AGENT}}
    binding = {
        "subjects": [{"kind": "ServiceAccount", "name": "default"}],
        "roleRef": {"apiGroup": _RBAC, "kind": "Role", "name": _AGENT},
    }
    return [common | {"kind": "Role", "rules": rules}, common | {"kind": "RoleBinding", **binding}]
