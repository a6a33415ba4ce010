"""One run of ./fusebox measure start: the JobSet sample starts, loses a pod, and is recreated."""

import copy
import statistics
import time
from typing import NamedTuple

import python_image
from driver import Cluster, Job, Json, until
from driver.host import processes_in
from driver.logs import Line
from driver.manifests import pod_specs

PODS = 3
# The variables that fusebox-run would set.
RANKS = f"RANK=$JOB_COMPLETION_INDEX WORLD_SIZE={PODS} MASTER_ADDR=train-workers-0-0.train MASTER_PORT=29500"
COMMAND_STARTS = "fusebox-run: rank "
# The pods' statuses have been written by then, so the kill meets a cluster at rest.
SETTLE_SECONDS = 3
POLL_SECONDS = 0.05


class Times(NamedTuple):
    """In seconds. The first three end when all ranks have met."""

    # From the creation of the JobSet.
    first_start: float
    # From the kill.
    recreation: float
    # From the creation of the last new pod.
    new_pods: float
    # The mean processor time of the new pods' agents when their commands start; 0 without Fusebox.
    agent: float


class RecreatedJobSet(Job):
    def __init__(self, cluster: Cluster, fusebox: bool) -> None:
        super().__init__(cluster, "start", fusebox=fusebox, unattended=fusebox and bool(cluster.unattended_namespaces))
        self.cleanup.callback(cluster.heal)
        self._pod_changes = self.watch("v1", "pods")

    def measure(self, sample: list[Json]) -> Times:
        objects = copy.deepcopy(sample)
        ((container,),) = (pod["containers"] for pod in pod_specs(objects))
        container["image"] = python_image.WORKING
        if not self.fusebox:
            container["command"] = ["sh", "-c", f"{RANKS} exec {' '.join(container['command'])}"]
        began = time.time()
        self.apply(objects)
        first = self._of_all_pods(f" of {PODS} runs", began)
        time.sleep(SETTLE_SECONDS)
        (victim,) = (line.pod for line in first if line.text.startswith("rank 1 "))
        killed = self.fault("kill", victim).at
        starts = self._of_all_pods(COMMAND_STARTS, killed) if self.fusebox else []
        agents = [agent_seconds(line.uid) for line in starts]
        again = self._of_all_pods(f" of {PODS} runs", killed)
        if {line.uid for line in first} & {line.uid for line in again}:
            raise ChildProcessError(f"the JobSet in {self.namespace} has not recreated all its pods")
        created = max(change.at for change in self._pod_changes if change.type == "ADDED")
        return Times(
            first[-1].at - began, again[-1].at - killed, again[-1].at - created, statistics.mean(agents or [0])
        )

    def _of_all_pods(self, text: str, after: float) -> list[Line]:
        """Waits until each pod has logged the text, and returns these lines, oldest first."""

        def lines() -> list[Line] | None:
            found = self.logs.lines(text, after=after)
            return found if len(found) >= PODS else None

        return self.until(f"{PODS} lines with '{text}'", lines, poll_seconds=POLL_SECONDS)

    def close(self) -> None:
        """Returns when the pods are gone, so that they take no CPU from the next run."""
        self.kubectl("delete", "jobsets", "--all", "--wait=false")
        super().close()
        until("the pods to end", lambda: not self.pods())


def agent_seconds(pod_uid: str) -> float:
    """The processor time of the pod's agent so far, by the process's own clock."""
    return time.clock_gettime((~processes_in(pod_uid, "java")[0] << 3) | 2)
