"""An upgrade or a rollback under running workloads."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Protocol

import yaml
from driver import Cluster, Job, Json
from driver.cluster import SYSTEM, TIMEOUT

# Longer than the workloads' suspicion timeout, after which a false alarm would have restarted them.
QUIET_SECONDS = 15


class Workload(Protocol):
    job: Job
    size: int

    def programs(self) -> object:
        """Returns a value that changes when a program restarts."""

    def group(self) -> Json: ...


def roll_back(cluster: Cluster) -> None:
    cluster.output("helm", "rollback", "fusebox", SYSTEM, "--wait", TIMEOUT)


def change_release(change: Callable[[], object], *workloads: Workload) -> None:
    """Returns when the other release leads all groups, and asserts that no program has restarted and no fuse burnt."""

    def state() -> Sequence[object]:
        return [(each.programs(), each.group()["status"]["epoch"]) for each in workloads]

    job, before = workloads[0].job, state()
    cluster, agents = job.cluster, sum(each.size for each in workloads)
    old = cluster.operators().keys()
    change()
    job.until("another release to lead", lambda: old.isdisjoint(cluster.operators()) and cluster.leader())
    # The status stays Ready through a change of leader, so only the metric shows that the agents have followed.
    job.until("the agents to attach to it", lambda: cluster.operator_metrics().get("fusebox_agents_attached") == agents)
    job.wait(lambda: state() != before, QUIET_SECONDS)
    assert state() == before


def assert_serves_the_definitions_of(sources: Path, cluster: Cluster) -> None:
    """The API server has exactly the fields of that checkout's chart."""
    files = list(sources.glob("helm/fusebox/files/*.fusebox.dev.yaml"))
    assert files
    for file in files:
        packaged = yaml.safe_load(file.read_text(encoding="utf-8"))
        served = cluster.get("customresourcedefinition", file.stem)
        assert _paths(served["spec"]["versions"][0]["schema"]) == _paths(packaged["spec"]["versions"][0]["schema"])


def _paths(schema: Json, prefix: str = "") -> set[str]:
    parts = {f"{prefix}.{key}": part for key, part in schema.items() if isinstance(part, dict) and part}
    return set(parts).union(*(_paths(part, path) for path, part in parts.items()))
