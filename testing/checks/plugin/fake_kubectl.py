#!/usr/bin/env python3
"""Stands for kubectl and the API server behind it, as far as kubectl-fusebox asks them. The file that CLUSTER names holds the groups.

It refuses what the API server refuses: a second pause with the same reason, and any change of a group that is "locked".
"""

import json
import os
import re
import sys
from pathlib import Path

cluster = Path(os.environ["CLUSTER"])
groups = json.loads(cluster.read_text(encoding="utf-8"))
words = [word for word in sys.argv[1:] if not word.startswith("--")]
options = dict(word[2:].split("=", 1) for word in sys.argv[1:] if word.startswith("--") and "=" in word)


def row(name: str) -> str:
    """Fills in the fields of the JSONPath template. A field that the group does not have is empty."""
    fields = {"metadata.namespace": name.split("/")[0], "metadata.name": name.split("/")[1], **groups[name]}
    template = re.sub(r"^jsonpath=|\{range [^}]*\}|\{end\}", "", options["output"]).replace('{"\\n"}', "\n")
    return re.sub(r"\{\.([\w.]+)\}", lambda field: str(fields.get(field[1], "")), template)


if not groups:
    sys.exit("The connection to the server was refused")
if words[:2] == ["get", "failuregroups"]:
    found = [name for name in groups if options.get("namespace", name.split("/")[0]) == name.split("/")[0]]
    print("".join(row(name) for name in found), end="")
    sys.exit()
if words == ["version"]:
    print(json.dumps({"serverVersion": {"minor": os.environ["MINOR"]}}, indent=2))
    sys.exit()
if words[:2] in (["get", "customresourcedefinition"], ["get", "deployments"]):
    print(2)
    sys.exit()
if words[:2] == ["get", "events"]:
    sys.exit()

name = f"{options.get('namespace', 'default')}/{words[2]}"
if name not in groups:
    sys.exit(f'Error from server (NotFound): failuregroups.fusebox.dev "{words[2]}" not found')
group = groups[name]
if words[0] == "get":
    if "pauseRequests" in options["output"]:
        print("\n".join(group["pauses"]))
    elif "timeLost" in options["output"]:
        print(row(name), end="")
    elif "incidents" in options["output"]:
        print(group["incident"])
    sys.exit()

if "locked" in group:
    sys.exit(f'Error from server (Forbidden): failuregroups.fusebox.dev "{words[2]}" is forbidden')
patch = json.loads(options["patch"])
if options["type"] == "merge":
    group["pauses"] = patch["spec"]["remediation"]["pauseRequests"]
elif patch[0]["value"] in group["pauses"]:
    sys.exit(
        f'The FailureGroup "{words[2]}" is invalid: spec.remediation.pauseRequests[1]: Duplicate value: "{patch[0]["value"]}"'
    )
else:
    group["pauses"].append(patch[0]["value"])
group["manager"] = options.get("field-manager", "kubectl-patch")
cluster.write_text(json.dumps(groups), encoding="utf-8")
print(f"failuregroup.fusebox.dev/{words[2]} patched")
