"""Starts the job of one setup, makes its faults, and times the recovery. Times are those of the monotonic clock."""

import os
import signal
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import replace
from pathlib import Path

from driver import Job, Json, api, node_marks
from driver.host import processes_in, send
from driver.manifests import true_condition
from jobset_results import Result
from jobset_setups import (
    BAD_NODE,
    FROZEN_POD,
    KILLED_POD,
    LIMIT_SECONDS,
    LONG_SAVE,
    LOST_NODE,
    PODS,
    RANKS_PER_POD,
    Setup,
)
from step_log import Step, StepLog
from timetable import Timetable

_JOBSETS = "jobset.x-k8s.io/v1alpha2", "jobsets"
_OUT_OF_SERVICE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
_START_LIMIT_SECONDS = 300
# Fusebox treats a pause as a hang only after progress in eight different seconds.
_STEADY_SECONDS = 12
_WARM_SECONDS = 12


class Trial:
    def __init__(self, setup: Setup, job: Job, timetable: Timetable) -> None:
        self._setup, self._job, self._timetable = setup, job, timetable
        self._log = StepLog(job.folder / "log.jsonl")
        self._jobset = job.watch(*_JOBSETS)
        self._processes: frozenset[str] = frozenset()
        # The timetable's estimate for a start or restart.
        self._start_seconds = (9 if setup.settings.forked_workers else 13) + (3 if setup.settings.fusebox else 0)

    def start(self, objects: list[Json]) -> None:
        """Returns when the job trains."""
        with self._timetable.reserve(0, self._start_seconds + _WARM_SECONDS * self._setup.settings.warm, timed=True):
            self._job.apply(objects)
            step = self._wait(lambda: self._training(0), time.monotonic() + _START_LIMIT_SECONDS)
            self._await_successors()
        if not step:
            raise TimeoutError(f"the job did not train within {_START_LIMIT_SECONDS} s of its start")
        self._processes = step.processes

    def run(self, fault: str, is_last: bool) -> Result:
        self._timetable.sleep(_STEADY_SECONDS if self._setup.settings.fusebox else 2)
        idle = self._setup.idle_seconds.get(fault, 0)
        # A job that is not expected to restart needs no processors.
        only_waits = fault == LONG_SAVE or self._setup.never_recovers(fault)
        with nullcontext() if only_waits else self._timetable.reserve(idle, self._start_seconds, timed=True) as slot:
            self._check_undisturbed()
            # Rank 0, with the store of the rendezvous, is never hit.
            first, victim, *rest = sorted(self._job.pods(), key=lambda pod: str(pod["spec"]["hostname"]))
            clock, busy = time.monotonic(), _busy_seconds()
            with self._made(fault, victim) as began:
                step = self._recovery(began, victim["spec"]["nodeName"] if fault == LOST_NODE else "")
                result = Result(
                    self._setup.name,
                    fault,
                    seconds=round(step.at - began, 2) if step else None,
                    restarted=bool(step and step.processes != self._processes),
                    job_failed=self._has_failed(),
                    busy_cores=round((_busy_seconds() - busy) / (time.monotonic() - clock), 2),
                    load=round(os.getloadavg()[0], 2),
                    overlap_seconds=round(self._timetable.overlap_seconds(slot, step.at), 1) if slot and step else 0,
                )
                if fault not in (BAD_NODE, LOST_NODE):
                    # Each fault is timed as the first on its node. At a second one, Fusebox would move the pod.
                    node_marks.clear(victim["spec"]["nodeName"])
                if is_last:
                    self._delete()
                else:
                    self._await_successors()
        self._processes = step.processes if step else self._processes
        burn, naming = (self._logged_by([first, *rest], words, began) for words in (" fuse burnt: ", "hang: No prog"))
        return replace(result, burn_seconds=burn, naming_seconds=naming)

    def _await_successors(self) -> None:
        """The imports of --warm would slow the next job's restart, so they belong to this job's reserved time."""

        def are_ready() -> bool:
            logs = ("".join(line.text for line in self._job.logs.lines(pod=pod)) for pod in self._job.nodes())
            return all("is ready, with" in log.rpartition("fusebox-run: rank ")[2] for log in logs)

        if self._setup.settings.warm and not self._wait(are_ready, time.monotonic() + 60):
            raise TimeoutError("the successors of --warm were not ready within a minute")

    def _check_undisturbed(self) -> None:
        last = self._log.steps(0)[-1]
        if last.processes != self._processes or last.at < time.monotonic() - 10:
            raise ChildProcessError("the job had restarted or stopped before the fault")

    @contextmanager
    def _made(self, fault: str, pod: Json) -> Iterator[float]:
        """Yields the time at which the fault began. The fault lasts until the block ends."""
        node, before = pod["spec"]["nodeName"], time.monotonic()
        if fault == KILLED_POD:
            yield self._job.fault("kill", pod["metadata"]["name"]).at_nanos / 1e9
        elif fault == LOST_NODE:
            cut = self._job.cluster.fault("cut", f"node/{node}")
            try:
                yield cut.at_nanos / 1e9
            finally:
                self._job.cluster.heal(cut)
        elif fault == FROZEN_POD:
            # The kubelet can kill stopped processes, as it can frozen ones under cgroup v2, but not under v1.
            pids, began = processes_in(pod["metadata"]["uid"]), time.monotonic()
            send(signal.SIGSTOP, pids)
            try:
                yield began
            finally:
                send(signal.SIGCONT, processes_in(pod["metadata"]["uid"]))
        else:
            (self._job.folder / (fault if fault == LONG_SAVE else f"{fault}-{node}")).touch()
            if not (entries := self._wait(lambda: self._log.entries("fault", before), before + 60)):
                raise TimeoutError(f"the program did not take the order {fault}")
            yield entries[0].at

    def _recovery(self, began: float, lost_node: str) -> Step | None:
        fences = bool(lost_node) and self._setup.settings.fencing

        def has_ended() -> bool:
            nonlocal fences
            if fences and not is_ready(lost_node):
                self._job.cluster.kubectl("taint", "node", lost_node, _OUT_OF_SERVICE)
                fences = False
            return bool(self._training(began)) or self._has_failed()

        # The steps that confirm a recovery may follow after the limit.
        self._wait(has_ended, began + LIMIT_SECONDS + 2)
        step = self._training(began)
        return step if step and step.at - began <= LIMIT_SECONDS else None

    def _training(self, since: float) -> Step | None:
        return self._log.goes_on(since, PODS * RANKS_PER_POD)

    def _has_failed(self) -> bool:
        return any(true_condition(change.object, "Failed") for change in self._jobset[-1:])

    def _wait[T](self, condition: Callable[[], T | None], deadline: float) -> T | None:
        while not (result := condition()) and time.monotonic() < deadline:
            self._job.logs.follow()
            self._timetable.sleep(0.5)
        return result

    def _logged_by(self, pods: Sequence[Json], words: str, began: float) -> float | None:
        """The seconds until the last of those pods had logged the words."""
        began += time.time() - time.monotonic()
        first = {line.uid: line.at for line in reversed(self._job.logs.lines(words, after=began))}
        times = [first.get(pod["metadata"]["uid"]) for pod in pods]
        return round(max(filter(None, times)) - began, 2) if all(times) else None

    def _delete(self) -> None:
        """A job that outlived its fault would restart, and take the processors from the next trial."""
        with suppress(api.RefusedError):
            api.request("DELETE", f"/apis/{_JOBSETS[0]}/namespaces/{self._job.namespace}/jobsets/train")


def is_ready(node: str) -> bool:
    return bool(true_condition(api.request("GET", f"/api/v1/nodes/{node}"), "Ready"))


def _busy_seconds() -> float:
    """The processor time of the whole machine since its boot."""
    user, nice, system, _, _, *interrupts = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + sum(interrupts)) / os.sysconf("SC_CLK_TCK")
