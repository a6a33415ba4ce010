"""An upgrade or a rollback under a running job of two pods."""

from driver.cluster import SYSTEM, TIMEOUT


def roll_back(cluster):
    cluster.output("helm", "rollback", "fusebox", SYSTEM, "--wait", TIMEOUT)


def change_release(job, change):
    """The job's processes stay the same."""

    def processes():
        return {pod: job.pids(pod, "fusebox-run") for pod in job.nodes()}, len(job.logs.lines("starts in epoch"))

    cluster, before = job.cluster, processes()
    old = cluster.operators().keys()
    change()
    job.until("another release to lead", lambda: old.isdisjoint(cluster.operators()) and cluster.leader())
    # The status stays Ready through a change of leader, but a first error needs an attached agent.
    job.until("the agents to attach to it", lambda: cluster.operator_metrics().get("fusebox_agents_attached") == 2)
    assert processes() == before
