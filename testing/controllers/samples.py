"""The shipped samples, and the same jobs without Fusebox."""

import shlex
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

Json = dict[str, Any]
PODS = 3
_FOLDER = Path(__file__).resolve().parents[2] / "deploy/samples"


@dataclass(frozen=True)
class Sample:
    """`completed` is the owner's condition for success. `ranks` sets, without Fusebox, what the controller does not."""

    controller: str
    kind: str
    api: str
    completed: str | None
    ranks: str

    def objects(self, image: str, fusebox: bool = True) -> list[Json]:
        """With Fusebox, only the image differs from the file."""
        objects = list(yaml.safe_load_all((_FOLDER / f"{self.kind.lower()}.yaml").read_text(encoding="utf-8")))
        for spec in pod_specs(objects):
            (container,) = spec["containers"]
            container["image"] = image
            if not fusebox and "--" in container["command"]:
                program = container["command"][container["command"].index("--") + 1 :]
                container["command"] = ["sh", "-c", f"{self.ranks} exec {shlex.join(program)}"]
        return [each for each in objects if fusebox or each["kind"] != "FailureGroup"]


def _ranks(rank: str, master: str) -> str:
    return f"RANK={rank} WORLD_SIZE={PODS} MASTER_ADDR={master} MASTER_PORT=29500"


_ALL = (
    Sample(
        "jobset",
        "JobSet",
        "jobset.x-k8s.io/v1alpha2",
        "Completed",
        _ranks("$JOB_COMPLETION_INDEX", "train-workers-0-0.train"),
    ),
    Sample(
        "lws",
        "LeaderWorkerSet",
        "leaderworkerset.x-k8s.io/v1",
        None,
        _ranks("$LWS_WORKER_INDEX", "$LWS_LEADER_ADDRESS"),
    ),
    Sample(
        "trainjob",
        "TrainJob",
        "trainer.kubeflow.org/v1alpha1",
        "Complete",
        _ranks("$PET_NODE_RANK", "$PET_MASTER_ADDR"),
    ),
    Sample("pytorchjob", "PyTorchJob", "kubeflow.org/v1", "Succeeded", ""),
)
SAMPLES = {sample.controller: sample for sample in _ALL}


def pod_specs(part: object) -> Iterator[Json]:
    """The spec of each pod template in these objects."""
    if isinstance(part, dict) and "containers" in part:
        yield part
    elif isinstance(part, dict | list):
        for child in part.values() if isinstance(part, dict) else part:
            yield from pod_specs(child)


def one(objects: list[Json], kind: str) -> Json:
    (found,) = (each for each in objects if each["kind"] == kind)
    return found
