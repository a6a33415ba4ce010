"""The JobSet sample, with the PyTorch job of testing/training in place of its program."""

from pathlib import Path

from cluster_job import MOUNTED_SOURCES, container_and_volumes
from running_job import RunningJob
from sample_job import SampleJob
from samples import PODS, pod_specs


class CheckedJobSet(RunningJob):
    def __init__(self, job: SampleJob, folder: Path, torch_environment: Path) -> None:
        super().__init__(folder)
        self.ranks_per_pod = 1
        self._job = job
        self._torch_environment = torch_environment

    def submit(self) -> None:
        container, volumes = container_and_volumes("$(POD)", self.folder, self._torch_environment)
        container["env"].insert(0, {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}})
        objects = self._job.sample.objects(container["image"])
        (spec,) = pod_specs(objects)
        container["command"] = ["python3", f"{MOUNTED_SOURCES}/train.py"]
        spec.update(containers=[container], volumes=volumes)
        self._job.apply(objects)

    def training_epoch(self) -> int:
        """The controller names the pods, so each call looks them up."""
        self._job.logs.lines()
        self.pods = [pod["metadata"]["name"] for pod in self._job.pods() if "deletionTimestamp" not in pod["metadata"]]
        return int(super().training_epoch()) if len(self.pods) == PODS else 0

    def has_succeeded(self) -> bool:
        return bool(self._job.owner_is("Completed"))
