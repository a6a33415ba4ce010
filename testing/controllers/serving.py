"""The LeaderWorkerSet sample as the clients of its Service see it."""

import subprocess
import sys
import time

import python_image
import steady_requests
from driver import Json
from driver.cluster import OPERATOR_NODE
from driver.host import in_node
from driver.manifests import GROUP, one, pod_templates
from driver.waiting import WAIT_SECONDS
from sample_job import SampleJob
from samples import PODS


class Serving:
    name = "serve"
    start_seconds = WAIT_SECONDS

    def __init__(self, job: SampleJob) -> None:
        self.job = job
        self.timeout_seconds = steady_requests.TIMEOUT_SECONDS
        self._updates = 0
        self._service = f"{self.name}-leaders"
        self._requests = job.folder / f"{job.namespace}-requests.log"
        selector = f"kubernetes.io/service-name={self._service}"
        self._slices = job.watch("discovery.k8s.io/v1", "endpointslices", selector)

    def submit(self, size: int = PODS, profile: str = "", **spec: object) -> None:
        objects = self.job.sample.objects(python_image.WORKING, self.job.fusebox)
        one(objects, "LeaderWorkerSet")["spec"].update(spec)
        one(objects, "LeaderWorkerSet")["spec"]["leaderWorkerTemplate"]["size"] = size
        for template in pod_templates(objects) if profile else []:
            template["metadata"]["labels"][GROUP] = profile
        self.job.apply(objects)

    def patch(self, **spec: object) -> None:
        self.job.patch(f"leaderworkerset/{self.name}", spec=spec)

    def begin_update(self) -> None:
        self._updates += 1
        self.patch(leaderWorkerTemplate={"workerTemplate": {"metadata": {"labels": {"updated": str(self._updates)}}}})

    def until_updated(self, replicas: int) -> None:
        def is_updated() -> bool:
            labels = [pod["metadata"]["labels"] for pod in self.job.pods()]
            workers = [each for each in labels if each["leaderworkerset.sigs.k8s.io/worker-index"] != "0"]
            return len(workers) >= replicas and all(each.get("updated") == str(self._updates) for each in workers)

        self.job.until("the update", is_updated, self.start_seconds)
        self.until_ready(replicas)

    def endpoints(self, since: float = 0) -> list[tuple[float, set[int]]]:
        """The ready replicas at that time, and after each later change."""
        slices: dict[str, list[Json]] = {}
        states: list[tuple[float, set[int]]] = [(0, set())]
        for at, change, part in self._slices:
            slices[part["metadata"]["name"]] = [] if change == "DELETED" else part["endpoints"] or []
            ready = [each for listed in slices.values() for each in listed if each["conditions"]["ready"]]
            if at <= since:
                states.clear()
            states.append((at, {int(each["targetRef"]["name"].split("-")[1]) for each in ready}))
        return states

    def until_ready(self, replicas: int) -> None:
        def is_ready() -> bool:
            status = self.job.owner().get("status", {})
            counted = status.get("replicas") == status.get("readyReplicas") == replicas
            return counted and self.endpoints()[-1][1] == set(range(replicas))

        self.job.until(f"{replicas} ready replicas", is_ready, self.start_seconds)

    def break_replica(self, replica: int, fault: str) -> float:
        """Makes a fault in one worker, and returns its time. With Fusebox, waits until the replica has left."""
        assert replica in self.endpoints()[-1][1]
        since = self.job.fault(fault, f"{self.name}-{replica}-1").at
        if self.job.fusebox:
            self.job.until("the replica to leave the endpoints", lambda: self.left_after(replica, since))
        return since

    def left_after(self, replica: int, since: float) -> float | None:
        return next((at - since for at, ready in self.endpoints(since) if replica not in ready), None)

    def start_requests(self, program: str = steady_requests.__file__, *options: str) -> None:
        """They come from a node, so kube-proxy chooses the replica."""
        address = self.job.kubectl("get", "service", self._service, "--output=jsonpath={.spec.clusterIP}")
        command = [*in_node(OPERATOR_NODE), sys.executable, program, address, *options]
        with self._requests.open("ab") as log:
            client = self.job.cleanup.enter_context(subprocess.Popen(command, stdout=log))
        self.job.cleanup.callback(client.kill)
        self.until_all_requests_succeed()

    def until_all_requests_succeed(self) -> None:
        self.job.until(
            "a second without a failed request", lambda: self.failed_requests(time.time(), time.time() + 1)[0] == 0
        )

    def failed_requests(self, since: float, until: float) -> tuple[int, int]:
        """Waits for the requests that began in that time. Returns how many have failed, and how many there were."""
        ended = until + self.timeout_seconds
        self.job.until("the requests to end", lambda: any(at > ended for at, _ in self._outcomes()))
        outcomes = [answered for at, answered in self._outcomes() if since <= at < until]
        return outcomes.count(False), len(outcomes)

    def _outcomes(self) -> list[tuple[float, bool]]:
        lines = self._requests.read_text().split("\n")[:-1]
        return [(float(at), outcome == "answered") for at, outcome in map(str.split, lines)]
