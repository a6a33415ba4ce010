"""One upgrade from the last release and one rollback, under a job and a clustered service.

A new leader repairs nothing for a minute. So each workload gets its new agent and its fault during that minute, and
both wait for their repairs together.
"""

import pytest
from driver import Job
from driver.cluster import SYSTEM
from last_release import PROGRAMS, RELEASE
from release_changes import assert_serves_the_definitions_of, change_release, roll_back
from released_workloads import Service, TrainingJob

# The first run on a machine builds the release.
pytestmark = [pytest.mark.usefixtures("injection"), pytest.mark.timeout(3600)]


@pytest.fixture
def service_namespace(empty_cluster, cluster, job_folder):
    with Job(cluster, "service", job_folder) as made:
        yield made


def test_upgrade_and_rollback_restart_no_program_and_later_faults_are_repaired_among_agents_of_both_versions(
    empty_cluster, cluster, job, service_namespace, root, version
):
    rights = f"--set=podActions.enabled=true,unattended.namespaces={{{job.namespace}}}"
    released = cluster.install(rights, release=RELEASE)
    job.apply(cluster.read(PROGRAMS / "profile.yaml"))
    train, store = TrainingJob(job, "train", "slow-saves"), Service(service_namespace)
    train.until_next_epoch()
    store.until_whole_after_starts(1, 1, 1)
    # The release stores an incident and an attempt, which the upgrade takes over.
    train.crash(0)
    forecast = train.forecast()

    # The release's defaults would keep the installation open.
    reusing = cluster.run("helm", "upgrade", "fusebox", "helm/fusebox", SYSTEM, "--reuse-values")
    assert "--reset-then-reuse-values" in reusing.stderr
    change_release(lambda: cluster.install(rights), train, store)
    assert_serves_the_definitions_of(root, cluster)
    job.until("the same forecast", lambda: train.forecast() == forecast)

    job.evict(train.ranks[1].pod)
    store.job.evict("store-0")
    train.until_next_epoch()
    store.until_whole_after_starts(2, 1, 1)
    mixed = [RELEASE, version], [version, RELEASE, RELEASE]
    assert (train.agent_versions(), store.agent_versions()) == mixed

    # Today's operator orders a released agent to restart, and relies on one as the witness of a frozen pod.
    store.hang(1)
    train.freeze_until_replaced(1)
    store.until_whole_after_starts(2, 2, 1)
    assert (train.agent_versions(), store.agent_versions()) == mixed
    assert (train.status()["type"], store.job.status()["type"]) == ("DistributedJob", "ClusteredService")

    change_release(lambda: roll_back(cluster), train, store)
    assert_serves_the_definitions_of(released, cluster)

    # The released operator does both with agents of today.
    store.hang(0)
    train.freeze_until_replaced(0)
    store.until_whole_after_starts(3, 2, 1)
    assert (train.agent_versions(), store.agent_versions()) == mixed

    # Each program has started only for the faults above, and the history has outlasted both changes.
    assert len(train.starts()) == 2 * train.epoch
    assert store.repairs() == [("Restart", store.starts(member)[-1].uid) for member in (0, 1)]
    hows = [each.get("how") for each in job.incidents()]
    assert (hows[:2], hows[-1]) == (["Frozen", "Frozen"], "Crashed")
