"""The shipped samples, and the same jobs without Fusebox."""

import shlex
from dataclasses import dataclass

import yaml
from driver import ROOT, Json
from driver.manifests import pod_templates

PODS = 3
_FOLDER = ROOT / "deploy/samples"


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
        text = (_FOLDER / f"{self.kind.lower()}.yaml").read_text(encoding="utf-8")
        # Without Fusebox, only the limit ends a job with a bug, and no test can wait for a hundred restarts.
        objects = list(yaml.safe_load_all(text if fusebox else text.replace("maxRestarts: 100", "maxRestarts: 3")))
        for template in pod_templates(objects):
            (container,) = template["spec"]["containers"]
            container["image"] = image
            if not fusebox:
                container["command"] = ["sh", "-c", f"{self.ranks} exec {shlex.join(container['command'])}"]
        return objects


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
