"""The vLLM sample under faults, and what each costs the clients of its Service."""

import signal
import time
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
FAULTS = ("engine", "freeze", "cut", "update")
# How long a worker stays frozen or cut off, and how long no request may fail before a fault counts as over.
FAULT_SECONDS, CALM_SECONDS = 30, 8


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

    def ask(self, tokens: int = 1) -> Future[bool]:
        """Sends one request to the leader."""
        pool = ThreadPoolExecutor(1)
        answer = pool.submit(completions.completes, self.address(), tokens, WAIT_SECONDS)
        pool.shutdown(wait=False)
        return answer

    def start_completions(self, per_second: int, timeout_seconds: int) -> None:
        self.timeout_seconds = timeout_seconds
        self.start_requests(completions.__file__, str(per_second), str(timeout_seconds))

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
            last = max([ended, *returns, *(at for at, answered in self._outcomes() if not answered)])
            is_calm = time.time() > last + self.timeout_seconds + CALM_SECONDS
            return last if is_calm and len(states[-1][1]) == self.replicas else 0

        returned = self.job.until("all replicas to serve", returned_at, self.start_seconds, poll_seconds=1)
        return Cost(self.failed_requests(since - 1, returned + 1)[0] + aborted, round(returned - since, 1))
