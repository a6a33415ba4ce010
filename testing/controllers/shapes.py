"""Shapes of workload, and what each must do with and without the labels. shape.py explains the programs' words."""

from driver import Job
from driver.host_pods import field_variable
from driver.manifests import CALL_AGENT, GROUP, IMAGE, RUN
from shape import Shape
from shape_manifests import (
    IGNORES_DISRUPTIONS,
    PLAIN,
    apps,
    container,
    job,
    on_exit,
    pod,
    pytorch_job,
    replica,
    roles,
    server,
    task,
    variables,
    volcano_job,
)

# Kubernetes turns two dollar signs into one.
ALONE = 'echo "process $$$$ has $(busybox env | busybox grep -c ^FUSEBOX) variables"'
UNTOUCHED = "process 1 has 0 variables"
ASIDE = "stepping aside: the command runs as without the labels"
RESTARTS = {"maxRestarts": 1}
OWN_LIMIT = "--restarts=3"
READY = {"exec": {"command": ["sh", "-c", "[ -e /ready ]"]}, "periodSeconds": 1, "timeoutSeconds": 10}
PROBED = container("serve", readinessProbe=READY)
ALWAYS_READY = container("serve", readinessProbe=READY | {"exec": {"command": ["sh", "-c", ":"]}})
WITHOUT_COMMAND = {"name": "worker", "image": IMAGE, "args": ["-c", "once worker; serve"]}
HOOKED = container(
    "[ $me = 0 ] && serve; once sick || { echo recovers; serve; }; : >/sick; after stop; echo stops",
    livenessProbe=READY | {"exec": {"command": ["sh", "-c", "[ ! -e /sick ]"]}},
    lifecycle={"preStop": {"exec": {"command": ["sh", "-c", ": >/shared/stop; sleep 4"]}}},
)
INDEX = "metadata.annotations['batch.kubernetes.io/job-completion-index']"
OWN_WORLD = [field_variable("RANK", INDEX), *variables(MASTER_ADDR="w-ranks-0-0.w", WORLD_SIZE="2")]


def rank_1(fails: str, then: str = "once end") -> str:
    """Rank 1 runs the first script a moment after both have started. Rank 0 works until rank 1 has got through."""
    return f"if [ $me = 0 ]; then once up; after end; else after up; echo tries; pause 3; {fails}; {then}; fi"


CRASHES_ONCE = rank_1("once crash && exit 1")
SIGNAL = CALL_AGENT + "/groups/${FUSEBOX_GROUP#*/}/signal --post-data="
REPORTS_STEP = f"""let 'step = 999 + FUSEBOX_EPOCH % 2'; {CALL_AGENT}/progress --post-data='{{"step":'$step'}}'"""
PINGS_RANK_0 = "busybox ping -qc1 -W2 w-w-0-0.w >/dev/null"


def scale_to_two(running: Job) -> None:
    running.until("the first server", lambda: running.logs.lines("serves"))
    running.kubectl("scale", "statefulset/w", "--replicas=2")


def cut_rank_1(running: Job) -> None:
    running.until("both ranks", lambda: len(running.logs.lines("trains")) == 2)
    running.fault("cut", max(running.nodes()))
    (running.folder / running.namespace / "cut").mkdir()


def evict_rank_1(running: Job) -> None:
    running.until("both ranks", lambda: len(running.logs.lines("trains")) == 2)
    running.evict(max(running.nodes()))


JOBS = {
    "evicted rank that saves and exits with 0": Shape(
        job(
            pod("trap 'once saved; exit 0' TERM; echo trains; [ -e /shared/saved ] || { after saved; pause 15; }"),
            backoffLimit=1,
            podFailurePolicy=IGNORES_DISRUPTIONS,
        ),
        "Completes",
        {"trains": 2},
        {"trains": 4},
        fault=evict_rank_1,
    ),
    "program that fails at two steps in turn": Shape(
        job(pod(rank_1(f"{REPORTS_STEP}; exit 1")), backoffLimit=1),
        "Fails",
        {"tries": 2},
        {"tries": 6},
        says=("failed 5 times",),
    ),
    "launcher that fails until its worker listens": Shape(
        job(
            pod(
                "if [ $me = 0 ]; then [ -e /shared/up ] && once end; else pause 8; once up; after end; fi",
                PLAIN,
                restartPolicy="OnFailure",
            ),
            backoffLimit=30,
        ),
        "Completes",
        says=("has never got going",),
    ),
    "job of one pod": Shape(job(pod(ALONE), 1), "Completes", {UNTOUCHED: 1}, says=(ASIDE, "GroupNotCreated")),
    "job of one pod that fails": Shape(job(pod("echo tries; exit 1"), 1, backoffLimit=1), "Fails", {"tries": 2}),
    "work queue": Shape(job(pod(ALONE), completions=3), "Completes", {UNTOUCHED: 3}),
    "job that crashes once": Shape(job(pod(CRASHES_ONCE), backoffLimit=1), "Completes", {"tries": 2}),
    "job without retries": Shape(job(pod(CRASHES_ONCE)), "Fails", {"tries": 1}, says=("allows no retry",)),
    "job without retries that asks for restarts": Shape(
        job(pod(CRASHES_ONCE, options=OWN_LIMIT)), "Fails", {"tries": 1}, {"tries": 2}, "Completes"
    ),
    "job with restarts switched off": Shape(
        job(pod(CRASHES_ONCE, options="--restarts=0 --typo")), "Fails", {"tries": 1}, says=('ignoring "--typo"',)
    ),
    "fatal exit code": Shape(
        job(pod(rank_1("exit 42")), backoffLimit=6, podFailurePolicy=on_exit(42)),
        "Fails",
        {"tries": 1},
        says=("SteppedAside: The workload allows no retry after exit code 42",),
    ),
    "fatal exit code after SIGTERM": Shape(
        job(pod(f"trap 'exit 42' TERM; {CRASHES_ONCE}"), backoffLimit=1, podFailurePolicy=on_exit(42)),
        "Completes",
        {"tries": 2},
    ),
    "program that signals and fails": Shape(
        job(pod(rank_1(f"{SIGNAL}; exit 1")), backoffLimit=1),
        "Fails",
        {"tries": 2},
        {"tries": 5},
        says=("failed 5 times in a row", "pausing before the next"),
    ),
    "job that succeeds with its leader": Shape(
        job(pod("[ $me = 0 ] || serve"), backoffLimit=1, successPolicy={"rules": [{"succeededIndexes": "0"}]}),
        "Completes",
    ),
    "shard that fails for good": Shape(
        job(
            pod("if [ $me = 1 ]; then pause 3; once failed; exit 42; fi; after failed; pause 5; echo done", PLAIN),
            backoffLimitPerIndex=1,
            podFailurePolicy=on_exit(42, "FailIndex"),
        ),
        "Fails",
        {"done": 1},
    ),
    "last shard that fails once": Shape(
        job(
            pod(
                "[ $me = 0 ] && after up && exit; pause 20; once up; pause 15; once crash && exit 1; serve",
                {GROUP: "training"},
            ),
            backoffLimitPerIndex=1,
        ),
        "Waits",
        {"serves": 1},
        says=("Ready: The only member is healthy",),
    ),
    "world size that counts devices": Shape(
        job(pod(container("echo size $WORLD_SIZE", env=variables(WORLD_SIZE="16")))), "Completes", {"size 16": 2}
    ),
    "host network without cluster DNS": Shape(
        job(pod(container(ALONE, env=variables(RANK="0")), hostNetwork=True), 1), "Completes", {UNTOUCHED: 1}
    ),
    "unknown profile": Shape(
        job(pod("echo runs", {GROUP: "typo", RUN: "plain"}), 1),
        "Completes",
        {"runs": 1},
        {"runs": 0},
        "Waits",
        ("in no group yet. No FailureGroup was created", '"typo" is unknown'),
    ),
}
JOB_SETS = {
    "worker that waits for rank 0 to go": Shape(
        roles(
            job(
                pod(
                    f"[ $me = 0 ] && after up && exit; until {PINGS_RANK_0}; do pause 1; done; once up; "
                    f"while {PINGS_RANK_0}; do pause 1; done",
                    PLAIN,
                )
            ),
            failurePolicy=RESTARTS,
        ),
        "Completes",
        says=("may wait for rank 0 to go",),
    ),
    "jobset of one node": Shape(roles(job(pod(ALONE), 1)), "Completes", {UNTOUCHED: 1}),
    "driver and servers": Shape(
        roles(
            job(pod("after up"), 1, "driver"), job(pod("once up; serve"), 1), ends_with="driver", failurePolicy=RESTARTS
        ),
        "Completes",
        {"serves": 1},
    ),
    "launcher after ready workers": Shape(
        roles(job(pod("serve")), job(pod(ALONE), 1, "launcher"), second_awaits="Ready", ends_with="launcher"),
        "Completes",
        {UNTOUCHED: 1},
    ),
    "initializer of any name": Shape(
        roles(job(pod(ALONE), 1, "fetch-data"), job(pod("echo trains")), second_awaits="Complete"),
        "Completes",
        {UNTOUCHED: 1, "trains": 2},
    ),
    "ranks beside a driver": Shape(
        roles(
            job(pod(":"), 1, "driver"),
            job(pod(container("echo $RANK of $WORLD_SIZE at $MASTER_ADDR", env=OWN_WORLD)), 2, "ranks"),
        ),
        "Completes",
        {"0 of 2 at w-ranks-0-0.w": 1, "1 of 2 at w-ranks-0-0.w": 1},
    ),
    "set-up that works once": Shape(
        roles(job(pod(f"busybox mkdir /checkout || exit 128; {CRASHES_ONCE}")), failurePolicy=RESTARTS),
        "Completes",
        {"tries": 2},
        says=("failed sooner and with another error",),
    ),
    "exit code that fails the jobset": Shape(
        roles(
            job(pod(rank_1("exit 42")), podFailurePolicy=on_exit(42)),
            failurePolicy=RESTARTS | {"rules": [{"action": "FailJobSet", "onJobFailureReasons": ["PodFailurePolicy"]}]},
        ),
        "Fails",
        {"tries": 1},
    ),
}
SERVERS = {
    "deployment": Shape(apps("Deployment", server("serve"), 1), "Serves", {"serves": 1}, says=(ASIDE,)),
    "statefulset in order with a probe": Shape(
        apps("StatefulSet", server(PROBED)),
        "Serves",
        {"serves": 2},
        says=("holds other pods back", "Ready: All 2 members"),
    ),
    "statefulset in order that forms": Shape(
        apps("StatefulSet", server(ALWAYS_READY)), "Serves", {"serves": 2}, says=("rank 1 of 2",)
    ),
    "statefulset that grows from one": Shape(
        apps("StatefulSet", server("serve"), 1, podManagementPolicy="Parallel"),
        "Serves",
        {"serves": 2},
        says=("runs without a group",),
        fault=scale_to_two,
    ),
    "server that its hook stops": Shape(
        apps("StatefulSet", server(HOOKED, PLAIN), podManagementPolicy="Parallel"),
        "Serves",
        {
            "stops": 1,
            "recovers": 1,
            "fusebox-run: the command ended with exit code 0: restart 1 of 3, with the group": 0,
            "fusebox-run: the command ended with exit code 0: the operator counts the failure": 0,
        },
    ),
    "replica of one pod": Shape(replica(server("serve"), server("serve"), 1), "Serves", {"serves": 1}),
    "workers after a ready leader": Shape(
        replica(server(PROBED), server("serve"), startupPolicy="LeaderReady"), "Serves", {"serves": 2}
    ),
    "workers without labels": Shape(
        replica(server("serve"), server("serve", {})),
        "Serves",
        {"serves": 2},
        says=("has no agent, so the group cannot form",),
    ),
    "worker without a command": Shape(
        replica(
            server("after worker; pause 3; once crash && exit 1; pause 3600", PLAIN), server(WITHOUT_COMMAND, PLAIN)
        ),
        "Serves",
        {"serves": 2},
        says=("is not wrapped, so",),
    ),
    "server that crashes with 0": Shape(
        replica(
            server("after worker; pause 3; once crash && exit 0; pause 3600", PLAIN),
            server("once worker; serve", PLAIN),
        ),
        "Serves",
        {"serves": 2},
        says=("the command ended with exit code 0: ",),
    ),
}
KUBEFLOW_AND_VOLCANO = {
    "pytorchjob of a master": Shape(pytorch_job("Never", Master=pod(ALONE)), "Completes", {UNTOUCHED: 1}),
    "pytorchjob whose master ends first": Shape(
        pytorch_job("OnFailure", Master=pod("after up"), Worker=pod("once up; serve")), "Completes", {"serves": 1}
    ),
    "pytorchjob with a permanent error": Shape(
        pytorch_job("ExitCode", Master=pod("serve"), Worker=pod("echo tries; pause 3; exit 1")), "Fails", {"tries": 1}
    ),
    "pytorchjob whose master has a probe": Shape(
        pytorch_job(
            "OnFailure",
            Master=pod(container(": >/ready; after up", readinessProbe=READY)),
            Worker=pod("once up; serve"),
        ),
        "Completes",
        {"serves": 1},
    ),
    "volcano job that crashes once": Shape(
        volcano_job(task("rank", pod(CRASHES_ONCE), 2), policies=[{"event": "PodFailed", "action": "RestartJob"}]),
        "Completes",
        {"tries": 2},
        says=("the command ended with exit code 1: ",),
    ),
    "volcano job that a task completes": Shape(
        volcano_job(
            task(
                "master",
                pod("after up; echo rank $RANK", options=OWN_LIMIT),
                policies=[{"event": "TaskCompleted", "action": "CompleteJob"}],
            ),
            task("worker", pod("echo rank $RANK; once up; serve")),
            plugins={"svc": [], "pytorch": []},
        ),
        "Completes",
        {"rank 0": 1, "rank 1": 1},
        says=("GroupCreated",),
    ),
    "volcano job with a fatal code": Shape(
        volcano_job(
            task("rank", pod(rank_1("exit 42"), options=OWN_LIMIT), 2),
            policies=[{"exitCode": 42, "action": "TerminateJob"}],
        ),
        "Fails",
        {"tries": 1},
    ),
    "volcano task that depends on another": Shape(
        volcano_job(
            task("worker", pod("after end"), 2),
            task("launcher", pod(f"{ALONE}; once end"), dependsOn={"name": ["worker"], "iteration": "any"}),
        ),
        "Completes",
        {UNTOUCHED: 1},
    ),
}
# These wait for the operator's ten minutes. The cut-off job's own timeout is NCCL's default.
SLOW = {
    "worker that downloads for eleven minutes": Shape(
        replica(
            server("serve", PLAIN),
            server("serve", PLAIN, initContainers=[container("echo downloads; pause 660", "download")]),
        ),
        "Serves",
        {"downloads": 1, "serves": 2},
        seconds=900,
    ),
    "init container that waits for a program": Shape(
        roles(
            job(pod("once up"), 1, "master"), job(pod("echo runs", initContainers=[container("after up", "wait")]), 1)
        ),
        "Completes",
        {"runs": 1},
        {"runs": 0},
        "Waits",
        ("Stalled: No epoch has formed", "its init container wait"),
        seconds=900,
    ),
    "pod that is cut off": Shape(
        roles(job(pod("echo trains; once first-$me || exit 0; after cut; pause 600; exit 1")), failurePolicy=RESTARTS),
        "Completes",
        {"trains": 4},
        says=("Unreachable w-w-0-1", "This pod has not reached the operator for 120 s"),
        fault=cut_rank_1,
        seconds=900,
    ),
}
SHAPES = SLOW | JOBS | JOB_SETS | SERVERS | KUBEFLOW_AND_VOLCANO
