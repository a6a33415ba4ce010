"""The measured job: a PyTorch sample, adapted to the embedded cluster, and what its logs say."""

import argparse
import re
from pathlib import Path

from driver import Cluster, Job, until
from driver.host_pods import use_host_python
from driver.manifests import QUICK, headless_service, one, pod_specs

RANKS = 4
# Statements that train.py gets, each after the line that is its key. The sample itself logs only every 100th step.
MARKS = {
    'dist.init_process_group("gloo")': 'first = True; print("ranks connected", flush=True)',
    "step += 1": 'first = first and print("first step", flush=True)',
}
WITHOUT = (
    "RANK=$JOB_COMPLETION_INDEX WORLD_SIZE=4 MASTER_ADDR=train-0.train MASTER_PORT=29500 exec python3 /train/train.py"
)
START = "fusebox-run: rank"


class MeasuredJob(Job):
    def __init__(self, options: argparse.Namespace) -> None:
        super().__init__(Cluster(), "pytorch", fusebox=not options.without)
        self.cleanup.callback(self.cluster.heal)
        self._options = options

    def start(self) -> None:
        """Returns when four ranks train."""
        options = self._options
        objects = self.cluster.read(options.samples / f"pytorch{'-statefulset' * options.stateful_set}.yaml")
        group, program, (pod,) = (
            one(objects, "FailureGroup")["spec"],
            one(objects, "ConfigMap")["data"],
            pod_specs(objects),
        )
        group["remediation"] |= {"maxActions": 1000, "minIntervalSeconds": 0}
        if options.compare:
            # Otherwise the first step may be that of an epoch without the killed pod.
            group["minMembers"] = RANKS
        else:
            # With patient settings, a run with a frozen pod or a lost node would take minutes.
            group["detection"] = QUICK
        load = f"from transformers import AutoModel; AutoModel.from_pretrained({options.transformers!r})"
        for line, added in (MARKS | ({"import torch": load} if options.transformers else {})).items():
            program["train.py"] = program["train.py"].replace(f"{line}\n", f"{line}; {added}\n")
        command = pod["containers"][0]["command"]
        command[-3:-1] = [*["--warm"] * options.warm, "--", "python3"]
        if options.without:
            command[:], pod["subdomain"] = ["sh", "-c", WITHOUT], "train"
            objects.append(headless_service("train"))
            objects[-1]["spec"]["publishNotReadyAddresses"] = True
        use_host_python(pod, Path(options.python).parent)
        self.apply(objects, {"pod-security.kubernetes.io/enforce": "privileged"})
        self.until("four ranks to train", lambda: self.whole(0))

    def first_times(self, after: float, *texts: str) -> list[float]:
        """When each pod first logged one of these texts."""
        lines = reversed(self.logs.lines(container="train", after=after))
        return list({line.pod: line.at for line in lines if any(text in line.text for text in texts)}.values())

    def last_time(self, after: float, before: float, text: str) -> float:
        return max(line.at for line in self.logs.lines(text, container="train", after=after) if line.at <= before)

    def begun(self, after: float) -> dict[str, tuple[float, int, float]]:
        """For each pod that restarted after that time: its first step's time, its world size, and its start time."""
        found: dict[str, tuple[float, int, float]] = {}
        starts, containers = {}, set()
        for line in self.logs.lines(container="train"):
            # A new container is a new start, also without fusebox-run.
            if START in line.text or (line.uid, line.restarts) not in containers:
                containers.add((line.uid, line.restarts))
                starts[line.pod] = line.at
                found.pop(line.pod, None)
            if starts[line.pod] > after and (step := re.match(r"step .* of (\d+),", line.text)):
                found.setdefault(line.pod, (line.at, int(step[1]), starts[line.pod]))
        return found

    def whole(self, after: float) -> float | None:
        """When the last of four ranks that know of each other began."""
        ready = [at for at, ranks, _ in self.begun(after).values() if ranks == RANKS]
        return max(ready) if len(ready) >= RANKS else None

    def close(self) -> None:
        """Returns when the pods are gone, so that they take no CPU from the next run."""
        super().close()
        until("the pods to end", lambda: not self.pods())
