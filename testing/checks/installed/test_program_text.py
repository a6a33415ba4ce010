"""A program's text stays in its pod's log, from which `why` reads it."""

import signal

import pytest
from driver import Job
from driver.host import send
from driver.host_pods import host_spec
from driver.leaks import places_with
from driver.manifests import FUSEBOX_API, GROUP, RUN, batch_job, manifest

SECRET = "madeUpPassword"
# The ranks take their steps together. Rank 1 obeys the files `crash` and `wait`, and tells the secret that they hold.
PROGRAM = """
import itertools, os, sys, time, urllib.request
from pathlib import Path

rank, epoch, shared = int(os.environ["RANK"]), os.environ["FUSEBOX_EPOCH"], Path("/shared")
for step in itertools.count():
    if rank == 1 and (shared / "wait").exists():
        print("TOKEN:", (shared / "wait").rename(shared / "waits").read_text(), file=sys.stderr, flush=True)
        while (shared / "waits").exists():
            time.sleep(0.1)
    body, headers = b'{"step": %d}' % step, {"Fusebox-Client": "test"}
    urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:7117/v1/progress", body, headers)).close()
    print(f"epoch {epoch} step {step}.", flush=True)
    if rank == 1 and (shared / "crash").exists():
        raise ConnectionError("cannot log in with " + (shared / "crash").rename(shared / "crashed").read_text())
    (shared / f"{epoch}-{step}-{rank}").touch()
    while not (shared / f"{epoch}-{step}-{1 - rank}").exists():
        time.sleep(0.05)
    time.sleep(0.2)
"""


def start(job: Job) -> str:
    """Returns the pod of rank 1."""
    (job.folder / "train.py").write_text(PROGRAM, encoding="utf-8")
    workload = batch_job("train", 2, "", {GROUP: "impatient", RUN: "torchrun"}, backoffLimit=6)
    template = workload["spec"]["template"]
    template["metadata"]["annotations"] = {"fusebox.dev/run-options": "--on-hang='echo stack with; cat /shared/waits'"}
    template["spec"] |= host_spec(["python3", "/shared/train.py"], {"/shared": job.folder})
    template["spec"] |= {"restartPolicy": "OnFailure", "terminationGracePeriodSeconds": 3}
    hang = {"hang": {"burnAfterSeconds": 40}}
    job.apply([manifest(FUSEBOX_API, "FailureGroupProfile", "impatient", extends="training", detection=hang), workload])
    until_steady(job, epoch=1)
    return next(pod for pod in job.nodes() if pod.startswith("train-1-"))


def until_steady(job: Job, epoch: int, step: int = 30) -> None:
    job.until(f"steps in epoch {epoch}", lambda: len(job.logs.lines(f"epoch {epoch} step {step}.")) == 2)


def order(job: Job, fault: str, text: str) -> None:
    (job.folder / "order").write_text(text, encoding="utf-8")
    (job.folder / "order").rename(job.folder / fault)


def until_why_has(job: Job, *texts: str) -> None:
    job.until(f"why to show {texts}", lambda: all(map(job.plugin("why", "train").__contains__, texts)), poll_seconds=1)


@pytest.mark.long
@pytest.mark.usefixtures("injection")
def test_secret_stays_in_its_pods_log_through_a_pause_a_hang_and_crashes_and_why_shows_it(job: Job) -> None:
    pod = start(job)

    order(job, "wait", f"{SECRET}-pause")
    until_why_has(job, f"TOKEN: {SECRET}-pause", f"stack with\n{SECRET}-pause")
    assert places_with(job, SECRET, pod) == []
    (job.folder / "waits").unlink()
    job.until("the end of the pause", lambda: "hang" not in job.status())
    assert not job.incidents()

    order(job, "wait", f"{SECRET}-hang")
    until_why_has(job, f"TOKEN: {SECRET}-hang")
    until_steady(job, epoch=2, step=5)
    assert job.incidents()[0]["how"] == "Hung"

    words = ["first", "second", "second"]
    for epoch, word in enumerate(words, 3):
        order(job, "crash", f"{SECRET}-{word}")
        # A run that gets further than the last one keeps its pod.
        until_steady(job, epoch, step=10 * epoch)
    errors = [incident["firstError"] for incident in job.incidents()[:3]]
    assert {error["errorLines"].partition("\n")[0] for error in errors} == {"ConnectionError at train.py:15"}
    hashes = {each["epoch"]: each.get("error") for each in job.status()["recovery"]["attempts"] if "error" in each}
    assert hashes[2] != hashes[3] == hashes[4]
    assert places_with(job, SECRET, pod) == []

    send(signal.SIGKILL, job.pids(pod, "fusebox-run"))
    job.until("a new container", lambda: any(line.restarts for line in job.logs.lines(" step 5.", pod, "app")))
    shown = [line for line in job.plugin("why", "train").splitlines() if line.startswith("ConnectionError")]
    assert shown == [f"ConnectionError: cannot log in with {SECRET}-{word}" for word in reversed(words)]
    assert places_with(job, SECRET, pod) == []

    job.kubectl("delete", "pod", pod)
    until_why_has(job, f"ConnectionError at train.py:15\nThe text was in the log of {pod}, but that pod is gone.")
