"""Four pods that run job/lockstep.py under fusebox-run on the embedded cluster, and the faults that they can have."""

import contextlib
import itertools
from collections.abc import Iterator
from pathlib import Path

from driver import Cluster, Job, Json
from driver.host_pods import group_of, host_spec
from driver.manifests import FUSEBOX_RUN, QUICK

SIZE = 4


class LockstepJob(Job):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, "dashboard")
        self.key = f"{self.namespace}/trainer"
        # Successive faults hit different pods, so that a page cannot pass with the name from the fault before.
        self.victims = itertools.cycle(f"trainer-{rank}" for rank in reversed(range(SIZE)))
        command = [FUSEBOX_RUN, "--torchrun", "--", "python3", "/job/lockstep.py"]
        spec = host_spec(command, {"/job": Path(__file__).with_name("job")})
        self.apply(group_of("trainer", [spec] * SIZE, detection=QUICK))

    def until_true(self, name: str) -> Json:
        """Waits for a condition of the group, with all members healthy, and returns the status."""
        self.until(f"the condition {name}", lambda: self.group_is(name, healthy=SIZE))
        return self.status()

    def until_named(self, pod: str, after: float) -> float:
        """The time of the first status after that time whose hang or newest incident names the pod."""

        def names(status: Json) -> bool:
            causes = [each["cause"] for each in status.get("incidents", [])[:1]]
            return pod in status.get("hang", {}).get("pods", []) or any(pod in each.split("(")[0] for each in causes)

        def times() -> list[float]:
            return [at for at, _, group in self.history if at > after and names(group["status"])]

        return self.until(f"a status that names {pod}", times)[0]

    @contextlib.contextmanager
    def broken(self, kind: str, pod: str) -> Iterator[None]:
        """A hang, or a fault of the embedded cluster, for the time of the block."""
        with contextlib.ExitStack() as cleanup:
            if kind == "hang":
                self.shell(pod, "touch /tmp/hang")
                cleanup.callback(self.shell, pod, "rm /tmp/hang")
            else:
                self.fault(kind, pod)
                cleanup.callback(self.cluster.heal)
            yield

    def crash(self, pod: str, error: str) -> None:
        self.shell(pod, 'printf %s "$0" >/tmp/error && mv /tmp/error /tmp/crash', error)
