"""The jobs of one test: runs them side by side, and reports their times."""

from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import python_image
from driver import Cluster, until
from sample_job import SampleJob
from samples import SAMPLES


class Bench:
    def __init__(self, cluster: Cluster, folder: Path, print_line: Callable[[str], None]) -> None:
        self.cluster = cluster
        self.folder = folder
        self._print_line = print_line
        self._jobs: list[SampleJob] = []

    def job(self, controller: str, fusebox: bool = True, unattended: bool = False) -> SampleJob:
        """A job that has not started yet."""
        self._jobs.append(SampleJob(self.cluster, SAMPLES[controller], self.folder, fusebox, unattended))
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

    def report(self, job: SampleJob, what: str, result: float | str) -> None:
        text = result if isinstance(result, str) else f"{result:.1f} s"
        row = f"| {what} | {job.sample.kind} | {'with' if job.fusebox else 'without'} Fusebox | {text} |"
        self._print_line(row)
        with open(self.folder / "times.md", "a", encoding="utf-8") as file:
            file.write(row + "\n")

    def remove(self, jobs: list[SampleJob]) -> None:
        for job in jobs:
            self._jobs.remove(job)
            job.close()

    def close(self) -> None:
        """Leaves healthy nodes on which no job runs."""
        jobs = list(self._jobs)
        try:
            self.remove(jobs)
        finally:
            self.cluster.restore_nodes()
        until("the pods to end", lambda: not any(job.pods() for job in jobs))
