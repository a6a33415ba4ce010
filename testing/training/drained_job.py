"""A job on the embedded cluster whose pods are evicted, and the checks of one drain."""

from collections import Counter
from typing import Any

import checker
from cluster_job import ClusterJob
from driver import Json

# Keeps an evicted pod until its exit code has been read, as the finalizer of a Job does.
FINALIZER = "fusebox.dev/test"


class DrainedJob(ClusterJob):
    def _spec(self, index: int) -> Json:
        spec = super()._spec(index)
        if index == 1:
            # This pod is out of the roster before its SIGTERM, so the other members have to end the epoch.
            spec["containers"][0]["lifecycle"] = {"preStop": {"sleep": {"seconds": 3}}}
        return spec | {"terminationGracePeriodSeconds": 90}

    def drain(self, index: int, replaces_at_once: bool) -> int:
        """Evicts a pod, as kubectl drain does, and replaces it at once or after its end. Returns its exit code."""
        pod = self.pods[index]
        self.driver.patch(f"pod/{pod}", metadata={"finalizers": [FINALIZER]})
        try:
            self.driver.evict(pod)
            if replaces_at_once:
                self.pods[index] = self.create_pod(index)
            end = self.until(f"{pod} to end", lambda: self._container(pod)["state"].get("terminated"))
        finally:
            self.driver.patch(f"pod/{pod}", metadata={"finalizers": []})
        if not replaces_at_once:
            self.pods[index] = self.create_pod(index)
        return end["exitCode"]

    def until_resumed(self, after_epoch: int) -> int:
        """Returns the epoch. It fails as soon as a container of the job has ended."""

        def resumed_epoch() -> int:
            self.assert_none(self._ended_containers())
            epoch = self.training_epoch()
            return epoch if epoch > after_epoch else 0

        return self.until(f"all ranks to train in an epoch after {after_epoch}", resumed_epoch)

    def drain_violations(self, epoch: int, next_epoch: int) -> list[str]:
        """Checks that each program got one SIGTERM and saved after it, and that the next epoch lost no step."""
        lines = self.events(epoch)
        signals = Counter((line.pod, line.process) for line in lines if line.what == "signal")
        found = [f"{rank} got {count} SIGTERMs" for (_, rank), count in signals.items() if count > 1]
        unsignalled = {line.pod for line in lines} - {pod for pod, _ in signals}
        found += [f"no rank of {pod} got SIGTERM" for pod in sorted(unsignalled)]
        order = [line.what for line in lines if line.what in ("signal", "saving")]
        if "saving" not in order or order[0] != "signal":
            found.append(f"epoch {epoch} did not save after the signal")
        last, loaded = self.last_step(epoch), self.loaded_step(next_epoch)
        if loaded != last:
            found.append(f"epoch {epoch} ended at step {last}, but epoch {next_epoch} loaded step {loaded}")
        found += [f"fusebox-run sent SIGKILL in {pod}" for pod in self.pods if "sending SIGKILL" in self.output(pod)]
        return found + checker.violations(self.events())

    def last_step(self, epoch: int) -> int:
        return max(line.value for line in self.events(epoch) if line.what == "step")

    def loaded_step(self, epoch: int) -> int:
        return next(line.value for line in self.events(epoch) if line.what == "loaded")

    def _ended_containers(self) -> list[str]:
        return [
            f"the container of {pod['metadata']['name']} has ended: {status['state']}, before {status['lastState']}"
            for pod in self.driver.pods()
            for status in pod["status"].get("containerStatuses", [])
            if pod["metadata"]["name"] in self.pods and (status["restartCount"] or "terminated" in status["state"])
        ]

    def _container(self, pod: str) -> dict[str, Any]:
        return self.driver.pod(pod)["status"]["containerStatuses"][0]
