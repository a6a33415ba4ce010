"""One server in one setup on the cluster, with its clients."""

from pathlib import Path

import service_figures
import service_setups
import steady_requests
from driver import Cluster, Job, Json
from driver.host import processes_in
from service_client import ServiceClient
from service_figures import Figures, Observed, Request
from service_setups import FUSEBOX, LOST_NODE, NAME, REDIS, Server, Workload


class RunningService(Job):
    def __init__(self, cluster: Cluster, server: Server, setup: str, members: int) -> None:
        super().__init__(cluster, server.name, fusebox=setup == FUSEBOX)
        self.server, self.setup, self._members = server, setup, members
        self._pod_changes = self.watch("v1", "pods")
        self._client = ServiceClient(self, NAME)
        self._lasting = ServiceClient(self, NAME) if server == REDIS else None
        # The pods on the node that will fail, as they are before the fault.
        self.on_lost_node: list[Json] = []

    def submit(self, workload: Workload, folders: dict[str, Path]) -> None:
        self.apply(service_setups.objects(self.server, self.setup, workload, self._members, folders))

    def until_whole(self) -> None:
        def is_whole() -> bool:
            serve = len(self._client.ready_pods()[-1][1]) == self._members
            return serve and (not self.fusebox or bool(self.group_is("Ready", self._members)))

        self.until(f"{self._members} ready servers", is_whole, seconds=300 + 10 * self._members)
        self.on_lost_node = [pod for pod in self.pods() if pod["spec"]["nodeName"] == LOST_NODE]

    def start_clients(self) -> None:
        server = self.server
        words = [f"--port={server.port}", f"--send={server.request.hex()}", f"--expect={server.answer.hex()}"]
        self._client.launch_requests(steady_requests.__file__, *words)
        if self._lasting:
            self._lasting.launch_requests(steady_requests.__file__, *words, "--lasting")

    def require_answers(self) -> None:
        def are_answered() -> bool:
            latest = self._client.outcomes()[-steady_requests.PER_SECOND :]
            return len(latest) == steady_requests.PER_SECOND and all(answered for _, answered in latest)

        self.until("ten answered requests in a row", are_answered)

    @property
    def victim(self) -> str:
        """The pod that a fault of a single pod hits."""
        return str(self.on_lost_node[0]["metadata"]["name"])

    def processes_of_victim(self, program: str) -> list[int]:
        if found := processes_in(self.on_lost_node[0]["metadata"]["uid"], program):
            return found
        raise ProcessLookupError(f"pod {self.namespace}/{self.victim} has no process {program}")

    def figures(self, whole_node: bool, fault_at: float, healed_at: float | None, ended_at: float) -> Figures:
        """Waits for the requests that are under way."""
        self._client.failed_requests(fault_at, ended_at)
        victims = self.on_lost_node if whole_node else self.on_lost_node[:1]
        # The status keeps only the newest incidents.
        statuses = [change.object.get("status", {}) for change in self.history]
        incidents = {each["id"]: each for status in statuses for each in status.get("incidents", [])}
        requests = [Request(float(at), end == "answered", int(port)) for at, end, port in self._client.lines()]
        endpoints = self._client.ready_pods(fault_at)
        seen = Observed(
            fault_at, healed_at, ended_at, victims, requests, endpoints, self._pod_changes, list(incidents.values())
        )
        lasting = self._lasting.failed_requests(fault_at, ended_at)[0] if self._lasting else None
        return service_figures.figures(seen) | {service_figures.LASTING: lasting}
