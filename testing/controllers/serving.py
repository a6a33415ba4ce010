"""The LeaderWorkerSet sample as the clients of its Service see it."""

import python_image
from driver.manifests import GROUP, one, pod_templates
from driver.waiting import WAIT_SECONDS
from sample_job import SampleJob
from samples import PODS
from service_client import ServiceClient


class Serving(ServiceClient):
    job: SampleJob
    name = "serve"
    start_seconds = WAIT_SECONDS

    def __init__(self, job: SampleJob) -> None:
        super().__init__(job, f"{self.name}-leaders")
        self._updates = 0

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
        return [(at, {int(pod.split("-")[1]) for pod in pods}) for at, pods in self.ready_pods(since)]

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
