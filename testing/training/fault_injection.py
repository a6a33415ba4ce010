"""Makes the faults of a plan on the embedded cluster, and waits after each until the job trains again."""

import contextlib
import os
import signal
import time

import blame
import checker
from driver.host import processes_in, send


def run_faults(job, faults, warm, report):
    """Checks the log after each fault, and reports one line about it. Returns the blame for each fault."""
    blames = []
    for number, fault in enumerate(faults, 1):
        job.until_training(warm=warm)
        time.sleep(fault.delay_seconds)  # Moves the fault to a random place among the steps and saves.
        epoch = job.until_training(warm=warm)
        pod, began = job.pods[fault.pod], time.monotonic()
        what = f"kill {fault.process}" if fault.kind == "kill process" else fault.kind
        title = f"fault {number} of {len(faults)}, {what}, {pod}, epoch {epoch}"
        job.note_fault(pod, epoch, what)
        try:
            inject(job, fault, epoch)
            next_epoch = job.until_training(after_epoch=epoch)
            job.assert_none(checker.violations(job.events()))
        except BaseException:
            report(f"{title}: FAILED")
            raise
        step = next(line.value for line in job.events(next_epoch) if line.what == "loaded")
        report(f"{title}: epoch {next_epoch} trains from step {step} after {time.monotonic() - began:.1f} s")
        incidents = job.driver.incidents()
        logs = {name: job.output(name) for name in job.pods}
        blames.append(blame.Blame.of(fault.kind, title, pod, epoch, incidents, logs))
        report(f"  {blames[-1].summary()}")
    return blames


def inject(job, fault, epoch):
    """Returns when a fault that lasts has been healed."""
    pod = job.pods[fault.pod]

    def hold():
        def has_reacted():
            lines = job.events(epoch)
            return any(line.pod != pod and line.what in ("signal", "interrupted") for line in lines)

        job.until(f"another pod to react to the fault of {pod}", has_reacted)
        time.sleep(fault.hold_seconds)

    match fault.kind:
        case "kill process":
            os.kill(job.pid(pod, epoch, fault.process, fault.local_rank), signal.SIGKILL)
        case "raise exception":
            os.kill(job.pid(pod, epoch, "rank", fault.local_rank), signal.SIGUSR1)
        case "kill pod":
            job.driver.fault("kill", pod)
        case "kill agent":
            job.driver.fault("kill", pod, "--container", "fusebox-agent")
        case "delete pod":
            job.driver.kubectl("delete", "pod", pod, "--wait=false")
            job.pods[fault.pod] = job.create_pod(fault.pod)
        case "evict pod":
            job.driver.evict(pod)
            job.pods[fault.pod] = job.create_pod(fault.pod)
        case "freeze pod":
            job.driver.fault("freeze", pod)
            job.note(pod, epoch, "frozen")
            hold()
            job.cluster.heal()
            job.note(pod, epoch, "woken")
        case "cut node":
            job.cluster.fault("cut", f"node/node{fault.pod + 1}")
            hold()
            job.cluster.heal()
        case "stop agent":
            with agent_stopped(job, pod):
                hold()
        case _:
            raise ValueError(f"'{fault.kind}' is no kind of fault")


def agent_container(job, pod):
    """Returns the ID of the container in which the pod's agent runs."""

    def find_agent():
        # The status can still name the container from before a restart.
        container = job.driver.pod(pod)["status"]["initContainerStatuses"][0].get("containerID", "").partition("//")[2]
        return container and processes_in(container, "java") and container

    return job.until(f"the agent's process in {pod}", find_agent)


@contextlib.contextmanager
def agent_stopped(job, pod):
    pids = processes_in(agent_container(job, pod))
    send(signal.SIGSTOP, pids)
    try:
        yield
    finally:
        send(signal.SIGCONT, pids)
