"""The vLLM sample under faults, and what each costs the clients of its Service."""

import contextlib
import http.client
import signal
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import NamedTuple

import completions
from driver import Json
from driver.host import processes_in, send
from driver.manifests import GROUP, RUN, one, pod_templates
from driver.waiting import WAIT_SECONDS
from sample_job import SampleJob
from serving import Serving

LABELS = {"no label": {}, "first label": {GROUP: "serving"}, "both labels": {GROUP: "serving", RUN: "torchrun"}}
WORKER_INDEX = "leaderworkerset.sigs.k8s.io/worker-index"
FAULTS = ("engine", "freeze", "cut", "update")
# How long a worker stays frozen or cut off, and how long no request may fail before a fault counts as over.
FAULT_SECONDS, CALM_SECONDS = 30, 8
REJOIN_SECONDS = 3
AGENT_PORT = "7946"


class Cost(NamedTuple):
    failed_requests: float
    # From the fault until all replicas are in the Service for good, and no further request fails.
    return_seconds: float


class ModelServer(Serving):
    name = "llm"
    start_seconds = 1200

    def __init__(self, job: SampleJob, objects: list[Json], labels: Json, replicas: int) -> None:
        """Submits the objects. Faults hit the last replica, with which an update begins too."""
        super().__init__(job)
        self.replicas, self.leader = replicas, f"{self.name}-{replicas - 1}"
        one(objects, "LeaderWorkerSet")["spec"]["replicas"] = replicas
        for template in pod_templates(objects):
            template["metadata"]["labels"] = dict(labels)
        job.apply(objects)

    def address(self) -> str:
        return str(self.job.pod(self.leader)["status"]["podIP"])

    def signal(self, number: signal.Signals, program: str) -> None:
        pids = processes_in(self.job.pod(self.leader)["metadata"]["uid"], program)
        assert pids, f"{self.leader} runs no {program}"
        send(number, pids)

    def kill_engine(self) -> None:
        self.signal(signal.SIGKILL, "VLLM::Engine")

    def programs(self) -> set[int]:
        """The processes of the servers in all pods."""
        pods = [pod["metadata"]["uid"] for pod in self.job.pods()]
        return {pid for uid in pods for name in ("python", "vllm", "VLLM") for pid in processes_in(uid, name)}

    def _agents(self, worker_only: bool = False) -> list[int]:
        pods = [pod["metadata"] for pod in self.job.pods()]
        chosen = [pod for pod in pods if not worker_only or pod["labels"][WORKER_INDEX] != "0"]
        agents = [pid for pod in chosen for pid in processes_in(pod["uid"], "java")]
        assert len(agents) == len(chosen)
        return agents

    def stall_agents(self, seconds: float, worker_only: bool = False) -> None:
        agents = self._agents(worker_only)
        send(signal.SIGSTOP, agents)
        try:
            time.sleep(seconds)
        finally:
            send(signal.SIGCONT, agents)

    @contextlib.contextmanager
    def agents_port_blocked(self) -> Iterator[None]:
        """The servers' traffic passes, and so does that with the operator."""
        leaders = [f"{self.name}-{replica}" for replica in range(self.replicas)]
        with contextlib.ExitStack() as faults:
            for leader in leaders:
                faults.callback(self.job.cluster.heal, self.job.fault("cut", leader, "--tcp-port", AGENT_PORT))
            yield

    def kill_agents(self) -> None:
        """Returns when new agents answer in all pods."""
        send(signal.SIGKILL, self._agents())

        def answers(address: str) -> bool:
            connection = http.client.HTTPConnection(address, 7118, WAIT_SECONDS)
            with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connection):
                connection.request("GET", "/healthz")
                return connection.getresponse().status == 200
            return False

        self.job.until("new agents", lambda: all(answers(pod["status"]["podIP"]) for pod in self.job.pods()))
        # The agents meet again in this pause. Otherwise several deaths would be one long absence.
        time.sleep(REJOIN_SECONDS)

    def ask(self, tokens: int = 1) -> Future[bool]:
        """Sends one request to the leader."""
        pool = ThreadPoolExecutor(1)
        answer = pool.submit(completions.completes, self.address(), tokens, WAIT_SECONDS)
        pool.shutdown(wait=False)
        return answer

    def start_completions(self, per_second: int, timeout_seconds: int) -> None:
        self.timeout_seconds = timeout_seconds
        self.start_requests(completions.__file__, str(per_second), str(timeout_seconds))

    def outage_of_worker(self, fault: str) -> tuple[int, float, float]:
        """Needs steady requests. Returns how many fail, and when the replica answers and is back in its Service."""
        since = self.job.fault(fault, f"{self.leader}-1", f"--for={FAULT_SECONDS}s").at
        # A request of the test's own would be what the server waits for, so it comes only near the fault's end.
        time.sleep(max(0, since + FAULT_SECONDS - 2 - time.time()))
        assert self.ask().result()
        answered = time.time()
        self.until_ready(self.replicas)
        failed = self.failed_requests(since - self.timeout_seconds, time.time() + CALM_SECONDS)[0]
        states = self.endpoints(since)
        returns = [at for (_, before), (at, _) in zip(states, states[1:]) if len(before) < self.replicas]
        return failed, answered - since, max([since, *returns]) - since

    def cost_of(self, fault: str) -> Cost:
        """Needs steady requests. An update also meets one request of 100 tokens."""
        since = ended = time.time()
        aborted = False
        if fault == "engine":
            self.kill_engine()
            self.job.until("the replica to leave", lambda: self.left_after(self.replicas - 1, since))
        elif fault == "update":
            under_way = self.ask(100)
            self.begin_update()
            aborted = not under_way.result()
            self.until_updated(self.replicas)
        elif fault == "lasting cut":
            old = self.job.pod(self.leader)["metadata"]["uid"]
            since = self.job.fault("cut", f"{self.leader}-1").at

            def is_recreated() -> bool:
                return all(pod["metadata"]["uid"] != old for pod in self.job.pods())

            self.job.until("the controller to recreate the replica", is_recreated, self.start_seconds, poll_seconds=2)
        else:
            since = self.job.fault(fault, f"{self.leader}-1", f"--for={FAULT_SECONDS}s").at
            ended = since + FAULT_SECONDS

        def returned_at() -> float:
            states = self.endpoints(since)
            returns = [at for (_, before), (at, _) in zip(states, states[1:]) if len(before) < self.replicas]
            last = max([ended, *returns, *(at for at, answered in self.outcomes() if not answered)])
            is_calm = time.time() > last + self.timeout_seconds + CALM_SECONDS
            return last if is_calm and len(states[-1][1]) == self.replicas else 0

        returned = self.job.until("all replicas to serve", returned_at, self.start_seconds, poll_seconds=1)
        return Cost(self.failed_requests(since - 1, returned + 1)[0] + aborted, round(returned - since, 1))
