"""One job of the measurement: its pods, and what Fusebox and its own log have said about it."""

import time
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from statistics import mean

from driver import Job, Json
from driver.host_pods import group_of, host_spec
from driver.manifests import FUSEBOX_RUN, PATIENT, true_condition

RANKS, CULPRIT = 3, 1
FAULTS = ["slow-rank", "slow-link"]
INNOCENT = ["uneven-batches", "uneven-stages", "logging-rank", "evaluation"]
LINK_KILOBITS = 4000
_GAUGE = "fusebox_failuregroup_slowdown_ratio"
_SLOWER = ("JobSlower", "MemberStraggles")


@dataclass
class PacedJob:
    """All jobs share one namespace. Times are on the wall clock."""

    driver: Job
    case: str
    run: int
    # When the gauge of the alert first had a value for this job.
    alerted_at: float | None = field(default=None, init=False)

    @property
    def name(self) -> str:
        return f"{self.case}-{self.run}"

    def pod(self, rank: int) -> str:
        return f"{self.name}-{rank}"

    def start(self, python: Path) -> None:
        program = ["python3", "/job/train.py", self.case, str(self.run)]
        command = [FUSEBOX_RUN, "--torchrun", "--watch-ranks", "--restarts=0", "--", *program]
        folders = {"/job": Path(__file__).resolve().parent / "programs", "/shared": self.driver.folder}
        specs = [host_spec(command, folders, python) | {"restartPolicy": "Never"} for _ in range(RANKS)]
        self.driver.apply(group_of(self.name, specs, detection=PATIENT))

    def limit_links(self) -> None:
        for rank in range(RANKS if self.case == "slow-link" else 0):
            self.driver.limit_rate(self.pod(rank), LINK_KILOBITS)

    def halve_link(self) -> None:
        if self.case == "slow-link":
            self.driver.limit_rate(self.pod(CULPRIT), LINK_KILOBITS // 2)

    def note_alert(self, metrics: dict[str, float]) -> None:
        if not self.alerted_at and any(each.startswith(_GAUGE) and f'"{self.name}"' in each for each in metrics):
            self.alerted_at = time.time()

    def step_seconds(self, since: float, until: float) -> float:
        """The mean, by the program's own log."""
        steps = [line.at for line in self.driver.logs.lines("step", self.pod(0), "app", since) if line.at < until]
        if len(steps) < 2:
            raise ChildProcessError(f"{self.name} has made no steps; see {self.driver.folder}")
        return mean(later - earlier for earlier, later in pairwise(steps))

    def has_reason(self) -> bool:
        """Whether its conditions have ever called it slower."""
        conditions = (true_condition(group, "ApplicationProgressing") for _, group in self._versions())
        return any(condition["reason"] in _SLOWER for condition in conditions if condition)

    def is_compared(self) -> bool:
        """Whether Fusebox knows its usual pace, without which its silence would prove nothing."""
        return "usualMicroseconds" in _pace(self._versions()[-1][1])

    def named_ranks(self) -> list[int]:
        pods = {each["pod"] for _, group in self._versions() for each in _pace(group).get("suspects", [])}
        return [rank for rank in range(RANKS) if self.pod(rank) in pods]

    def writes(self, since: float) -> tuple[int, int]:
        """The writes of its status since that time: all, and those that changed the pace."""
        pairs = [(before, after) for (_, before), (at, after) in pairwise(self._versions()) if at > since]
        return len(pairs), sum(_pace(before) != _pace(after) for before, after in pairs)

    def _versions(self) -> list[tuple[float, Json]]:
        return [(each.at, each.object) for each in self.driver.history if each.object["metadata"]["name"] == self.name]


def _pace(group: Json) -> Json:
    return dict(group.get("status", {}).get("pace", {}))
