"""Puts the page's scenes into the fake API server, as groups, pods and agents."""

import re

from fake_api_server import FakeApiServer
from scenes import KEY, Json

AGENT = {"name": "fusebox-agent", "ports": [{"name": "fusebox-health", "containerPort": 7118}]}


def add_job(api: FakeApiServer, scene: Json) -> Json:
    """Adds the group ml/trainer, and returns it. Each agent observes the next five members."""
    pods = scene["pods"][KEY]
    for rank, pod in enumerate(pods):
        spec = {"nodeName": pod["node"], "initContainers": [AGENT], "containers": [{"name": "train"}]}
        item = api.add("pods", f"ml/{rank}", {"app": "trainer"}, spec=spec, status={"phase": "Running"})
        item["metadata"]["name"] = pod["name"]
        api.changed("pods", item)
        observed = (pods[(rank + distance) % len(pods)] for distance in range(1, min(6, len(pods))))
        subjects = [{"name": each["name"], "state": "Healthy", "phi": 0.3, "link": "Direct"} for each in observed]
        view = {"group": KEY, "threshold": 8, "subjects": subjects}
        api.state["views"][f"ml/{pod['name']}"] = {"self": pod, "groups": [view]}
    return add_group(api, KEY, scene["groups"][KEY])


def add_group(api: FakeApiServer, key: str, group: Json) -> Json:
    selector = {"matchExpressions": [{"key": "app", "operator": "In", "values": [key.partition("/")[2]]}]}
    return api.add("failuregroups", key, spec=group.get("spec", {}) | {"selector": selector}, status=group["status"])


def add_operator(api: FakeApiServer) -> None:
    labels = {"app.kubernetes.io/name": "fusebox-operator"}
    api.add("deployments", "fusebox-system/operator", labels, status={"readyReplicas": 1})


def polled_agents(api: FakeApiServer) -> list[str]:
    """The pod of each request for a view."""
    return re.findall(r"/pods/([^/]+):7118/proxy/v1/view", " ".join(path for _, path in api.requests))
