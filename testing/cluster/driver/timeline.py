"""What happened to a job, in the order of time. Pure."""

from collections import Counter
from collections.abc import Iterator

from .api import Change
from .logs import Line

Entry = tuple[float, str]


def of_groups(history: list[Change]) -> Iterator[Entry]:
    """Shows only what differs from the group's previous version."""
    before: dict[str, list[str]] = {}
    for at, change, group in history:
        name, status = group["metadata"]["name"], group.get("status", {})
        facts = [f"epoch {status['epoch']} {status.get('fuse', '')}"] if "epoch" in status else []
        facts += [f"{each['type']}={each['status']} ({each['reason']})" for each in status.get("conditions", [])]
        if news := [fact for fact in facts if fact not in before.get(name, [])] + ["deleted"] * (change == "DELETED"):
            yield at, f"group {name}: {', '.join(news)}"
        before[name] = facts


def of_events(events: list[Change]) -> Iterator[Entry]:
    for at, change, event in events:
        if change != "DELETED" and event.get("reason") not in ("Pulled", "Created", "Started"):
            yield at, f"event {event['involvedObject']['name']}: {event.get('reason')}: {event.get('message')}"


def of_logs(lines: list[Line], last_per_container: int) -> Iterator[Entry]:
    left = Counter((line.uid, line.container) for line in lines)
    for line in lines:
        if left[line.uid, line.container] <= last_per_container:
            yield line.at, f"{line.node} {line.pod}/{line.container}: {line.text}"
        left[line.uid, line.container] -= 1


def text(entries: list[Entry], began: float) -> str:
    return "\n".join(f"{at - began:8.2f} s  {what}" for at, what in sorted(entries, key=lambda entry: entry[0]))
