"""An API server on loopback, for kubectl and the plugin: discovery, reads, logs, patch, proxy, dry run."""

import json
import os
import re
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from fake_api_objects import KINDS, Object, Refusal, as_table, discovery, dry_run, is_selected, patch_group

RESOURCE_PATH = re.compile(
    r"/(?:api|apis/[^/]+)/v\w+(?:/namespaces/(?P<namespace>[^/]+))?/(?P<resource>\w+)"
    r"(?:/(?P<name>[^/:]+)(?::\d+/proxy(?P<proxy>/.*)|(?P<log>/log))?)?"
)


class FakeApiServer:
    """Tests change `state` and its objects directly. A watch sees a change after `changed`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.state: Object = {
            "minor": "36",
            "has_crd": True,
            # Whether admission gives a labelled pod the agent.
            "injects": True,
            "current_namespace": "default",
            # The only namespace in which the account has rights. None stands for an administrator.
            "own_namespace": None,
            # Resources that the account may not read anywhere.
            "forbidden": [],
            # The agents' answers to /metrics and /v1/view, by NAMESPACE/POD. A number is an HTTP status.
            "metrics": {},
            "views": {},
            # By NAMESPACE/POD/CONTAINER, or that and /previous. A number is an HTTP status.
            "logs": {},
            **{resource: [] for resource in KINDS},
        }
        self.requests: list[tuple[str, str]] = []
        # Each change as resource, type and object. The length of this list is the resource version.
        self.history: list[tuple[str, str, Object]] = [("", "", {})]
        self.change = threading.Condition()
        self.server: ThreadingHTTPServer | None = None
        self.port = 0

    def __enter__(self) -> FakeApiServer:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def start(self) -> None:
        """Listens; after `stop`, on the same port again."""
        self.server = ThreadingHTTPServer(("127.0.0.1", self.port), type("Handler", (_Handler,), {"api": self}))
        self.server.socket.listen(256)
        self.port = self.server.server_port
        threading.Thread(target=self.server.serve_forever, args=(0.01,), daemon=True).start()

    def stop(self) -> None:
        """Refuses new connections, and ends all watches."""
        if self.server:
            self.server.shutdown()
            self.server.server_close()
        with self.change:
            self.server = None
            self.change.notify_all()

    def environment(self) -> dict[str, str]:
        """The variables with which kubectl and the plugin reach this server."""
        context = {"cluster": "fake", "namespace": self.state["current_namespace"]}
        config = {
            "current-context": "fake",
            "contexts": [{"name": "fake", "context": context}],
            "clusters": [{"name": "fake", "cluster": {"server": f"http://127.0.0.1:{self.port}"}}],
        }
        (self.folder / "kubeconfig").write_text(json.dumps(config))
        return os.environ | {"KUBECONFIG": str(self.folder / "kubeconfig"), "KUBECACHEDIR": str(self.folder / "cache")}

    def add(self, resource: str, full_name: str, labels: dict[str, str] | None = None, **fields: Any) -> Object:
        namespace, _, name = full_name.rpartition("/")
        metadata = {"namespace": namespace, "name": name, "labels": labels or {}, "uid": f"uid-{len(self.history)}"}
        item = KINDS[resource] | {"metadata": metadata | {"creationTimestamp": "2026-01-01T00:00:00Z"}} | fields
        self.state[resource].append(item)
        self.changed(resource, item, "ADDED")
        return item

    def delete(self, resource: str, item: Object) -> None:
        self.state[resource].remove(item)
        self.changed(resource, item, "DELETED")

    def changed(self, resource: str, item: Object, how: str = "MODIFIED") -> None:
        with self.change:
            item["metadata"]["resourceVersion"] = str(len(self.history) + 1)
            self.history.append((resource, how, json.loads(json.dumps(item))))
            self.change.notify_all()


class _Handler(BaseHTTPRequestHandler):
    api: FakeApiServer

    def log_message(self, *_: Any) -> None:
        pass

    def do_GET(self) -> None:
        self.api.requests.append((self.command, self.path))
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        url = urlsplit(self.path)
        self.query = dict(parse_qsl(url.query))
        with suppress(ConnectionError):
            try:
                if match := RESOURCE_PATH.fullmatch(unquote(url.path)):
                    self.serve(**match.groupdict(""))
                else:
                    self.answer(discovery(url.path, self.api.state))
            except Refusal as refusal:
                self.answer(refusal.status, refusal.status["code"])

    def do_PATCH(self) -> None:
        self.do_GET()

    def do_POST(self) -> None:
        self.do_GET()

    def answer(self, body: Object | str, code: int = 200) -> None:
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write((body if isinstance(body, str) else json.dumps(body)).encode())

    def serve(self, namespace: str, resource: str, name: str, proxy: str, log: str) -> None:
        state, right = self.api.state, f"{resource}/proxy" if proxy else resource + log
        if self.command == "POST":
            right = f"create {resource}"
        place = name if resource == "namespaces" else namespace
        if right in state["forbidden"] or state["own_namespace"] not in (None, place):
            raise Refusal(403, "Forbidden", f"{right} is forbidden")
        is_known = resource in KINDS and f"/{KINDS[resource]['apiVersion']}/" in self.path
        if not is_known or (resource == "failuregroups" and not state["has_crd"]):
            raise Refusal.unknown_path()
        if self.command == "POST":
            return self.answer(dry_run(self.query, state), 201)
        if log:
            previous = "/previous" if self.query.get("previous") == "true" else ""
            text = state["logs"].get(f"{namespace}/{name}/{self.query['container']}{previous}", 400)
            return self.answer("", text) if isinstance(text, int) else self.answer(text)
        if proxy:
            answer = state["metrics" if proxy == "/metrics" else "views"].get(f"{namespace}/{name}")
            if answer is None:
                raise Refusal(503, "ServiceUnavailable", "connection refused")
            return self.answer("", answer) if isinstance(answer, int) else self.answer(answer)

        def selects(item: Object) -> bool:
            return is_selected(item, namespace, name, self.query)

        version, items = len(self.api.history), list(filter(selects, state[resource]))
        if self.query.get("watch") in ("true", "1"):
            return self.watch(resource, selects, items, version)
        if name and not items:
            raise Refusal(404, "NotFound", f'{resource} "{name}" not found', {"name": name, "kind": resource})
        if self.command == "PATCH":
            patch_group(items[0], json.loads(self.body), self.query.get("fieldManager", ""))
            self.api.changed(resource, items[0])
        metadata = {"metadata": {"resourceVersion": str(version)}}
        if "as=Table" in self.headers.get("Accept", ""):
            return self.answer(as_table(items) | metadata)
        listed = KINDS[resource] | metadata | {"kind": KINDS[resource]["kind"] + "List", "items": items}
        return self.answer(items[0] if name else listed)

    def watch(self, resource: str, selects: Callable[[Object], bool], items: list[Object], version: int) -> None:
        self.answer("")
        events = [("ADDED", item) for item in items]
        if self.query.get("sendInitialEvents") == "true":
            end = {"resourceVersion": str(version), "annotations": {"k8s.io/initial-events-end": "true"}}
            events.append(("BOOKMARK", KINDS[resource] | {"metadata": end}))
        elif since := int(self.query.get("resourceVersion", 0)):
            events, version = [], since
        deadline = time.monotonic() + int(self.query.get("timeoutSeconds", 3600))
        while self.api.server is self.server and time.monotonic() < deadline:
            for how, item in events:
                self.wfile.write(json.dumps({"type": how, "object": item}).encode() + b"\n")
            with self.api.change:
                if len(self.api.history) == version and self.api.server is self.server:
                    self.api.change.wait(deadline - time.monotonic())
                changes, version = self.api.history[version:], len(self.api.history)
            events = [(how, item) for kind, how, item in changes if kind == resource and selects(item)]
