"""Makes faults that a job with patient settings must not notice, and checks after each that it has not."""

import signal
import statistics
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from cluster_job import ClusterJob
from driver.host import processes_in, send
from fault_injection import agent_container, agent_stopped
from fault_plan import PODS

# What a process of the job logs when it is started, ended or interrupted.
DISTURBANCES = ("started", "signal", "interrupted", "ended")
# An agent's container ends if the agent is killed five times in a row soon after its start.
MAX_ROUNDS = 4 * PODS

Hiccup = Callable[[ClusterJob, str], None]


def cut_pod(seconds: float) -> Hiccup:
    def cut(job: ClusterJob, pod: str) -> None:
        fault = job.driver.fault("cut", pod, "--for", f"{seconds}s")
        time.sleep(max(0, fault.done_nanos / 1e9 + seconds - time.monotonic()))

    return cut


def kill_agent(job: ClusterJob, pod: str) -> None:
    def returns() -> int:
        return job.output(pod).count("fusebox-run: the agent is back")

    before, container = returns(), agent_container(job, pod)
    send(signal.SIGKILL, processes_in(container, "java"))
    job.until(f"the agent of {pod} to be back", lambda: returns() > before)
    assert processes_in(container, "java"), f"the agent of {pod} has come back in a new container"


def stop_agent(job: ClusterJob, pod: str) -> None:
    with agent_stopped(job, pod):
        time.sleep(20)


def kill_leader(job: ClusterJob, _: str) -> None:
    killed = job.until("the operator to have a leader", job.cluster.leader)
    job.cluster.fault("kill", f"pod/fusebox-system/{killed}")
    # A new pod spares the next kill the kubelet's back-off.
    job.cluster.kubectl("-n", "fusebox-system", "delete", "pod", killed, "--grace-period=1", "--wait=false")
    job.until("another leader of the operator", lambda: job.cluster.leader() not in ("", killed))


KINDS: dict[str, Hiccup] = {
    "no network for 1 s": cut_pod(1),
    "no network for 3 s": cut_pod(3),
    "no network for 8 s": cut_pod(8),
    "agent killed": kill_agent,
    "agent stopped for 20 s": stop_agent,
    "operator's leader killed": kill_leader,
}


@dataclass(frozen=True)
class Survived:
    kind: str
    # From the fault until the group was healthy and all ranks had made another step.
    seconds: float


class Hiccups:
    """Watches one epoch of a job that trains."""

    def __init__(self, job: ClusterJob, report: Callable[[str], None]) -> None:
        self._job, self._report = job, report
        self._epoch = job.until_training()
        self._pids = self._current_pids()
        self._first_line = len(job.events())
        self._survived: list[Survived] = []

    def run(self, kinds: Sequence[str], rounds: int) -> None:
        """Each kind takes the pods in turn, which keeps the kubelet's back-off short."""
        assert 1 <= rounds <= MAX_ROUNDS, f"--hiccups must be 1 to {MAX_ROUNDS}, or an agent's container may end"
        for number in range(rounds):
            for offset, kind in enumerate(kinds):
                pod, began = self._job.pods[(number + offset) % PODS], time.monotonic()
                self._job.note_fault(pod, self._epoch, kind)
                KINDS[kind](self._job, pod)
                self._await_recovery()
                self._survived.append(Survived(kind, time.monotonic() - began))
                self._report(f"{kind}, {number + 1} of {rounds}: all well after {self._survived[-1].seconds:.1f} s")

    def assert_undisturbed(self) -> None:
        job = self._job
        lines = job.events()[self._first_line :]
        # A loader may still start after its rank's first step.
        lines = [line for line in lines if not (line.process.startswith("loader") and line.what == "started")]
        job.assert_none([f"{line.process} in {line.pod}: {line.what}" for line in lines if line.what in DISTURBANCES])
        job.assert_none([f"{pod} was notified of a burn" for pod in job.pods if job.burns(pod, self._epoch)])
        assert self._current_pids() == self._pids

    def table(self) -> str:
        rows = ["hiccup | without a burn, and with the same pids | all well after: median, longest"]
        for kind in dict.fromkeys(one.kind for one in self._survived):
            times = [one.seconds for one in self._survived if one.kind == kind]
            rows.append(f"{kind} | {len(times)} | {statistics.median(times):.1f} s, {max(times):.1f} s")
        return "\n".join(rows)

    def _await_recovery(self) -> None:
        job, since = self._job, len(self._job.events())

        def is_well() -> bool:
            self.assert_undisturbed()
            stepped = {line.process for line in job.events()[since:] if line.what == "step"}
            if len(stepped) < PODS * job.ranks_per_pod:
                return False
            status = job.driver.status()
            assert (status["epoch"], status["fuse"]) == (self._epoch, "Intact"), f"see {job.folder}"
            members = status["members"]
            return members.get("healthy") == members.get("reporting") == PODS and not status.get("suspects")

        job.until("the group to be healthy, and all ranks to make a step", is_well)

    def _current_pids(self) -> list[int]:
        job = self._job
        return [job.pid(pod, self._epoch, "rank", rank) for pod in job.pods for rank in range(job.ranks_per_pod)]
