"""Runs one shape of workload under its real controller, with or without Fusebox's labels."""

import copy
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from driver import Job, Json
from driver.manifests import pod_templates, true_condition

# In a program, $me is the pod's index. `once WORD` succeeds once per workload, and `after WORD` waits for that.
_PRELUDE = """me=${LWS_WORKER_INDEX:-${JOB_COMPLETION_INDEX:-${HOSTNAME##*-}}}; trap 'exit 143' TERM
pause() { sleep $1 & wait; }
once() { busybox mkdir /shared/$1 2>/dev/null; }
after() { until [ -e /shared/$1 ]; do pause 1; done; }
serve() { echo serves; : >/ready; pause 3600; }
"""
_CONTROLLERS = {"JobSet": "jobset", "LeaderWorkerSet": "lws", "PyTorchJob": "pytorchjob"}


@dataclass
class Shape:
    """`prints` counts the programs' lines that equal each key. `better` replaces counts where the labels help."""

    workload: Json
    # Completes, Fails, Serves or Waits.
    outcome: str
    prints: dict[str, int] = field(default_factory=dict)
    better: dict[str, int] = field(default_factory=dict)
    # The outcome with the labels, if it differs.
    with_labels: str = ""
    # Parts of events, conditions or logs that Fusebox must write.
    says: tuple[str, ...] = ()
    fault: Callable[[Job], None] = lambda job: None
    seconds: int = 480

    @property
    def controller(self) -> str:
        return "volcano" if "volcano" in self.workload["apiVersion"] else _CONTROLLERS.get(self.workload["kind"], "")

    def run(self, job: Job) -> str:
        """Raises an error unless the workload does what the shape says. Returns a cell for the table."""
        outcome = (job.fusebox and self.with_labels) or self.outcome
        prints = self.prints | (self.better if job.fusebox else {})
        job.apply([self._manifest(job)])
        self.fault(job)

        def printed() -> dict[str, int]:
            return {text: sum(line.text == text for line in job.logs.lines(text)) for text in prints}

        def is_reached() -> bool:
            found = self._outcome(job)
            assert found in (outcome, "Serves", "Waits"), f"it {found}, and has printed {printed()}"
            return outcome in (found, "Waits") and all(count >= prints[text] for text, count in printed().items())

        job.until(f"the outcome {outcome} with {prints}", is_reached, self.seconds, poll_seconds=1)
        if job.fusebox:
            job.until(f"Fusebox to say {self.says}", lambda: self._has_said(job), self.seconds, poll_seconds=1)
        assert printed() == prints
        return f"{outcome} after {time.time() - job.began:.0f} s"

    def _manifest(self, job: Job) -> Json:
        shared = job.folder / job.namespace
        shared.mkdir()
        made = copy.deepcopy(self.workload)
        for spec in (template["spec"] for template in pod_templates(made)):
            spec["volumes"] = [{"name": "shared", "hostPath": {"path": str(shared)}}]
            for container in spec["containers"] + spec.get("initContainers", []):
                words = container.get("command") or container["args"]
                words[-1] = _PRELUDE + words[-1]
                container["volumeMounts"] = [{"name": "shared", "mountPath": "/shared"}]
                # On a busy node, a container without a request hardly gets the processor time to start.
                container["resources"] = {"requests": {"cpu": "50m"}}
        return made

    def _outcome(self, job: Job) -> str:
        (found,) = job.items(self.workload["apiVersion"], self.workload["kind"].lower() + "s")
        status = found.get("status", {})
        states = {each.get("type") for each in status.get("conditions") or [] if each["status"] == "True"}
        states.add(status.get("state", {}).get("phase"))
        if states & {"Complete", "Completed", "Succeeded"}:
            return "Completes"
        if states & {"Failed", "Terminated"}:
            return "Fails"
        serves = status.get("readyReplicas") and all(true_condition(pod, "Ready") for pod in job.pods())
        return "Serves" if serves else "Waits"

    def _has_said(self, job: Job) -> bool:
        events = [f"{each['reason']}: {each['message']}" for each in job.items("v1", "events")]
        found = [true_condition(group, name) for group in job.groups() for name in ("Stalled", "Ready")]
        conditions = [f"{each['type']}: {each['message']}" for each in found if each]
        text = "\n".join(events + conditions + [line.text for line in job.logs.lines("fusebox-run: ")])
        return all(part in text for part in self.says)
