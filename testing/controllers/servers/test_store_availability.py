"""A namespace's label does not change the availability of a real etcd."""

import pytest
from driver.cluster import OPERATOR_NODE, TIMEOUT
from driver.manifests import GROUP, true_condition
from etcd_store import MEMBERS, store


@pytest.mark.long
@pytest.mark.parametrize(
    "profile",
    [
        pytest.param(
            "",
            id="without",
            marks=pytest.mark.when_changed("testing/controllers/etcd_store.py", "testing/cluster/build/go.mod"),
        ),
        *(pytest.param(name, marks=pytest.mark.rotating("servers")) for name in ("training", "serving")),
    ],
)
def test_etcd_keeps_two_endpoints_through_a_rolling_restart_a_drain_and_a_kill(job, injection, profile, report):
    slices = job.watch("discovery.k8s.io/v1", "endpointslices", "kubernetes.io/service-name=clients")

    def endpoints(since):
        return [sum(one["conditions"]["ready"] for one in each.object["endpoints"] or []) for each in slices[since:]]

    def until_whole():
        job.kubectl("rollout", "status", "statefulset/etcd", TIMEOUT)
        job.until(
            "ready pods", lambda: endpoints(-1) == [MEMBERS] and all(true_condition(pod, "Ready") for pod in job.pods())
        )
        job.until("an intact group", lambda: not profile or job.group_is("Ready", MEMBERS))

    def drain():
        node = next(node for node in job.nodes().values() if node != OPERATOR_NODE)
        job.kubectl("drain", node, "--pod-selector=app=etcd", "--delete-emptydir-data", TIMEOUT)

    job.apply(store(job.folder / "data"), {GROUP: profile} if profile else {})
    until_whole()
    changes = {
        "rolling restart": lambda: job.kubectl("rollout", "restart", "statefulset/etcd"),
        "drain": drain,
        "kill": lambda: job.fault("kill", "etcd-1"),
    }
    for name, change in changes.items():
        assert not (profile and job.incidents())
        since = len(slices)
        change()
        job.until("a member to leave", lambda since=since: min(endpoints(since), default=MEMBERS) < MEMBERS)
        until_whole()
        report(f"| {name} | {profile or 'no label'} | at least {min(endpoints(since))} endpoints |")
        assert min(endpoints(since)) == MEMBERS - 1
    if profile:
        assert "etcd-1" in job.until("an incident", job.incidents)[0]["cause"]
