"""The jobs of one test: starts them side by side, makes faults, reports times, and keeps the logs."""

import json
import time
import uuid
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

import python_image
from cluster_client import ClusterClient, until
from object_watch import ObjectWatch
from pod_logs import PodLogs
from sample_job import SampleJob
from samples import SAMPLES

# The operator runs there, and no test takes that node away.
OPERATOR_NODE = "node1"


class Bench:
    def __init__(self, kube: ClusterClient, folder: Path, print_line: Callable[[str], None]) -> None:
        self.kube = kube
        self.folder = folder
        self._print_line = print_line
        self._jobs: list[SampleJob] = []
        self.cleanup = ExitStack()

    def need(self, *controllers: str) -> None:
        self.kube.output("./fusebox", "cluster", "up", "--controllers", ",".join(controllers))

    def job(self, controller: str, fusebox: bool = True) -> SampleJob:
        """A job that has not started yet."""
        namespace = f"{controller}-{'with' if fusebox else 'without'}-{uuid.uuid4().hex[:4]}"
        self._jobs.append(SampleJob(self.kube, SAMPLES[controller], fusebox, namespace))
        return self._jobs[-1]

    def start(self, jobs: list[SampleJob]) -> None:
        """Returns when all ranks of all jobs run."""

        def start_one(job: SampleJob) -> None:
            job.apply(job.sample.objects(python_image.WORKING, job.fusebox))
            job.until_running(0)

        self.each(jobs, start_one)

    def each(self, jobs: Iterable[SampleJob], scenario: Callable[[SampleJob], None]) -> None:
        """Runs the scenario for all jobs at once. A failure is reported at once, and raised when all have ended."""

        def run(job: SampleJob) -> None:
            try:
                scenario(job)
            except Exception as error:
                self.report(job, "FAILED", repr(error)[:300])
                raise

        with ThreadPoolExecutor(len(self._jobs)) as pool:
            for outcome in [pool.submit(run, job) for job in jobs]:
                outcome.result()

    def watch(self, job: SampleJob, version: str, resource: str, selector: str = "") -> ObjectWatch:
        path = f"/apis/{version}/namespaces/{job.namespace}/{resource}?watch=1&labelSelector={selector}"
        return self.cleanup.enter_context(closing(ObjectWatch(self.kube.environment, path)))

    def fault(self, kind: str, target: str) -> float:
        """Returns when it took effect, on the wall clock."""
        record = json.loads(self.kube.output("./fusebox", "cluster", "fault", kind, target, "--json"))
        return time.time() - time.monotonic() + int(record["atNanos"]) / 1e9

    def heal(self) -> None:
        self.kube.output("./fusebox", "cluster", "fault", "heal")

    def report(self, job: SampleJob, what: str, result: float | str) -> None:
        text = result if isinstance(result, str) else f"{result:.1f} s"
        row = f"| {what} | {job.sample.kind} | {'with' if job.fusebox else 'without'} Fusebox | {text} |"
        self._print_line(row)
        with open(self.folder / "times.md", "a", encoding="utf-8") as file:
            file.write(row + "\n")

    def remove(self, jobs: list[SampleJob]) -> None:
        """Saves their logs and objects, and deletes their namespaces."""
        self._jobs = [job for job in self._jobs if job not in jobs]
        for job in jobs:
            job.save(self.folder)
            self.kube.kubectl("delete", "namespace", "--ignore-not-found", "--wait=false", job.namespace)

    def close(self) -> None:
        """Leaves healthy nodes on which no job runs."""
        jobs = self._jobs
        try:
            self.cleanup.close()
            PodLogs("fusebox-system").save_and_close(self.folder / "operator.log")
            self.remove(jobs)
        finally:
            self.heal()
            self.kube.kubectl("uncordon", "--selector=kubernetes.io/os")
        until("the pods to end", lambda: not any(job.pods() for job in jobs))
        until("nodes without taints", lambda: not self.kube.kubectl("get", "nodes", "-o=jsonpath={..taints}"))
