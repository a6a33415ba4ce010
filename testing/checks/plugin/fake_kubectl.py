"""Stands in for kubectl and its API server, as far as kubectl-fusebox uses them.

The JSON file that FAKE_CLUSTER names holds the state; conftest.py describes its keys. The fake evaluates JSONPath,
label selectors and patches, and refuses requests with the API server's words. It does not evaluate Go templates:
test_plugin_on_cluster.py covers those.
"""

import json
import os
import re
import sys
from pathlib import Path

STATE = Path(os.environ["FAKE_CLUSTER"])
state = json.loads(STATE.read_text(encoding="utf-8"))
words = [word for word in sys.argv[1:] if not word.startswith("--")]
options = dict(word[2:].partition("=")[::2] for word in sys.argv[1:] if word.startswith("--"))
namespace = None if "all-namespaces" in options else options.get("namespace", state["current_namespace"])


def refuse(reason, text):
    sys.exit(f"Error from server ({reason}): {text}")


def authorize(resource, where):
    own = state["own_namespace"]
    if resource in state["forbidden"] or (own and where != own):
        refuse("Forbidden", f"{resource} is forbidden")


def field(value, path):
    for key in filter(None, path.removeprefix("@").split(".")):
        value = value.get(key, "") if isinstance(value, dict) else ""
    return value


def jsonpath(template, value):
    def replace(match):
        if match["items"]:
            return "".join(jsonpath(match["body"], item) for item in field(value, match["items"]))
        found = "\n" if match["path"] == r'"\n"' else field(value, match["path"])
        return found if isinstance(found, str) else json.dumps(found, separators=(",", ":"))

    return re.sub(r"\{range (?P<items>[\w.]+)\[.*?\]\}(?P<body>.*?)\{end\}|\{(?P<path>.*?)\}", replace, template)


def meets(labels, requirement):
    if match := re.fullmatch(r"([\w./-]+) (in|notin) \(([\w.,-]*)\)", requirement):
        return (labels.get(match[1]) in match[3].split(",")) == (match[2] == "in")
    if match := re.fullmatch(r"([\w./-]+)=([\w.-]*)", requirement):
        return labels.get(match[1]) == match[2]
    if match := re.fullmatch(r"(!?)([\w./-]+)", requirement):
        return (match[2] in labels) != bool(match[1])
    sys.exit(f"unable to parse requirement: {requirement!r}")


def is_selected(metadata):
    selector = options.get("selector")
    requirements = re.split(r",(?![^(]*\))", selector) if selector else []
    return (
        namespace in (None, metadata["namespace"])
        and options.get("field-selector") in (None, f"metadata.name={metadata['name']}")
        and all(meets(metadata.get("labels", {}), requirement) for requirement in requirements)
    )


def list_objects(resource):
    if resource == "failuregroups" and not state["has_crd"]:
        sys.exit('error: the server doesn\'t have a resource type "failuregroups"')
    authorize(resource, namespace)
    return [item for item in state[resource] if is_selected(item["metadata"])]


def find_group(name):
    for group in list_objects("failuregroups"):
        if group["metadata"]["name"] == name:
            return group
    refuse("NotFound", f'failuregroups.fusebox.dev "{name}" not found')


def get(value):
    form, _, template = options.get("output", "").partition("=")
    if form == "jsonpath":
        print(jsonpath(template, value), end="")
    elif form == "go-template":
        print(value.get("incident", "") if "incidents" in template else "", end="")
    else:
        for item in value.get("items", [value]):
            print(jsonpath("{.metadata.namespace}/{.metadata.name}", item))


def get_raw(path):
    if pod := re.fullmatch(r"/api/v1/namespaces/(.+)/pods/(.+):7118/proxy/metrics", path):
        authorize("pods/proxy", pod[1])
        print(state["metrics"].get(f"{pod[1]}/{pod[2]}") or refuse("ServiceUnavailable", "connection refused"))
    elif path != "/apis/fusebox.dev/v1alpha1" or not state["has_crd"]:
        refuse("NotFound", "the server could not find the requested resource")


def patch(name):
    group, change = find_group(name), json.loads(options["patch"])
    remediation = group["spec"]["remediation"]
    if group.get("locked"):
        refuse("Forbidden", f'failuregroups.fusebox.dev "{name}" is forbidden')
    if options["type"] == "merge":
        remediation |= change["spec"]["remediation"]
    elif change[0]["value"] in remediation["pauseRequests"]:
        sys.exit(f'The FailureGroup "{name}" is invalid: spec.remediation.pauseRequests[1]: Duplicate value')
    else:
        remediation["pauseRequests"].append(change[0]["value"])
    group["manager"] = options.get("field-manager", "kubectl-patch")
    STATE.write_text(json.dumps(state), encoding="utf-8")
    print(f"failuregroup.fusebox.dev/{name} patched")


if not state["reachable"]:
    sys.exit("The connection to the server was refused")
match words:
    case ["version"]:
        print(json.dumps({"serverVersion": {"minor": state["minor"]}}, indent=2))
    case ["get", path] if "raw" in options:
        get_raw(path)
    case ["get", resource]:
        get({"items": list_objects(resource)})
    case ["get", "failuregroup", name]:
        get(find_group(name))
    case ["patch", "failuregroup", name]:
        patch(name)
    case _:
        sys.exit(f"the fake kubectl does not know {words}")
