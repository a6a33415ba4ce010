"""Draws the faults of a run from a seed."""

import random
from dataclasses import dataclass

PODS = 3
KINDS = (
    "kill process",
    "raise exception",
    "kill pod",
    "delete pod",
    "evict pod",
    "freeze pod",
    "cut node",
    "kill agent",
    "stop agent",
)
RESTART_A_CONTAINER = ("kill pod", "kill agent")
REPLACE_THE_POD = ("delete pod", "evict pod")


@dataclass(frozen=True)
class Fault:
    kind: str
    # The index of the pod that it hits, which is also that of the node.
    pod: int
    # The kind of process that "kill process" hits, and which of the pod's two ranks a fault of one process hits.
    process: str = "rank"
    local_rank: int = 0
    # How long the job trains before the fault.
    delay_seconds: float = 0
    # How long a freeze, a cut or a stop goes on after another pod has reacted to it.
    hold_seconds: float = 0


def draw(seed: str, count: int) -> list[Fault]:
    """Every nine faults hold each kind once.

    The kubelet waits 10 s before a container's second restart, and twice as long before each further one. So a kill
    hits one of the pods with the fewest restarts, and a deletion or an eviction one of those with the most.
    """
    generator = random.Random(seed)
    kinds: list[str] = []
    while len(kinds) < count:
        kinds += generator.sample(KINDS, len(KINDS))
    restarts = [0] * PODS
    faults = []
    for kind in kinds[:count]:
        pods = generator.sample(range(PODS), PODS)
        pod = pods[0]
        if kind in RESTART_A_CONTAINER:
            pod = min(pods, key=restarts.__getitem__)
            restarts[pod] += 1
        elif kind in REPLACE_THE_POD:
            pod = max(pods, key=restarts.__getitem__)
            restarts[pod] = 0
        process = generator.choice(["rank", "rank", "torchrun", "loader"])
        # The longer hold outlasts the fence time, and the shorter one ends while rank 0 saves.
        hold_seconds = generator.choice([0, 0, 12]) + generator.uniform(0, 2)
        faults.append(Fault(kind, pod, process, generator.randrange(2), generator.uniform(0, 3), hold_seconds))
    return faults
