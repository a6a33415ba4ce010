"""The faults, and the setups with their settings."""

from dataclasses import dataclass

PODS, RANKS_PER_POD = 3, 2
# The longest wait for all ranks to train again.
LIMIT_SECONDS = 180
KILLED_RANK, KILLED_POD, LOST_NODE, FROZEN_POD, BAD_NODE, HANG = FAULTS = (
    "killed-rank",
    "killed-pod",
    "lost-node",
    "frozen-pod",
    "bad-node",
    "hang",
)
LONG_SAVE = "long-save"


@dataclass(frozen=True)
class Settings:
    """The defaults are those of deploy/samples/jobset.yaml, and the collective timeout of NCCL."""

    fusebox: bool = False
    # The file in deploy/samples with the JobSet, and with its profile if it has one.
    sample: str = "jobset.yaml"
    # Whether the sample has the option --warm.
    warm: bool = False
    restart_strategy: str = "Recreate"
    max_restarts: int = 100
    collective_timeout_seconds: int = 600
    grace_seconds: int = 10
    # torchrun forks its workers, which then need not import PyTorch again.
    forked_workers: bool = False
    # A node gets the taint out-of-service as soon as it is NotReady, as from a fencing operator without any delay.
    fencing: bool = False
    # The kubelet restarts the pod's containers when the agent does not answer for three seconds.
    liveness_probe: bool = False


@dataclass(frozen=True)
class Setup:
    name: str
    title: str
    settings: Settings
    # For how long the job is expected to wait after each fault before it restarts. Only the planning uses it.
    idle_seconds: dict[str, float]

    def never_recovers(self, fault: str) -> bool:
        """Whether no recovery is expected within the limit."""
        return self.idle_seconds.get(fault, 0) >= LIMIT_SECONDS


def _tuned(strategy: str) -> Settings:
    return Settings(
        restart_strategy=strategy,
        max_restarts=30,
        collective_timeout_seconds=65,
        grace_seconds=1,
        forked_workers=True,
        fencing=True,
        liveness_probe=strategy == "InPlaceRestart",
    )


_WAITS_FOR_TIMEOUTS: dict[str, float] = dict.fromkeys((LOST_NODE, FROZEN_POD, HANG), LIMIT_SECONDS)
SETUPS = [
    Setup("fusebox", "Fusebox, unattended", Settings(fusebox=True), {LOST_NODE: 28, FROZEN_POD: 40, HANG: 120}),
    Setup(
        "fusebox-tuned",
        "Fusebox, tuned",
        Settings(
            fusebox=True,
            sample="tuned.yaml",
            warm=True,
            liveness_probe=True,
            max_restarts=30,
            grace_seconds=1,
            forked_workers=True,
        ),
        {LOST_NODE: 25, FROZEN_POD: 3, HANG: 15},
    ),
    Setup("jobset", "JobSet", Settings(max_restarts=10), _WAITS_FOR_TIMEOUTS),
    Setup(
        "in-place",
        "JobSet in place",
        Settings(restart_strategy="InPlaceRestart", max_restarts=10),
        _WAITS_FOR_TIMEOUTS | {BAD_NODE: LIMIT_SECONDS},
    ),
    Setup("jobset-tuned", "JobSet, tuned", _tuned("Recreate"), {LOST_NODE: 52, FROZEN_POD: 65, HANG: 65}),
    Setup(
        "in-place-tuned",
        "JobSet in place, tuned",
        _tuned("InPlaceRestart"),
        {LOST_NODE: 60, FROZEN_POD: 3, HANG: 65, BAD_NODE: LIMIT_SECONDS},
    ),
]
