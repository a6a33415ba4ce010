"""One run: new services, side by side through one fault."""

import contextlib
import shutil
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from driver import Cluster, until
from driver.cluster import SYSTEM, TIMEOUT
from running_service import RunningService
from service_faults import Fault
from service_figures import Figures
from service_setups import LOST_NODE, NOBODY, SPARE_NODE, Server

OPERATOR_LABEL = "measure-operator"
# A run goes on for this long after a cut has healed.
RETURN_SECONDS = 15
# New programs keep the machine busy for about this long.
SETTLE_SECONDS = 8


@contextlib.contextmanager
def postgres_folders() -> Iterator[dict[str, Path]]:
    """The programs of the newest PostgreSQL, and an empty database that each pod copies."""
    programs = max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda path: float(path.parts[-3])).parent
    with TemporaryDirectory() as seed:
        shutil.chown(seed, NOBODY)
        initdb = [str(programs / "initdb"), "data", "--username=postgres", "--auth=trust", "--no-locale", "--no-sync"]
        subprocess.run(initdb, cwd=seed, user=NOBODY, stdout=subprocess.DEVNULL, check=True, timeout=300)
        with Path(seed, "data/pg_hba.conf").open("a", encoding="utf-8") as rules:
            rules.write("host all all all trust\nhost replication all all trust\n")
        yield {"/postgres": programs, "/seed": Path(seed)}


def install(cluster: Cluster, leader_is_lost: bool) -> None:
    """The leader runs on the spare node, or else on the lost one with a standby on the spare node."""

    def send_new_replicas_to(node: str) -> None:
        cluster.kubectl("label", "nodes", "--all", f"{OPERATOR_LABEL}-")
        cluster.kubectl("label", "node", node, f"{OPERATOR_LABEL}=here")

    cluster.uninstall()
    send_new_replicas_to(LOST_NODE if leader_is_lost else SPARE_NODE)
    cluster.install(
        "--set=podActions.enabled=true,nodeActions.enabled=true,nodeActions.namespaces={*},"
        f"replicas=1,nodeSelector.{OPERATOR_LABEL}=here"
    )
    if leader_is_lost:
        until("a leader", cluster.leader)
        send_new_replicas_to(SPARE_NODE)
        cluster.kubectl("scale", SYSTEM, "deployment/fusebox-operator", "--replicas=2")
        cluster.kubectl("rollout", "status", SYSTEM, "deployment/fusebox-operator", TIMEOUT)


def sleep_until(at: float) -> None:
    time.sleep(max(0, at - time.time()))


def trial(
    cluster: Cluster, fault: Fault, sides: list[tuple[Server, str, int]], seconds: int, folders: dict[str, Path]
) -> list[Figures]:
    """Each side is a server, its setup and its number of members. Returns the figures of each."""
    before = cluster.namespaces()
    with contextlib.ExitStack() as stack:
        stack.callback(cluster.restore_nodes)
        services = [stack.enter_context(RunningService(cluster, *side)) for side in sides]
        cluster.kubectl("cordon", SPARE_NODE)
        for service in services:
            service.submit(fault.workload, folders)
        for service in services:
            service.until_whole()
        cluster.kubectl("uncordon", SPARE_NODE)
        for service in services:
            service.start_clients()
        time.sleep(SETTLE_SECONDS)
        # A leader that is lost repairs nothing, so its first minute does not matter.
        if services[0].fusebox and not fault.hits_leader:
            cluster.until_warm()
        for service in services:
            service.until_whole()
            service.require_answers()

        times, healed_at = fault.make(services), None
        if fault.heals_after_seconds:
            sleep_until(times[0] + fault.heals_after_seconds)
            cluster.heal()
            healed_at = time.time()
        lasts = fault.heals_after_seconds + RETURN_SECONDS if fault.heals_after_seconds else seconds
        # Polling during the fault would take processor time from what is measured.
        sleep_until(times[-1] + lasts)
        results = [each.figures(fault.whole_node, at, healed_at, at + lasts) for each, at in zip(services, times)]
    until("the services' namespaces to go", lambda: cluster.namespaces() <= before, poll_seconds=1)
    return results
