"""The kubelet's probes and an operator that gets almost no processor time."""

import pytest
from driver import until, wait
from driver.cluster import ONE_OPERATOR, SYSTEM

# On two cores with a load of 100, each thread gets this share. The limit gives it to all threads together.
STARVED = "--set=resources.requests.cpu=20m,resources.limits.cpu=20m"


@pytest.mark.measurement
def test_operator_with_a_fiftieth_of_a_core_starts_and_leads_without_a_restart(cluster, empty_cluster):
    cluster.output("helm", "install", "fusebox", "helm/fusebox", SYSTEM, "--create-namespace", ONE_OPERATOR, STARVED)

    def containers():
        pods = cluster.get(SYSTEM, "pods")["items"]
        return [each for pod in pods for each in pod["status"].get("containerStatuses", [])]

    def restarted():
        return any(each["restartCount"] for each in containers())

    def leads():
        holder = cluster.kubectl("get", SYSTEM, "leases", "-o=jsonpath={..holderIdentity}")
        return any(pod in holder for pod in cluster.operators()) and all(each["ready"] for each in containers())

    until("the operator to lead", lambda: restarted() or leads(), seconds=900, poll_seconds=2)
    # The liveness probe needs this long to give up on a new leader.
    assert not wait(restarted, 120, poll_seconds=2), cluster.kubectl("events", SYSTEM)
