"""Turns what was seen during a fault into figures, and the figures of several runs into table cells. Pure."""

import statistics
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import NamedTuple

from driver import Json
from driver.api import Change
from driver.manifests import true_condition

# By column. None is for something that did not happen during the run.
Figures = dict[str, float | None]
FAILED, LASTING, ERRORS = "failed requests", "failed on lasting connections", "errors for"
ON_NEW_PORTS = "on new ports for"
LEFT, BACK, ELSEWHERE = "left after", "back after the heal", "runs elsewhere after"
MARKED, RESTARTED = "pods marked", "pods restarted or replaced"
CLIENT_COLUMNS = [FAILED, LASTING, ERRORS, ON_NEW_PORTS, LEFT, BACK, ELSEWHERE, MARKED, RESTARTED]
WAY_COLUMNS = ["fault to verdict", "to mark", "to EndpointSlice", "to last error on a new port"]


class Request(NamedTuple):
    began_at: float
    answered: bool
    # The client's own port.
    port: int


class Observed(NamedTuple):
    """All times are seconds on the wall clock."""

    fault_at: float
    healed_at: float | None
    ended_at: float
    # The pods that the fault has hit, as they were before it.
    victims: list[Json]
    requests: list[Request]
    # The Service's ready endpoints at the fault, and after each change.
    endpoints: list[tuple[float, set[str]]]
    pods: list[Change]
    incidents: list[Json]


def first(times: Iterable[float]) -> float | None:
    return min(times, default=None)


def between(earlier: float | None, later: float | None) -> float | None:
    return None if earlier is None or later is None else later - earlier


def has_mark(pod: Json) -> bool:
    reasons = {each.get("reason") for each in pod["status"].get("conditions", []) if each["type"] == "Ready"}
    return bool(reasons & {"FuseboxPodSilent", "FuseboxCheckFailed"})


def restarts(pod: Json) -> int:
    return sum(each["restartCount"] for each in pod["status"].get("containerStatuses", []))


def verdict_at(incident: Json) -> float:
    """When the first agent was notified; without that point, when the operator learnt of the burn."""
    points: dict[str, int] = {point["event"]: point["milliseconds"] for point in incident.get("timeline", [])}
    recorded = points.get("Recorded", 0)
    learnt = datetime.fromisoformat(incident["at"].replace("Z", "+00:00")).timestamp()
    return learnt - (recorded - points.get("FirstNotified", recorded)) / 1000


def figures(seen: Observed) -> Figures:
    victims = {pod["metadata"]["name"] for pod in seen.victims}
    failures = [each for each in seen.requests if not each.answered and seen.fault_at <= each.began_at < seen.ended_at]
    failed = [each.began_at for each in failures]
    # When a client takes the port of an unanswered connection again, conntrack sends it to the same pod as before.
    on_new_ports = {each.port: each.began_at for each in sorted(failures, reverse=True)}.values()
    changes = [change for change in seen.pods if seen.fault_at <= change.at < seen.ended_at]
    endpoints = [(at, pods) for at, pods in seen.endpoints if at < seen.ended_at]
    marks: dict[str, float] = {}
    for at, _, pod in changes:
        if has_mark(pod):
            marks.setdefault(pod["metadata"]["name"], at)
    marked = max(marks[name] for name in victims) if victims <= marks.keys() else None
    left = first(at for at, pods in endpoints if not victims & pods)
    back = first(at for at, pods in endpoints if left and at > max(left, seen.healed_at or 0) and victims <= pods)
    verdict = first(at for at in map(verdict_at, seen.incidents) if at >= seen.fault_at)
    before = {change.object["metadata"]["uid"]: change.object for change in seen.pods if change.at < seen.fault_at}
    new = [change for change in changes if change.object["metadata"]["uid"] not in before]
    lost_nodes = {pod["spec"]["nodeName"] for pod in seen.victims}
    moved = (at for at, _, pod in new if true_condition(pod, "Ready") and pod["spec"]["nodeName"] not in lost_nodes)
    restarted = {
        uid
        for _, _, pod in changes
        if (uid := pod["metadata"]["uid"]) in before
        and (restarts(pod) > restarts(before[uid]) or "deletionTimestamp" in pod["metadata"])
    }
    way = [seen.fault_at, verdict, marked, left, max(on_new_ports, default=None)]
    return {
        FAILED: len(failed),
        ERRORS: max(failed, default=seen.fault_at) - seen.fault_at,
        ON_NEW_PORTS: max(on_new_ports, default=seen.fault_at) - seen.fault_at,
        LEFT: between(seen.fault_at, left),
        BACK: between(seen.healed_at, back),
        ELSEWHERE: between(seen.fault_at, first(moved)),
        MARKED: len(marks),
        RESTARTED: len(restarted),
    } | dict(zip(WAY_COLUMNS, map(between, way[:-1], way[1:], strict=True)))


def cell(runs: Sequence[Figures], column: str) -> str:
    """The median, and the range. A run in which it did not happen counts as the slowest."""
    values = sorted(float("inf") if (value := run.get(column)) is None else value for run in runs)
    low, middle, high = (
        "-" if value == float("inf") else f"{round(value, 2):g}"
        for value in (values[0], statistics.median(values), values[-1])
    )
    return middle if low == high else f"{middle} ({low} to {high})"
