"""The cluster as the cases of one test share it: their jobs, the nodes' marks, and the table of results."""

import json
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import datetime, timedelta
from pathlib import Path

from driver import Cluster, Job, Json, api, node_marks, until
from driver.node_marks import CLOSED, MARK, RECORD, TAINT
from unattended_job import UnattendedJob
from workloads import Workload

_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
# A kubelet renews its Lease every 10 s.
_FRESH_LEASE_SECONDS = 15


def nodes(*numbers: int) -> list[str]:
    return [f"node{number}" for number in numbers]


def _taints(node: Json) -> list[str]:
    return [taint["key"] for taint in node["spec"].get("taints", [])]


def _time(text: str) -> datetime:
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


class Testbed:
    """Thread-safe."""

    # pytest would take the name for that of a class of tests.
    __test__ = False

    def __init__(self, cluster: Cluster, folder: Path, print_line: Callable[[str], None]) -> None:
        self.cluster, self._folder, self._print_line = cluster, folder, print_line
        # Fusebox closes only three nodes in a cluster of this size, so cases that close some take turns.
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

    def effects(self, node: str) -> list[str]:
        return node_marks.effects(node_marks.read(node))

    def closed(self, job: UnattendedJob) -> set[str]:
        """The nodes of the job that Fusebox keeps closed now."""
        return {node for node in (*job.workload.nodes, *job.workload.spares) if CLOSED in self.effects(node)}

    def record(self, node: str) -> list[str]:
        """What has happened on the node, newest first."""
        return [entry["what"] for entry in node_marks.record(node_marks.read(node))]

    def let_hours_pass(self, name: str, hours: int) -> None:
        """Moves the times in a closed node's mark and record back, and waits until Fusebox has reopened it."""

        def move_back(node: Json) -> None:
            stored, entries = node["metadata"]["annotations"], node_marks.record(node)
            rest, since, suffix = stored[MARK].rsplit(".", 2)
            stored[MARK] = f"{rest}.{int(since) - 3600 * hours}.{suffix}"
            for entry in entries:
                entry["at"] = f"{_time(entry['at']) - timedelta(hours=hours):%Y-%m-%dT%H:%M:%SZ}"
            stored[RECORD] = json.dumps(entries, separators=(",", ":"))

        until(f"the record of {name} to show the move", lambda: "Left" in self.record(name))
        self.note(f"{hours} h pass for {name}")
        node_marks.change(name, move_back)
        until(f"Fusebox to reopen {name}", lambda: CLOSED not in self.effects(name))

    def ever_tainted(self, job: UnattendedJob) -> set[str]:
        """The nodes of the job that have had Fusebox's taint since it began."""
        versions = [change.object for change in self._nodes.changes if change.at > job.driver.began]
        tainted = {node["metadata"]["name"] for node in versions if TAINT in _taints(node)}
        return tainted & {*job.workload.nodes, *job.workload.spares}

    def release(self, *names: str) -> None:
        """Waits until the nodes run, and removes Fusebox's taints and records, as after a repair."""

        def are_back() -> bool:
            leases = {lease["metadata"]["name"]: lease["spec"] for lease in api.request("GET", _LEASES)["items"]}
            oldest = time.time() - _FRESH_LEASE_SECONDS
            renewing = {name for name, lease in leases.items() if _time(lease["renewTime"]).timestamp() > oldest}
            ready = {
                node["metadata"]["name"]
                for node in api.request("GET", "/api/v1/nodes")["items"]
                if set(_taints(node)) <= {TAINT}
            }
            return set(names) <= renewing & ready

        until(f"{', '.join(names)} to be back", are_back, poll_seconds=1)
        for name in names:
            node_marks.clear(name)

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
        self.release(*nodes(*range(1, self.cluster.node_count() + 1)))
