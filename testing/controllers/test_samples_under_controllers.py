"""Each sample runs again, fails or completes as its owner would expect. Jobs without Fusebox are only measured."""

import time

import hung_rank
import mixed_namespace
import pytest
import python_image
from sample_job import FAIL, FAIL_AT_THE_END, HURRY, programs_of
from samples import PODS
from serving import Serving

# How long a job without Fusebox is given to recover.
COMPARISON_SECONDS = 60


def recovery(job, since):
    """The seconds until all ranks run again. Without Fusebox, it may be a text that says why they do not."""
    if job.fusebox:
        return job.until_running(since)
    outcome = job.wait(lambda: job.running_after(since) or (job.owner_is("Failed") and "job fails"), COMPARISON_SECONDS)
    return outcome or f"not within {COMPARISON_SECONDS} s"


def fail_program(bench, job):
    before = job.ranks
    bench.report(job, "a program fails: all run again", recovery(job, job.send(FAIL, 1)))
    if job.fusebox:
        assert {line.uid for line in job.ranks.values()} == {line.uid for line in before.values()}
        assert job.charged_restarts() == 0
        blamed = before[1].pod
        job.until("the first error", lambda: any(i.get("firstError", {}).get("pod") == blamed for i in job.incidents()))


def causes_since(job, epoch):
    return [incident["cause"] for incident in job.incidents() if incident["epoch"] >= epoch]


def complete(bench, job):
    epoch = job.fusebox and job.status()["epoch"]
    since = job.send(HURRY, *range(PODS))
    job.until("the job to complete", lambda: job.owner_is(job.sample.completed))
    bench.report(job, "the programs end: the job is complete", time.time() - since)
    job.until("all pods to end", lambda: all(pod["status"]["phase"] != "Running" for pod in job.pods()))
    if job.fusebox:
        assert not job.group_is("Stalled")
        assert causes_since(job, epoch) == []


def failure(bench, jobs):
    bench.each(jobs, lambda job: fail_program(bench, job))


def kill(bench, jobs):
    def scenario(job):
        bench.report(job, "a pod is killed: all run again", recovery(job, job.fault("kill", job.ranks[1].pod).at))

    bench.each(jobs, scenario)


def freeze(bench, jobs):
    def scenario(job):
        epoch = job.fusebox and job.status()["epoch"]
        since = job.fault("freeze", job.ranks[1].pod).at
        if job.fusebox:
            job.until("the pod to be named", lambda: job.ranks[1].pod in " ".join(causes_since(job, epoch)))
            bench.report(job, "a pod freezes: it is named", time.time() - since)
            job.until("the others to end", lambda: not programs_of(job.ranks[0]) + programs_of(job.ranks[2]))
        else:
            bench.report(job, "a pod freezes: all run again", recovery(job, since))

    bench.each(jobs, scenario)
    woken = time.time()
    bench.cluster.heal()
    watched = [job for job in jobs if job.fusebox]
    bench.each(watched, lambda job: bench.report(job, "the pod wakes: all run again", job.until_running(woken)))


def drain(bench, jobs):
    def scenario(job):
        bench.report(job, "a drain: all run again", recovery(job, since))
        bench.report(job, "a drain: restarts charged", str(job.charged_restarts()))
        assert not job.fusebox or job.charged_restarts() == 0

    since = time.time()
    bench.cluster.kubectl("drain", "node3", "--delete-emptydir-data")
    bench.each(jobs, scenario)
    bench.cluster.kubectl("uncordon", "node3")


def late_failure(bench, jobs):
    def scenario(job):
        job.send(FAIL_AT_THE_END, 0)
        job.send(HURRY, *range(PODS))
        errors = job.until("rank 0 to fail", lambda: [i for i in job.logs.lines() if "cannot be saved" in i.text])
        bench.report(job, "rank 0 fails last: all run again", recovery(job, errors[0].at))

    ending = [job for job in jobs if job.sample.completed]
    bench.each(ending, scenario)


def completion(bench, jobs):
    ending = [job for job in jobs if job.sample.completed]
    bench.each(ending, lambda job: complete(bench, job))


# The kill comes after the faults that must cost no restart. The freeze stands between the two errors, because
# another error early in the first restart looks like a leftover, for which a JobSet gets new pods.
SCENARIOS = {each.__name__: each for each in (failure, freeze, late_failure, drain, kill, completion)}


class TestShortForm:
    def test_jobset_and_leader_worker_set_survive_faults_and_leave_only_their_history(self, bench):
        bench.cluster.add_controllers("jobset", "lws")
        jobs = [bench.job("jobset"), bench.job("lws")]
        bench.start(jobs)

        def scenario(job):
            group, failed_node = job.group(), job.ranks[1].node
            assert group["spec"]["minMembers"] == PODS
            fail_program(bench, job)
            since = time.time()
            job.evict(job.ranks[2].pod)
            bench.report(job, "a pod is evicted: all run again", job.until_running(since))
            assert job.group()["metadata"]["uid"] == group["metadata"]["uid"]
            if job.sample.completed:
                assert job.charged_restarts() == 0
                complete(bench, job)
            else:
                serving = Serving(job)
                serving.until_ready(1)
                serving.break_replica(0, "freeze")
                bench.cluster.heal()
                serving.until_ready(1)
            job.delete_workloads()
            job.until("the sums", lambda: job.total("incidents") and job.total("lost_member_seconds"))
            assert job.cluster.operator_metrics()[f'fusebox_node_incidents_total{{node="{failed_node}"}}']

        bench.each(jobs, scenario)

    @pytest.mark.long
    @pytest.mark.rotating("under controllers")
    def test_hung_rank_of_a_jobset_is_named_in_kubectl_describe_and_in_every_log(self, bench, torch_environment):
        bench.cluster.add_controllers("jobset")
        hung_rank.check_report_under_jobset(bench, torch_environment)

    @pytest.mark.long
    @pytest.mark.rotating("under controllers")
    def test_labelled_namespace_groups_only_the_job_whose_pods_run_together(self, bench):
        job = bench.job("jobset")
        mixed_namespace.run(bench, job, "training", ["web", "single", "pair"])


@pytest.mark.long
class TestEachController:
    def test_job_runs_again_after_each_fault_and_then_completes(self, bench, jobs, pytestconfig):
        chosen = pytestconfig.getoption("scenario") or SCENARIOS
        assert set(chosen) <= SCENARIOS.keys(), f"--scenario: give one of {', '.join(SCENARIOS)}"
        watched = [job for job in jobs if job.fusebox]
        bench.start(watched)
        for name in (name for name in SCENARIOS if name in chosen):
            # Without Fusebox, each fault uses up restarts and lengthens back-offs, so it gets new jobs.
            compared = [bench.job(job.sample.controller, fusebox=False) for job in jobs if not job.fusebox]
            bench.start(compared)
            SCENARIOS[name](bench, watched + compared)
            bench.remove(compared)

    @pytest.mark.rotating("under controllers")
    def test_program_that_always_fails_ends_the_job_or_has_its_replica_recreated(self, bench, jobs):
        def scenario(job):
            since = time.time()
            job.apply(job.sample.objects(python_image.BROKEN, job.fusebox))
            if job.sample.completed:
                # By default, a job with restarts left is given up only after 55 minutes.
                if job.fusebox:
                    job.patch_group(remediation={"maxSecondsWithoutProgress": 60})
                job.until("the job to fail", lambda: job.owner_is("Failed"), 600)
                bench.report(job, "a program always fails: the job has failed", time.time() - since)
                job.until("all pods to end", lambda: all(pod["status"]["phase"] != "Running" for pod in job.pods()))
            else:
                # A LeaderWorkerSet has no limit, and never fails.
                job.until("a new replica", lambda: "RecreateGroup" in [i["reason"] for i in job.items("v1", "events")])
                bench.report(job, "a program always fails: the replica is recreated", time.time() - since)
                job.until("the replica to be unavailable", lambda: not job.owner_is("Available"))
                job.kubectl("delete", "leaderworkersets", "--all")

        bench.each(jobs, scenario)
