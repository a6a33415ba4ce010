"""Agents die or stall, and the operator is away, beside the same workloads without Fusebox."""

import signal
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import python_image
from driver.host import processes_in, send
from sample_job import FAIL
from samples import PODS
from serving import Serving
from stepless_job import C10D, SteplessJob
from workloads import Workload

OUTAGE_SECONDS, STALL_SECONDS, MOST_DELAY_SECONDS = 900, 15, 300
# By then, every agent has noticed the outage, but no wait for the operator has ended.
SETTLE_SECONDS = 10
AGENT_IS_BACK = "fusebox-run: the agent is back"
# This command needs nothing from Fusebox.
OWN_RANKS = C10D.replace("torchrun", "torchrun --nnodes=2 --nproc-per-node=1") + " --no-spin"


def agents_of(job):
    return {pid for pod in job.pods() for pid in processes_in(pod["metadata"]["uid"], "java")}


def restarts_of(job):
    lists = "initContainerStatuses", "containerStatuses"
    return {
        pod["metadata"]["uid"]: sum(each["restartCount"] for key in lists for each in pod["status"][key])
        for pod in job.pods()
    }


def is_called_unprotected(job):
    return any("runs unprotected" in problem["message"] for problem in job.status().get("problems", []))


@pytest.mark.long
def test_job_runs_on_while_all_its_agents_are_killed_three_times_and_stopped(bench):
    bench.cluster.add_controllers("jobset")
    job = bench.job("jobset", unattended=True)
    bench.start([job])
    before, since = restarts_of(job), time.time()

    for _ in range(3):
        old, killed_at = agents_of(job), time.time()
        send(signal.SIGKILL, old)
        job.until("new agents", lambda old=old: len(agents_of(job) - old) == len(old))
        bench.report(job, "all agents are killed: new ones run", time.time() - killed_at)
        # On a busy machine, an agent's start and the next stall could add up to the time after which a pod is lost.
        job.until("their return", lambda at=killed_at: len(job.logs.lines(AGENT_IS_BACK, after=at)) >= len(before))
        assert not job.wait(job.incidents, STALL_SECONDS)
    stopped = agents_of(job)
    send(signal.SIGSTOP, stopped)
    try:
        assert not job.wait(job.incidents, STALL_SECONDS)
    finally:
        send(signal.SIGCONT, stopped)
    assert not job.wait(job.incidents, STALL_SECONDS)

    job.until("a Ready group", lambda: job.group_is("Ready", healthy=len(before)))
    assert (restarts_of(job), job.logs.lines(f" of {PODS} runs", after=since)) == (before, [])
    assert job.running_after(0)
    bench.report(job, "after that, a crash: all run again", job.until_running(job.send(FAIL, 1)))


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.rotating("waits of ten minutes")
def test_workloads_get_through_an_outage_of_the_operator_nearly_as_without_fusebox(bench, torch_environment):
    bench.cluster.add_controllers("jobset", "lws")
    sides = True, False
    crashing = [bench.job("jobset", fusebox, unattended=fusebox) for fusebox in sides]
    starting = [bench.job("jobset", fusebox) for fusebox in sides]
    servers = [Serving(bench.job("lws", fusebox)) for fusebox in sides]
    pausing = []
    for fusebox in sides:
        job = bench.job("jobset", fusebox, unattended=fusebox)
        job.folder /= job.namespace
        job.folder.mkdir()
        pausing.append(SteplessJob(job, Workload("JobSet", ["node2", "node3"], torch=torch_environment)))
        pausing[-1].start(command=OWN_RANKS)
    for server in servers:
        server.submit()
        server.until_ready(1)
    bench.start(crashing)
    for server in servers:
        server.start_requests()

    def pause(job):
        began = job.order("long-pause", rank=1)
        job.driver.until("a step", lambda: job.times("step", began + SETTLE_SECONDS), OUTAGE_SECONDS)
        return job.times("step", began + SETTLE_SECONDS)[0] - began

    def crash(job):
        since = job.send(FAIL, 1)
        return job.until("all ranks to run again", lambda: job.running_after(since), OUTAGE_SECONDS, poll_seconds=2)

    def start(job):
        since = time.time()
        job.apply(job.sample.objects(python_image.WORKING, job.fusebox))
        return job.until("all ranks to run", lambda: job.running_after(since), OUTAGE_SECONDS, poll_seconds=2)

    with bench.cluster.operator_stopped(), ThreadPoolExecutor(6) as pool:
        began = time.time()
        assert not crashing[0].wait(lambda: crashing[0].charged_restarts(), SETTLE_SECONDS)
        cases = {pause: pausing, crash: crashing, start: starting}
        running = {case.__name__: [pool.submit(case, job) for job in jobs] for case, jobs in cases.items()}
        seconds = {name: [each.result() for each in both] for name, both in running.items()}
        for name, both in seconds.items():
            for job, taken in zip(starting, both):
                bench.report(job, f"without the operator, a {name}: works after", taken)
        assert not pausing[0].driver.wait(
            lambda: pausing[0].times("start", began), began + OUTAGE_SECONDS - time.time()
        )

    for job in crashing[0], starting[0]:
        job.until("the status to say so", lambda job=job: is_called_unprotected(job))
    job = crashing[0]
    bench.report(job, "the operator is back, a crash: protected again after", job.until_running(job.send(FAIL, 1)))
    job.until("the status to say so", lambda: not is_called_unprotected(job))

    failed = [server.failed_requests(began, time.time()) for server in servers]
    for server, (lost, sent) in zip(servers, failed):
        bench.report(server.job, "without the operator", f"{lost} of {sent} requests failed")
    assert failed[0][0] <= failed[1][0]
    assert not pausing[0].times("start", began)
    assert all(ours <= twin + MOST_DELAY_SECONDS for ours, twin in seconds.values()), seconds
