"""A page in headless Chromium tries to reach the real agent. Everything stays on loopback."""

import functools
import http.server
import os
import socket
import socketserver
import threading
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from driver import until
from driver.waiting import WAIT_SECONDS

PAGES = Path(__file__).resolve().parent / "http_clients"
WAYS = ["fetch", "no-cors-post", "no-cors-get", "form", "image", "event-source", "web-socket", "navigation"]

CHROMIUM_OPTIONS = [
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
]


class Relay(socketserver.StreamRequestHandler):
    """Passes a request's head to the agent unchanged, and records the status, which a page is not allowed to see."""

    def handle(self):
        head = []
        while (line := self.rfile.readline()).strip():
            head.append(line)
        if not head:
            return  # Chromium opens connections in advance.
        with socket.create_connection(("127.0.0.1", self.server.agent_port), WAIT_SECONDS) as agent:
            agent.sendall(b"".join(head) + b"\r\n")
            status = int(agent.makefile("rb").readline().split()[1])
        for way in parse_qs(urlsplit(head[0].split()[1].decode()).query).get("by", []):
            self.server.statuses[way] = status
        self.wfile.write(b"HTTP/1.1 %d Relayed\r\nContent-Length: 1\r\nConnection: close\r\n\r\n." % status)


def serve(handler, local):
    server = local.enter_context(http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    local.callback(server.shutdown)
    return server


def test_every_kind_of_request_from_a_web_page_is_refused(agent, local, tmp_path):
    relay = serve(Relay, local)
    relay.agent_port, relay.statuses = agent.port, {}
    pages = serve(functools.partial(http.server.SimpleHTTPRequestHandler, directory=PAGES), local)
    page = f"http://127.0.0.1:{pages.server_port}/page.html?agent=127.0.0.1:{relay.server_port}"
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []

    agent.start(["chromium", *CHROMIUM_OPTIONS, *as_root, f"--user-data-dir={tmp_path / 'profile'}", page])
    until("the page to try every kind of request", lambda: len(relay.statuses) == len(WAYS))

    assert relay.statuses == dict.fromkeys(WAYS, 403)
    assert (agent.group()["fuse"], agent.get("/v1/groups")["leaving"]) == ("Intact", False)
