"""An unattended job on the oldest supported Kubernetes, which has neither injection by label nor restarts in place."""

import json
import signal
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import lasting_faults as faults
import pytest
import yaml
from driver import ROOT, Cluster
from driver.cluster import ONE_OPERATOR
from driver.host import send, tool
from embedded import record
from testbed import Testbed, nodes
from unattended_job import UnattendedJob
from workloads import Workload

pytestmark = pytest.mark.long


@pytest.fixture
def oldest() -> Iterator[Cluster]:
    """Replaces a cluster that is up, for the time of the test."""
    cluster, before, programs = Cluster(), record.read(), tool("tools/oldest-kubernetes")
    cluster.control("down")
    try:
        cluster.control("up", "--nodes=5", "--kubernetes", programs)
        chart = yaml.safe_load((ROOT / "helm/fusebox/Chart.yaml").read_text(encoding="utf-8"))
        assert chart["kubeVersion"] == f">=1.{cluster.minor_version()}.0-0"
        yield cluster.start()
    finally:
        cluster.control("down")
        if before:
            cluster.start(before.node_count)


def test_injected_job_recovers_from_a_crash_and_a_lost_node(
    kubectl_fusebox: Path, oldest: Cluster, job_folder: Path, report: Callable[[str], None]
) -> None:
    oldest.install(ONE_OPERATOR, oldest.reserve_unattended(jobs=1))
    workload = Workload("Job", nodes(2, 3, 4), spares=nodes(5))
    with closing(Testbed(oldest, job_folder, report)) as bed, bed.job("oldest") as driver:
        (labelled,) = map(json.dumps, workload.objects(driver.folder))
        dry_run = ["kubectl", "apply", "--dry-run=server", "-n", driver.namespace, "-f-"]
        driver.until("the warning", lambda: "kubectl fusebox inject" in oldest.run(*dry_run, stdin=labelled).stderr)
        injected = oldest.output(kubectl_fusebox, "inject", "-n", driver.namespace, "-f-", stdin=labelled)
        assert "kubectl fusebox inject" not in oldest.run(*dry_run, stdin=injected).stderr
        job = UnattendedJob(driver, workload, [json.loads(injected)])
        job.until_next_epoch()

        crashed, began = job.pod_on("node2"), time.monotonic()
        send(signal.SIGKILL, driver.pids(crashed))
        bed.report("a rank is killed", job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
        assert job.removed_pods() == []

        oldest.until_warm()
        lost = job.pod_on("node4")
        with faults.lost_node(bed, "node4") as began:
            bed.report("a node is lost", job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
            assert (job.removed_pods(), sorted(driver.nodes().values())) == ([lost], nodes(2, 3, 5))
        assert [member["name"] for each in driver.incidents() for member in each["members"]] == [lost, crashed]
        job.assert_no_rank_ran_twice()
