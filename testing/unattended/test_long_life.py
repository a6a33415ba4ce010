"""The sample JobSet lasts through many faults, and Fusebox remembers the nodes on which it has failed."""

import signal
import time

import lasting_faults as faults
import pytest
from driver import node_marks, until
from driver.host import send
from driver.node_marks import AVOIDED, MARK, RECORD, TAINT
from mixed_faults import EACH_KIND, TWENTY, MixedFaults
from testbed import nodes
from unattended_job import jobset_restarts
from workloads import Workload

FIRST = nodes(2, 3, 4)
# These take 12 s, and an agent reports its pod's step every 10 s.
STEPS = 24


@pytest.fixture(scope="module")
def node_count(cluster):
    return max(8, cluster.node_count())


def leave(bed, job, node):
    """Breaks the node until the job runs without it. Returns the number of crashes that this has taken."""
    job.until_steps(STEPS)
    before = job.crashes()[node]
    with faults.defect(bed, job, node) as began:
        bed.report(f"{node} is bad", job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
    assert bed.closed(job) == {node}
    return job.crashes()[node] - before


def until_avoided(bed, node, hours):
    bed.let_hours_pass(node, hours)
    until(f"{node} to be avoided", lambda: bed.effects(node) == [AVOIDED])


@pytest.mark.long
@pytest.mark.timeout(0)  # The first case builds the controller, and each wait has its own deadline.
class TestLongLife:
    @pytest.mark.parametrize(
        "plan",
        [pytest.param(EACH_KIND, id="each-kind"), pytest.param(TWENTY, id="twenty", marks=pytest.mark.only_in_full)],
    )
    def test_job_gets_through_mixed_faults_in_a_row(self, bed, plan):
        spares = nodes(5, 6, 7)
        with bed.running("mixed", Workload("JobSet", FIRST, spares, reports_steps=True)) as (job,):
            run = MixedFaults(bed, job, FIRST + spares, STEPS)
            for fault, rank in plan:
                run.survive(fault, rank)
            run.assert_nothing_wore_out()

    @pytest.mark.rotating("unattended jobs")
    def test_second_bad_node_is_left_for_a_sound_one_and_not_for_the_released_first(self, bed):
        """The job prefers the first bad node, which is still broken, to both spares."""
        spares = nodes(5, 6)
        with bed.running("second", Workload("JobSet", FIRST, spares, reports_steps=True)) as (job,):
            assert leave(bed, job, "node4") == 2
            with faults.defect(bed, job, "node4"):
                until_avoided(bed, "node4", hours=1)
                (second,) = set(spares) & set(job.driver.nodes().values())
                assert leave(bed, job, second) == 2
            assert set(job.driver.nodes().values()) == {*FIRST, *spares} - {"node4", second}
            assert (job.crashes()["node4"], job.evictions(), jobset_restarts(job.driver)) == (2, 2, 0)

    def test_node_that_starts_no_container_is_closed_at_its_first_pod(self, bed):
        """That pod fails its Job, which costs a restart. The next pod may be placed before the node is closed."""
        workload = Workload("JobSet", FIRST, nodes(5, 6), reports_steps=True, needs_driver=True)
        with bed.running("no-container", workload) as (job,):
            job.until_steps(STEPS)
            with faults.lost_driver(bed, job, "node4") as began:
                job.driver.evict(job.pod_on("node4"))
                bed.report("no container starts", job.kind, f"trains again after {job.recovery_seconds(began):.1f} s")
            assert (bed.closed(job), bed.ever_tainted(job)) == ({"node4"}, {"node4"})
            assert "RefusedPod" in bed.record("node4")
            assert jobset_restarts(job.driver) <= 2

    @pytest.mark.rotating("unattended jobs")
    def test_crash_is_recorded_without_a_taint_and_counts_no_more_when_a_person_has_removed_the_record(self, bed):
        with bed.running("record", Workload("JobSet", FIRST, nodes(5), reports_steps=True)) as (job,):
            for _ in range(2):
                job.until_steps(STEPS)
                assert bed.record("node4") == []
                send(signal.SIGUSR1, [job.pid(job.pod_on("node4"), job.epoch)])
                job.until_next_epoch()
                job.until("the record", lambda: bed.record("node4"))
                node = node_marks.read("node4")
                (entry,) = node_marks.record(node)
                assert entry == {
                    "at": entry["at"],
                    "what": "Crash",
                    "group": f"{job.driver.namespace}/{job.driver.group()['metadata']['name']}",
                    "boot": node["status"]["nodeInfo"]["bootID"][:8],
                }
                bed.cluster.kubectl("annotate", "node", "node4", f"{RECORD}-")
            assert (job.removed_pods(), bed.ever_tainted(job)) == ([], set())
            assert (bed.record("node2"), bed.record("node3")) == ([], [])

    @pytest.mark.rotating("unattended jobs")
    def test_avoided_node_is_the_last_choice_and_is_left_at_its_first_failure_until_a_person_clears_it(self, bed):
        def node_after_eviction_from(node):
            job.until_steps(STEPS)
            job.driver.evict(job.pod_on(node))
            job.until_next_epoch()
            (found,) = set(job.driver.nodes().values()) - {"node2", "node3"}
            return found

        with bed.running("avoided", Workload("JobSet", FIRST, nodes(5), reports_steps=True)) as (job,):
            assert leave(bed, job, "node4") == 2
            until_avoided(bed, "node4", hours=1)
            group = f"{job.driver.namespace}/{job.driver.group()['metadata']['name']}"
            assert node_marks.annotations(node_marks.read("node4"))[MARK] == f"{group}/avoid.taint"
            assert node_after_eviction_from("node5") == "node5"
            with faults.cordoned_node(bed, "node5"):
                assert node_after_eviction_from("node5") == "node4"

            assert leave(bed, job, "node4") == 1
            until_avoided(bed, "node4", hours=2)
            assert sorted(bed.record("node4")) == ["Crash"] * 3 + ["Left"] * 2

            bed.cluster.kubectl("taint", "node", "node4", f"{TAINT}-")
            job.until(
                "the operator to remove the mark and the record",
                lambda: node_marks.annotations(node_marks.read("node4")).keys().isdisjoint({MARK, RECORD}),
            )
            assert node_after_eviction_from("node5") == "node4"
            assert (bed.effects("node4"), jobset_restarts(job.driver)) == ([], 0)

    @pytest.mark.parametrize("place", ["rank-1", "everywhere"])
    @pytest.mark.rotating
    def test_bug_ends_the_job_long_before_its_restarts_are_spent_and_leaves_no_node_closed(self, bed, place):
        workload = Workload("JobSet", FIRST, nodes(5, 6, 7), max_seconds_without_progress=60)
        with bed.running("bug", workload) as (job,), faults.defect(bed, job, place) as began:
            job.driver.until("the job to fail", lambda: job.owner_is("Failed"), seconds=900, poll_seconds=1)
            restarts, evictions = jobset_restarts(job.driver), job.evictions()
            seconds = time.monotonic() - began
            result = f"ends after {seconds:.0f} s, {evictions} evictions and {restarts} restarts"
            bed.report(f"a bug: {place}", job.kind, result)
            # This job has never worked, so each failure within its minute can spend one of its 100 restarts.
            assert seconds >= 60 and evictions <= 3 and restarts <= 15, result
            job.driver.until("all nodes to be open", lambda: not bed.closed(job), seconds=60)
            if place == "rank-1":
                # This rank has had the error on three nodes, so the program counts as the cause.
                job.driver.until(
                    "the records to be withdrawn",
                    lambda: not any(bed.record(node) or bed.effects(node) for node in (*FIRST, *workload.spares)),
                    seconds=60,
                )
