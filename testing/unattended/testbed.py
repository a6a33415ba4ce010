"""The cluster as the cases of one test share it: their jobs, the nodes' taints, and the table of results."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from driver import Cluster, Job, Json, api, until
from unattended_job import UnattendedJob
from workloads import Workload

TAINT = "fusebox.dev/unreachable"


def nodes(*numbers: int) -> list[str]:
    return [f"node{number}" for number in numbers]


def _taints(node: Json) -> list[str]:
    return [taint["key"] for taint in node["spec"].get("taints", [])]


class Testbed:
    """Thread-safe."""

    # pytest would take the name for that of a class of tests.
    __test__ = False

    def __init__(self, cluster: Cluster, folder: Path, print_line: Callable[[str], None]) -> None:
        self.cluster, self._folder, self._print_line = cluster, folder, print_line
        # Fusebox holds only one bad node in a cluster of this size, so the cases take turns.
        self.bad_node_turn = threading.Lock()
        self._nodes = api.Watch("/api/v1/nodes", "")

    def job(self, name: str, unattended: bool = True) -> Job:
        """An empty job, which leaves its timeline in a folder of that name."""
        return Job(self.cluster, name, self._folder / name, unattended=unattended)

    @contextmanager
    def running(self, name: str, *workloads: Workload) -> Iterator[list[UnattendedJob]]:
        """Yields the jobs when all their ranks run."""
        with ExitStack() as stack:
            jobs = []
            for workload in workloads:
                driver = stack.enter_context(self.job(f"{name}-{workload.kind.lower()}"))
                jobs.append(UnattendedJob(driver, workload))
            for job in jobs:
                job.until_next_epoch()
                assert set(job.driver.nodes().values()) == set(job.workload.nodes), f"{job.kind} began on a spare node"
            yield jobs
            for job in jobs:
                job.assert_no_rank_ran_twice()

    def taints(self, node: str) -> list[str]:
        return _taints(api.request("GET", f"/api/v1/nodes/{node}"))

    def ever_tainted(self, job: UnattendedJob) -> set[str]:
        """The nodes of the job that have had Fusebox's taint since it began."""
        versions = [change.object for change in self._nodes.changes if change.at > job.driver.began]
        tainted = {node["metadata"]["name"] for node in versions if TAINT in _taints(node)}
        return tainted & {*job.workload.nodes, *job.workload.spares}

    def until_untainted(self, names: Sequence[str]) -> None:
        until(f"{', '.join(names)} to have no taint", lambda: not any(map(self.taints, names)), poll_seconds=1)

    def release(self, node: str) -> None:
        """Removes Fusebox's taint, as an administrator does after a repair."""
        until(f"Kubernetes to remove its taints from {node}", lambda: set(self.taints(node)) <= {TAINT})
        if self.taints(node):
            self.cluster.kubectl("patch", "node", node, "--type=merge", '--patch={"spec":{"taints":null}}')

    def note(self, fault: str) -> None:
        """Adds a fault to the timelines that is not one of the embedded cluster's."""
        self.cluster.faults.append((time.time(), fault))

    def report(self, *cells: str) -> None:
        row = f"| {' | '.join(cells)} |"
        self._print_line(row)
        with open(self._folder / "times.md", "a", encoding="utf-8") as file:
            file.write(row + "\n")

    def close(self) -> None:
        self._nodes.close()
        self.cluster.heal()
        until("all Nodes", lambda: len(api.request("GET", "/api/v1/nodes")["items"]) == self.cluster.node_count())
        for node in nodes(*range(1, self.cluster.node_count() + 1)):
            self.release(node)
