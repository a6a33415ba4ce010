"""What the fake API server knows about objects: their kinds, selectors, tables and the patches of a FailureGroup."""

import re
from typing import Any

Object = dict[str, Any]

KINDS: dict[str, Object] = {
    f"{kind.lower()}s": {"apiVersion": version, "kind": kind}
    for version, kinds in {
        "v1": ["Pod", "Node", "Event", "Namespace", "ConfigMap"],
        "rbac.authorization.k8s.io/v1": ["ClusterRole"],
        "apps/v1": ["Deployment", "StatefulSet"],
        "batch/v1": ["Job"],
        "leaderworkerset.x-k8s.io/v1": ["LeaderWorkerSet"],
        "fusebox.dev/v1alpha1": ["FailureGroup", "FailureGroupProfile"],
    }.items()
    for kind in kinds
}


class Refusal(Exception):
    def __init__(self, code: int, reason: str, message: str, details: Object | None = None) -> None:
        self.status: Object = {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": code}
        self.status |= {"reason": reason, "message": message, "details": details or {}}

    @staticmethod
    def unknown_path() -> Refusal:
        return Refusal(404, "NotFound", "the server could not find the requested resource")


def discovery(path: str, state: Object) -> Object:
    groups = {"apps": "v1"} | ({"fusebox.dev": "v1alpha1"} if state["has_crd"] else {})
    if path == "/version":
        return {"major": "1", "minor": state["minor"], "gitVersion": f"v1.{state['minor'].rstrip('+')}.0"}
    if path == "/api":
        return {"kind": "APIVersions", "versions": ["v1"]}
    if path == "/apis":
        versions = {name: [{"groupVersion": f"{name}/{each}", "version": each}] for name, each in groups.items()}
        return {"kind": "APIGroupList", "groups": [{"name": name, "versions": versions[name]} for name in groups]}
    version = path.split("/", 2)[-1]
    if version not in ("v1", *map("/".join, groups.items())):
        raise Refusal.unknown_path()
    resources = [
        {"name": name, "kind": kind["kind"], "namespaced": name not in ("nodes", "namespaces"), "verbs": ["get"]}
        for name, kind in KINDS.items()
        if kind["apiVersion"] == version
    ]
    return {"kind": "APIResourceList", "groupVersion": version, "resources": resources}


def dry_run(query: dict[str, str], state: Object) -> Object:
    """A labelled pod as admission would leave it."""
    if query.get("dryRun") != "All":
        raise Refusal(400, "BadRequest", "the plugin must not create anything")
    injects = state["injects"] and int(state["minor"].rstrip("+")) >= 36
    return KINDS["pods"] | {"spec": {"initContainers": [{"name": "fusebox-agent"}] if injects else []}}


def is_selected(item: Object, namespace: str, name: str, query: dict[str, str]) -> bool:
    metadata = item["metadata"]
    requirements = filter(None, re.split(r",(?![^(]*\))", query.get("labelSelector", "")))
    fields = [term.split("=") for term in query.get("fieldSelector", "").split(",") if term]
    return (
        namespace in ("", metadata["namespace"])
        and name in ("", metadata["name"])
        and all(_field(item, path) == value for path, value in fields)
        and all(_meets(metadata["labels"], requirement) for requirement in requirements)
    )


def _field(value: Any, path: str) -> Any:
    for key in path.split("."):
        value = value.get(key, {})
    return value


def _meets(labels: dict[str, str], requirement: str) -> bool:
    if match := re.fullmatch(r"([\w./-]+) (in|notin) \(([\w.,-]*)\)", requirement):
        return (labels.get(match[1]) in match[3].split(",")) == (match[2] == "in")
    if match := re.fullmatch(r"([\w./-]+)=([\w.-]*)", requirement):
        return labels.get(match[1]) == match[2]
    if match := re.fullmatch(r"(!?)([\w./-]+)", requirement):
        return (match[2] in labels) != bool(match[1])
    raise Refusal(400, "BadRequest", f"unable to parse requirement: {requirement!r}")


def as_table(items: list[Object]) -> Object:
    columns = [{"name": "Name", "type": "string", "format": "name"}]
    rows = [{"cells": [item["metadata"]["name"]], "object": item} for item in items]
    return {"apiVersion": "meta.k8s.io/v1", "kind": "Table", "columnDefinitions": columns, "rows": rows}


def patch_group(group: Object, patch: Any, manager: str) -> None:
    """Applies the merge patch of resume, or the JSON patch of pause. A group with the key `locked` refuses both."""
    name, remediation = group["metadata"]["name"], group["spec"]["remediation"]
    if group.get("locked"):
        raise Refusal(403, "Forbidden", f'failuregroups.fusebox.dev "{name}" is forbidden')
    if isinstance(patch, dict):
        remediation |= patch["spec"]["remediation"]
        group["metadata"].setdefault("annotations", {}).update(patch["metadata"]["annotations"])
    elif patch[0]["value"] in remediation["pauseRequests"]:
        raise Refusal(422, "Invalid", f'FailureGroup "{name}" is invalid: pauseRequests[1]: Duplicate value')
    else:
        remediation["pauseRequests"].append(patch[0]["value"])
    group["manager"] = manager
