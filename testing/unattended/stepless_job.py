"""A JobSet that runs programs/stepless.py, and its lost time by the program's log and by Fusebox.

Its gradients use a second address of each pod, which the agents watch as little as InfiniBand.
"""

import itertools
import json
import shutil
import time
from pathlib import Path

from cluster_job import MOUNTED_SOURCES, pod_spec
from driver import ROOT, Job, Json
from driver.manifests import FUSEBOX_API, GROUP, manifest, pod_templates
from workloads import Workload

GRACE_SECONDS = 10
PROGRAM = Path(__file__).resolve().parent / "programs/stepless.py"
STATIC = f"python3 /shared/{PROGRAM.name}"
C10D = f"torchrun --rdzv-backend=c10d --rdzv-endpoint=train-workers-0-0.train:29400 /shared/{PROGRAM.name}"
# A node hands out the addresses of its subnet from the lowest on.
_ADD_ADDRESS = "busybox ip address add ${POD_IP%.*}.$((254 - ${POD_IP##*.} % 32))/32 dev eth0 label eth0:1"
# Ten seconds of two ranks, after which the agents know that the work has begun.
_STEADY_STEPS = 80
_PAGE_FIGURES = f"""
import {{ goodput, lostMilliseconds }} from "{(ROOT / "plugin/page/static/model/life.js").as_uri()}";
const status = JSON.parse(process.argv[1]), now = Date.now();
console.log(JSON.stringify([lostMilliseconds(status, now) / 1000, goodput(status, now)]));
"""


class SteplessJob:
    """Times are seconds on the wall clock."""

    def __init__(self, driver: Job, workload: Workload) -> None:
        self.driver, self._workload = driver, workload
        self._log = driver.folder / "log.jsonl"

    def start(self, lifeless_seconds: int = 0, command: str = C10D) -> None:
        """Returns when the job trains. With a limit, its profile extends `unattended`."""
        shutil.copy(PROGRAM, self.driver.folder)
        objects = self._workload.objects(self.driver.folder)
        (template,) = pod_templates(objects)
        template["spec"]["terminationGracePeriodSeconds"] = GRACE_SECONDS
        (container,) = template["spec"]["containers"]
        container["command"] = command.split()
        next(each for each in container["env"] if each["name"] == "GLOO_SOCKET_IFNAME")["value"] = "eth0:1"
        container["env"].append({"name": "PYTHONPATH", "value": MOUNTED_SOURCES})
        rights = {"capabilities": {"add": ["NET_ADMIN"]}}
        template["spec"]["initContainers"] = [
            container | {"name": "address", "command": ["sh", "-c", _ADD_ADDRESS], "securityContext": rights}
        ]
        if lifeless_seconds:
            template["metadata"]["labels"][GROUP] = "impatient"
            spec = {"extends": "unattended", "detection": {"hang": {"burnWhenLifelessAfterSeconds": lifeless_seconds}}}
            objects.insert(0, manifest(FUSEBOX_API, "FailureGroupProfile", "impatient", **spec))
        self.driver.apply(objects)
        self.until_training(after=0)

    def add_polls(self, ranks: int) -> None:
        """Returns when a pod outside the job polls its store like that many ranks."""
        store = (self.driver.folder / "store").read_text(encoding="utf-8").split()
        command = ["python3", f"{MOUNTED_SOURCES}/polling_ranks.py", *store, str(ranks)]
        spec = pod_spec(command, self.driver.folder, self._workload.torch)
        self.driver.apply([manifest("v1", "Pod", "polls", restartPolicy="Never", **spec)])
        self.driver.until("the polls", lambda: self.driver.logs.lines("the polls begin"), poll_seconds=1)

    def times(self, what: str, after: float = 0) -> list[float]:
        lines = self._log.read_text(encoding="utf-8").split("\n")[:-1] if self._log.exists() else []
        return sorted(entry["at"] for entry in map(json.loads, lines) if entry["what"] == what and entry["at"] > after)

    def order(self, fault: str, rank: int) -> float:
        """Returns when the fault began."""
        before = time.time()
        (self.driver.folder / f"{fault}-{rank}").touch()
        return float(self.driver.until(f"rank {rank} to {fault}", lambda: self.times(fault, before))[0])

    def slow_down_starts(self) -> None:
        (self.driver.folder / "slow-start").touch()

    def pod_uids(self) -> set[str]:
        return {pod["metadata"]["uid"] for pod in self.driver.pods() if pod["status"]["phase"] == "Running"}

    def until_training(self, after: float) -> None:
        def is_calm() -> bool:
            ongoing = self.driver.status().get("timeLost", {}).get("ongoing")
            return not ongoing and bool(self.driver.group_is("ApplicationProgressing"))

        self.driver.until("steady steps", lambda: len(self.times("step", after)) >= _STEADY_STEPS, poll_seconds=1)
        if self.driver.fusebox:
            self.driver.until("the status to show progress", is_calm, seconds=60, poll_seconds=1)

    def standstill(self, fault: float) -> float:
        """Waits until the job trains again, and returns the longest time between two steps since the fault."""
        self.until_training(after=fault)
        return max(later - earlier for earlier, later in itertools.pairwise(self.times("step")) if later > fault)

    def plugin(self, command: str) -> Json:
        output = self.driver.cluster.kubectl("fusebox", command, "-n", self.driver.namespace, "-o", "json")
        (group,) = json.loads(output)["groups"]
        return dict(group)

    def page(self) -> list[float]:
        """The time lost and the goodput, as the dashboard's code computes them from the status."""
        status = json.dumps(self.driver.status())
        return list(json.loads(self.driver.cluster.output("node", "--input-type=module", "-e", _PAGE_FIGURES, status)))

    def metric(self, name: str) -> float:
        label = f'namespace="{self.driver.namespace}"'
        series = self.driver.cluster.operator_metrics().items()
        return float(sum(value for key, value in series if key.startswith(f"fusebox_{name}{{") and label in key))
