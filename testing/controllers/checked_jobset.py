"""The JobSet sample, with the PyTorch job of testing/training in place of its program."""

from pathlib import Path

from cluster_job import MOUNTED_SOURCES, pod_spec
from driver.manifests import IMAGE, pod_specs
from running_job import RunningJob
from sample_job import SampleJob
from samples import PODS


class CheckedJobSet(RunningJob):
    def __init__(self, job: SampleJob, torch_environment: Path) -> None:
        super().__init__(job)
        self.ranks_per_pod = 1
        objects = job.sample.objects(IMAGE)
        pod_specs(objects)[0].update(
            pod_spec(["python3", f"{MOUNTED_SOURCES}/train.py"], job.folder, torch_environment)
        )
        job.apply(objects)

    def training_epoch(self) -> int:
        """The controller names the pods, so each call looks them up."""
        self.pods = list(self.driver.nodes())
        return int(super().training_epoch()) if len(self.pods) == PODS else 0

    def has_succeeded(self) -> bool:
        return bool(self.driver.owner_is("Completed"))
