"""A PyTorch job without steps gets through hangs by itself, and Fusebox counts the time that its own log shows."""

import time
import traceback
from concurrent.futures import ThreadPoolExecutor

import pytest
from driver import wait
from stepless_job import C10D, GRACE_SECONDS, SteplessJob
from testbed import nodes
from unattended_job import jobset_restarts
from workloads import Workload

# If all four jobs spin on two cores, a step can take seconds, and no log shows when the work began.
WITHOUT_SPIN = f"{C10D} --no-spin"


def as_logged(seconds):
    """Within 10 % or 3 s."""
    return pytest.approx(seconds, rel=0.1, abs=3)


def assert_one_interruption(job, report, logged):
    cost = job.plugin("cost")
    timeline = job.driver.incidents()[0]["timeline"]
    spanned = timeline[-1]["milliseconds"] / 1000
    report(f"log {logged:.1f} s, cost {cost['seconds']} s, timeline {spanned:.1f} s")
    assert (cost["interruptions"], cost["seconds"], cost.get("lowerLimit")) == (1, as_logged(logged), None), cost
    assert spanned == as_logged(logged), timeline
    assert_cost_page_and_metrics_agree(job)


def assert_cost_page_and_metrics_agree(job):
    """The namespace's sum follows after 15 s. On a busy machine, a short hang may also fall between two readings."""
    readings = []

    def agree():
        cost, page = job.plugin("cost"), job.page()
        names = "namespace_lost_seconds", "failuregroup_lost_member_seconds", "failuregroup_hung_seconds"
        metrics = [job.metric(f"{name}_total") for name in names]
        readings.append({"cost": cost, "page": page, "metrics": metrics})
        lost, hung = cost["seconds"], cost.get("hungSeconds", 0)
        goodput = pytest.approx(cost["goodput"], abs=0.02)
        return page == [lost + hung, goodput] and metrics == [lost, cost["memberSeconds"], hung]

    assert wait(agree, seconds=60, poll_seconds=5), readings[-1]


def blocked_rank(job, report, polling_ranks=0):
    """The JobSet has only the two labels. Returns the seconds until its restart."""
    job.start()
    pods = job.pod_uids()
    if polling_ranks:
        job.add_polls(polling_ranks)
    began = job.order("block", rank=1)
    logged = job.standstill(began)
    restarted = job.times("start", began)[0]
    trains = job.times("step", restarted)[0]
    report(f"trains again after {trains - began:.1f} s, of which {trains - restarted:.1f} s are its start")
    assert restarted - began >= 120
    assert ([incident["how"] for incident in job.driver.incidents()], job.pod_uids()) == (["Hung"], pods)
    assert_one_interruption(job, report, logged)
    return restarted - began


def own_lock_file(job, report):
    job.start(lifeless_seconds=20)
    pods = job.pod_uids()
    job.order("compile", rank=0)
    logged = job.standstill(job.order("crash", rank=1))
    report(f"trains again after {logged:.1f} s and {len(job.times('locked out'))} starts beside the lock")
    assert job.times("locked out"), "the job was not restarted in place first"
    assert job.pod_uids().isdisjoint(pods)
    assert jobset_restarts(job.driver) == 0
    assert_one_interruption(job, report, logged)


def recreated_jobset(job, report):
    job.start(command=WITHOUT_SPIN)
    job.slow_down_starts()
    kill = job.driver.fault("kill", max(job.driver.nodes()), "--container=train")
    job.driver.until("the JobSet to restart", lambda: jobset_restarts(job.driver), poll_seconds=1)
    assert_one_interruption(job, report, job.standstill(kill.at))


def crash_and_pause(job, report):
    """A crash with a slow start, and then a hang that ends before the limit."""
    job.start(command=WITHOUT_SPIN)
    job.slow_down_starts()
    assert_one_interruption(job, report, job.standstill(job.order("crash", rank=1)))

    began = job.order("pause", rank=1)
    job.driver.until("the hang's report", lambda: job.driver.status().get("hang", {}).get("seconds", 0) >= 8, 40)
    earlier = job.plugin("cost")["goodput"]
    assert "ApplicationProgressing" in [problem["type"] for problem in job.plugin("status")["problems"]]
    assert job.metric("group_hang_seconds") > 0
    assert job.plugin("cost")["goodput"] < earlier

    logged, lost = job.standstill(began), job.driver.status()["timeLost"]
    counted = max(hang["seconds"] for hang in lost["hangs"]["recent"])
    report(f"a hang without a burn: log {logged:.1f} s, status {counted} s")
    assert (lost["interruptions"], counted) == (1, as_logged(logged)), lost
    assert_cost_page_and_metrics_agree(job)


CASES = {case.__name__: case for case in (blocked_rank, crash_and_pause, own_lock_file, recreated_jobset)}


@pytest.mark.timeout(0)  # The fixtures may build the controllers, and each wait has its own deadline.
class TestHangs:
    @pytest.mark.measurement
    def test_hung_job_restarts_within_ten_seconds_of_its_limit_and_grace(self, bed, torch_environment):
        with bed.job("timed") as driver:
            job = SteplessJob(driver, Workload("JobSet", nodes(2, 3), torch=torch_environment))
            assert blocked_rank(job, bed.report, polling_ranks=4000) <= 130 + GRACE_SECONDS

    @pytest.mark.long
    @pytest.mark.rotating("unattended jobs")
    def test_jobs_train_again_and_their_lost_time_matches_their_logs(self, bed, torch_environment, pytestconfig):
        def run(number, name):
            time.sleep(20 * number)  # The jobs do not import PyTorch at once.
            workload = Workload("JobSet", nodes(2 + 2 * number, 3 + 2 * number), nodes(10, 11), torch_environment)
            try:
                with bed.job(name) as driver:
                    CASES[name](SteplessJob(driver, workload), lambda result: bed.report(name, result))
            except Exception as error:
                bed.report(name, "FAILED", repr(error)[:300])
                failures.append(traceback.format_exc())

        chosen, failures = list(filter(None, pytestconfig.getoption("cases").split(","))) or list(CASES), []
        assert set(chosen) <= set(CASES), f"--cases takes some of {','.join(CASES)}"
        with ThreadPoolExecutor(len(chosen)) as pool:
            list(pool.map(run, range(len(chosen)), chosen))
        assert not failures, "\n".join(failures)
