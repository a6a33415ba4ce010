"""A client that sends requests through one Service of a job, and that Service's endpoints."""

import subprocess
import sys
import time
import uuid

import steady_requests
from driver import Job, Json
from driver.cluster import OPERATOR_NODE
from driver.host import in_node


class ServiceClient:
    def __init__(self, job: Job, service: str) -> None:
        self.job = job
        self.timeout_seconds = steady_requests.TIMEOUT_SECONDS
        self._service = service
        self._requests = job.folder / f"{job.namespace}-{service}-requests-{uuid.uuid4().hex[:4]}.log"
        self._slices = job.watch("discovery.k8s.io/v1", "endpointslices", f"kubernetes.io/service-name={service}")

    def ready_pods(self, since: float = 0) -> list[tuple[float, set[str]]]:
        """The ready endpoints at that time, and after each later change."""
        slices: dict[str, list[Json]] = {}
        states: list[tuple[float, set[str]]] = [(0, set())]
        for at, change, part in self._slices:
            slices[part["metadata"]["name"]] = [] if change == "DELETED" else part["endpoints"] or []
            ready = [each for listed in slices.values() for each in listed if each["conditions"]["ready"]]
            if at <= since:
                states.clear()
            states.append((at, {each["targetRef"]["name"] for each in ready}))
        return states

    def start_requests(self, program: str = steady_requests.__file__, *options: str) -> None:
        self.launch_requests(program, *options)
        self.until_all_requests_succeed()

    def launch_requests(self, program: str = steady_requests.__file__, *options: str) -> None:
        """They come from a node, so kube-proxy chooses the pod."""
        address = self.job.kubectl("get", "service", self._service, "--output=jsonpath={.spec.clusterIP}")
        command = [*in_node(OPERATOR_NODE), sys.executable, program, address, *options]
        with self._requests.open("ab") as log:
            client = self.job.cleanup.enter_context(subprocess.Popen(command, stdout=log))
        self.job.cleanup.callback(client.kill)

    def until_all_requests_succeed(self) -> None:
        self.job.until(
            "a second without a failed request", lambda: self.failed_requests(time.time(), time.time() + 1)[0] == 0
        )

    def failed_requests(self, since: float, until: float) -> tuple[int, int]:
        """Waits for the requests that began in that time. Returns how many have failed, and how many there were."""
        ended = until + self.timeout_seconds
        self.job.until("the requests to end", lambda: any(at > ended for at, _ in self.outcomes()))
        outcomes = [answered for at, answered in self.outcomes() if since <= at < until]
        return outcomes.count(False), len(outcomes)

    def outcomes(self) -> list[tuple[float, bool]]:
        """When each request began, and whether it was answered."""
        return [(float(at), outcome == "answered") for at, outcome, *_ in self.lines()]

    def lines(self) -> list[list[str]]:
        """The words of each whole line that the client has printed."""
        return [line.split() for line in self._requests.read_text().split("\n")[:-1]]
