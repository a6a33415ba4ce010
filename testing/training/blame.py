"""Checks that the incident of a fault names the pod that was hit, and no other."""

import re
from dataclasses import dataclass
from typing import Any

POD_NAME = re.compile(r"train-\d+-\d+")
# After these faults the pod's supervisor can report its command's error.
HIT_THE_COMMAND = ("kill process", "raise exception")


@dataclass(frozen=True)
class Blame:
    kind: str
    title: str
    hit: str
    # The fields of the incident; empty if absent.
    cause: str
    first_error: str
    # The pods that a log names as the first error, or that have accepted a charge for the epoch.
    in_logs: frozenset[str]

    @classmethod
    def of(
        cls, kind: str, title: str, hit: str, epoch: int, incidents: list[dict[str, Any]], logs: dict[str, str]
    ) -> Blame:
        incident = next((one for one in incidents if one["epoch"] == epoch), {})
        named = re.findall(rf"epoch {epoch} (?:may have )?ended because (\S+) failed first", "\n".join(logs.values()))
        charged = [pod for pod, log in logs.items() if f"this pod's command caused the end of epoch {epoch}:" in log]
        first_error = incident.get("firstError", {}).get("pod", "")
        return cls(kind, title, hit, incident.get("cause", ""), first_error, frozenset(named + charged))

    def mistakes(self) -> list[str]:
        found = []
        if set(POD_NAME.findall(self.cause)) != {self.hit} or self.cause.startswith("Unclear"):
            found.append(f"the incident's cause is '{self.cause}'")
        if self.first_error != self.hit and (self.first_error or self.kind in HIT_THE_COMMAND):
            found.append(f"the incident's firstError.pod is '{self.first_error}'")
        if others := sorted(self.in_logs - {self.hit}):
            found.append(f"the logs blame {', '.join(others)}")
        return found

    def summary(self) -> str:
        return f"{'WRONG' if self.mistakes() else 'right'} | {self.first_error or '-'} | {self.cause}"


def table(blames: list[Blame]) -> str:
    rows = [f"{one.title} | {one.summary()}" for one in blames]
    right = sum(not one.mistakes() for one in blames)
    return "\n".join(["fault | blame | firstError.pod | cause", *rows, f"{right} of {len(blames)} name the pod hit"])
