"""What Fusebox leaves on a Node: its taint, the mark that says whose taint it is, and the record of failures."""

import json
from collections.abc import Callable
from contextlib import suppress

from . import api
from .manifests import Json
from .waiting import until

TAINT, MARK, RECORD = "fusebox.dev/unreachable", "fusebox.dev/cordoned-by", "fusebox.dev/record"
# The taint's effects on a closed node, and on one that is only the last choice.
CLOSED, AVOIDED = "NoSchedule", "PreferNoSchedule"


def read(name: str) -> Json:
    return dict(api.request("GET", f"/api/v1/nodes/{name}"))


def annotations(node: Json) -> Json:
    return dict(node["metadata"].get("annotations", {}))


def effects(node: Json) -> list[str]:
    """The effects with which the node has Fusebox's taint."""
    return [taint["effect"] for taint in node["spec"].get("taints", []) if taint["key"] == TAINT]


def record(node: Json) -> list[Json]:
    """The entries, newest first."""
    return list(json.loads(annotations(node).get(RECORD, "[]")))


def change(name: str, edit: Callable[[Json], None]) -> None:
    """Edits the Node in one write. When another write comes between, the API server refuses, and the edit is redone."""

    def is_written() -> bool:
        node = read(name)
        before = json.dumps(node)
        edit(node)
        with suppress(api.RefusedError):
            return json.dumps(node) == before or bool(api.request("PUT", f"/api/v1/nodes/{name}", node))
        return False

    until(f"the API server to accept a change of {name}", is_written)


def clear(name: str) -> None:
    """Removes all three, also without an operator. A record would outlive its test, and move the pods of the next."""

    def remove(node: Json) -> None:
        if effects(node):
            node["spec"]["taints"] = [taint for taint in node["spec"]["taints"] if taint["key"] != TAINT]
        for key in MARK, RECORD:
            node["metadata"].get("annotations", {}).pop(key, None)

    change(name, remove)


def clear_all() -> None:
    for node in api.request("GET", "/api/v1/nodes")["items"]:
        clear(node["metadata"]["name"])
