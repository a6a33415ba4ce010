"""What a test sees of the job, in pods or on loopback: its log and its processes."""

import json
import os
import re
import time
from collections import Counter, defaultdict
from pathlib import Path

import checker
import events
from driver.host import proc, processes_where

SOURCES = Path(__file__).resolve().parent / "job"
WAIT_SECONDS = 600
GRACE = "8s"


def under_torchrun(sources):
    """The command of the demanding job: two ranks under torchrun, behind a start script."""
    launcher = [f"{sources}/start", f"{sources}/torchrun.py", "--nproc-per-node=2"]
    return [*launcher, f"{sources}/train.py", "--loaders-ignore-sigterm"]


class RunningJob:
    """A subclass starts the pods, keeps `pods` and `ranks_per_pod` current, and has output() and has_succeeded()."""

    def __init__(self, driver):
        """`driver` is a Job or LocalAgents."""
        self.driver, self.folder = driver, driver.folder
        self.ranks_per_pod = 0
        self.pods = []
        self._events = []
        self._by_epoch = defaultdict(list)
        self._bytes_read = 0
        self._lines_before_fault = 0
        (self.folder / events.FILE).touch()

    def events(self, epoch=None):
        """All lines so far, or those of one epoch."""
        with open(self.folder / events.FILE, "rb") as file:
            file.seek(self._bytes_read)
            for line in file:
                if not line.endswith(b"\n"):
                    break
                self._bytes_read += len(line)
                event = events.Event(*json.loads(line))
                self._events.append(event)
                self._by_epoch[event.epoch].append(event)
        return self._events if epoch is None else self._by_epoch.get(epoch, [])

    def note(self, pod, epoch, what, value=None):
        """Adds a line of the test to the log."""
        events.append(self.folder, events.Event(time.monotonic(), pod, epoch, "test", what, value))

    def note_fault(self, pod, epoch, kind):
        """The waits check only the lines from here on, because they poll often."""
        self._lines_before_fault = len(self.events())
        self.note(pod, epoch, "fault", kind)

    def assert_none(self, violations):
        assert not violations, "\n".join([*violations, f"see {self.folder}"])

    def until(self, what, condition):
        return self.driver.until(what, condition, WAIT_SECONDS)

    def training_epoch(self):
        """The newest epoch, if all ranks of the current pods have made a step in it and none was interrupted."""
        self.events()
        epoch = max(self._by_epoch, default=0)
        lines = self.events(epoch)
        ranks = Counter(pod for pod, _ in {(line.pod, line.process) for line in lines if line.what == "step"})
        complete = all(ranks[pod] == self.ranks_per_pod for pod in self.pods)
        return epoch if complete and not any(line.what in ("signal", "interrupted") for line in lines) else 0

    def until_training(self, after_epoch=0, warm=False):
        """Returns the epoch. With `warm`, the successors of torchrun and of all ranks are ready, too."""

        def has_successors(pod, epoch):
            since_start = self.output(pod).partition(f"start: epoch {epoch} begins")[2]
            return since_start.count(" is ready, with ") > self.ranks_per_pod

        def ready_epoch():
            # A job can hang after a violation, so the wait ends at the first one.
            self.assert_none(checker.violations(self.events()[self._lines_before_fault :]))
            epoch = self.training_epoch()
            return epoch > after_epoch and (not warm or all(has_successors(pod, epoch) for pod in self.pods)) and epoch

        return self.until(
            f"all ranks to train{' and have successors' if warm else ''} in an epoch after {after_epoch}", ready_epoch
        )

    def pid(self, pod, epoch, kind="rank", local_rank=0):
        """The ID on this machine of the pod's torchrun, of one of its ranks, or of a loader."""
        started = [line for line in self.events(epoch) if (line.pod, line.what) == (pod, "started")]
        matching = sorted((line.process, line.value) for line in started if line.process.startswith(kind))
        namespace, inner_pid = matching[local_rank % len(matching)][1]

        def matches(pid):
            is_inside = os.readlink(f"/proc/{pid}/ns/pid") == namespace
            return is_inside and re.search(rf"NSpid:.*\t{inner_pid}\n", proc(pid, "status"))

        found = processes_where(matches)
        assert found, f"the {kind} of epoch {epoch} in {pod} has ended without a fault; see {self.folder}"
        return found[0]

    def finish(self):
        """Lets the job finish, and checks the whole run. Returns the number of steps."""
        (self.folder / "finish").touch()
        self.until("all pods to succeed", self.has_succeeded)
        lines = self.events()
        self.assert_none(checker.violations(lines) + checker.wrong_results(lines, len(self.pods) * self.ranks_per_pod))
        return next(line.value[0] for line in reversed(lines) if line.what == "finished")
