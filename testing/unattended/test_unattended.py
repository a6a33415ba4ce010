"""Jobs with the word `unattended` get through faults by themselves. All cases share one installation."""

import statistics
import time
import traceback
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import bad_night
import lasting_faults as faults
import pytest
import silent_ranks
import slow_cases as slow
from testbed import nodes
from workloads import Workload

FIRST, SPARES = nodes(2, 3, 4), nodes(8, 9, 10, 11)
JOB_AND_JOBSET = Workload("Job", FIRST, SPARES), Workload("JobSet", FIRST, SPARES)


class Times:
    """The seconds from a fault until all ranks run again."""

    def __init__(self, bed):
        self._bed, self._rows = bed, defaultdict(list)

    def take(self, what, job, began, bound):
        seconds = job.recovery_seconds(began)
        self._rows[what, job.kind, bound].append(seconds)
        self._bed.report(what, job.kind, f"{seconds:.1f} s")

    def assert_medians_within_bounds(self):
        medians = {row: statistics.median(times) for row, times in self._rows.items()}
        for (what, kind, bound), median in medians.items():
            self._bed.report(what, kind, f"median {median:.1f} s, bound {bound} s")
        assert all(median <= bound for (_, _, bound), median in medians.items()), medians


@pytest.mark.long
@pytest.mark.timeout(0)  # The first case builds the controllers, and each wait has its own deadline.
class TestUnattended:
    @pytest.mark.measurement
    @pytest.mark.parametrize("fault", [faults.lost_node, faults.stopped_machine, faults.deleted_node])
    def test_jobs_run_again_in_time_without_one_of_their_nodes(self, bed, fault):
        times = Times(bed)
        with bed.running("three", *JOB_AND_JOBSET) as jobs:
            for node in FIRST:
                with fault(bed, node) as began:
                    for job in jobs:
                        times.take(fault.__name__.replace("_", " "), job, began, bound=50)
                bed.release(node)
        times.assert_medians_within_bounds()

    @pytest.mark.measurement
    @pytest.mark.parametrize("fault", [faults.cut_pod, faults.frozen_pod])
    def test_jobs_run_again_in_time_after_a_pod_is_cut_off_or_frozen(self, bed, fault):
        times = Times(bed)
        with bed.running("three", *JOB_AND_JOBSET) as jobs:
            for index in range(3):
                with ExitStack() as stack:
                    for job, began in [(job, stack.enter_context(fault(bed, job, index))) for job in jobs]:
                        times.take(fault.__name__.replace("_", " "), job, began, bound=60)
                bed.release(*FIRST, *SPARES)
            assert [len(job.removed_pods()) for job in jobs] == [3, 3]
        times.assert_medians_within_bounds()

    @pytest.mark.measurement
    def test_job_runs_again_in_time_without_two_of_six_nodes(self, bed):
        times = Times(bed)
        with bed.running("six", Workload("JobSet", nodes(2, 3, 4, 5, 6, 7), SPARES)) as (job,):
            for lost in nodes(2, 3), nodes(4, 5), nodes(6, 7):
                with faults.lost_node(bed, *lost) as began:
                    times.take("two of six nodes", job, began, bound=80)
                bed.release(*lost)
        times.assert_medians_within_bounds()

    @pytest.mark.measurement
    def test_job_runs_again_in_time_without_one_of_two_nodes(self, bed):
        times = Times(bed)
        for node in FIRST:
            with bed.running(f"two-{node}", Workload("Job", [node, "node5"], SPARES)) as (job,):
                time.sleep(3)  # A pod that is lost in its first second has no hard lease yet, and gets the long fence.
                with faults.lost_node(bed, node) as began:
                    times.take("one of two nodes", job, began, bound=80)
        times.assert_medians_within_bounds()

    def test_bad_night_and_the_slow_cases_pass_side_by_side(self, bed, torch_environment, pytestconfig):
        def night(bed):
            bad_night.run(
                bed, torch_environment, pytestconfig.getoption("seed"), pytestconfig.getoption("night_faults")
            )

        def run_lane(number, lane):
            time.sleep(10 * number)  # The first jobs of the lanes do not start at once.
            own_nodes, cases = lane
            for case in (case for case in cases if case.__name__ in chosen):
                try:
                    case(bed)
                except Exception as error:
                    bed.report(case.__name__, "FAILED", repr(error)[:300])
                    failures.append(traceback.format_exc())
                bed.release(*own_nodes)

        lanes = [
            (slow.PAIR_NODES, [slow.no_spare_node, slow.one_agent_crashes, slow.all_agents_crash]),
            (slow.CUT_NODES, [slow.agents_cut_from_peers, slow.agents_cut_from_all]),
            (slow.NIGHT_NODES, [slow.long_save, slow.other_controllers, slow.hiccups, night]),
        ]
        names, failures = {case.__name__ for _, cases in lanes for case in cases}, []
        chosen = set(filter(None, pytestconfig.getoption("cases").split(","))) or names
        assert chosen <= names, f"--cases takes some of {','.join(sorted(names))}"
        bed.cluster.add_controllers("lws", "trainjob", "pytorchjob")
        with ThreadPoolExecutor(len(lanes)) as pool:
            list(pool.map(run_lane, range(len(lanes)), lanes))
        assert not failures, "\n".join(failures)

    @pytest.mark.parametrize("seconds", [90, pytest.param(300, marks=pytest.mark.measurement)])
    @pytest.mark.rotating("unattended jobs")
    def test_outage_of_api_server_or_operator_leaves_the_job_alone(self, bed, seconds):
        """After each outage, the job is watched beyond the minute in which the leader repairs nothing."""
        with bed.running("outage", Workload("JobSet", FIRST, SPARES)) as (job,):
            bed.note("the API server is stopped")
            bed.cluster.control("api", "stop")
            try:
                time.sleep(seconds)
            finally:
                bed.cluster.control("api", "start")
            slow.assert_undisturbed(bed, job, f"no API server for {seconds} s", seconds=80)
            with bed.cluster.operator_stopped():
                bed.note("the operator is stopped")
                time.sleep(seconds)
            slow.assert_undisturbed(bed, job, f"no operator for {seconds} s", seconds=80)

    @pytest.mark.measurement
    def test_five_minutes_without_operator_and_api_server_kill_no_rank(self, bed):
        places = Workload("Job", FIRST, SPARES)
        with bed.job("all-work") as whole, bed.job("one-done") as most, bed.job("two-done") as last:
            working = {}
            for finished, job in enumerate((whole, most, last)):
                pods = silent_ranks.start(job, places)
                for pod in pods[:finished]:
                    silent_ranks.finish(job, pod)
                working[job] = pods[finished:]
            with bed.cluster.operator_stopped():
                bed.cluster.control("api", "stop")
                try:
                    time.sleep(300)
                finally:
                    bed.cluster.control("api", "start")
            assert not whole.wait(whole.incidents, 80)
            for job, pods in working.items():
                silent_ranks.assert_still_in_first_epoch(job, pods)
                bed.report(f"no control plane for 300 s, {len(pods)} of 3 ranks work", "Job", "nothing is killed")
