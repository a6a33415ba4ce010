"""Serves the page from its sources on loopback, with a stream whose messages the test writes."""

import contextlib
import http.server
import json
import re
import threading
from pathlib import Path
from typing import Any

PAGE = Path(__file__).resolve().parents[3] / "plugin/page"
POLICY = "".join(re.findall(r'''"([^"\n]*'none'[^"\n]*)"''', (PAGE / "page.go").read_text()))


class FakeStream(http.server.ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/token/"
        self.changed = threading.Condition()
        self.message: dict[str, Any] | None = None
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def send(self, message: dict[str, Any] | None) -> None:
        """Sends a whole state, also to later connections. None ends the streams, and refuses new ones."""
        with self.changed:
            self.message = message and dict(message)
            self.changed.notify_all()

    def close(self) -> None:
        self.send(None)
        self.shutdown()
        self.server_close()


class Handler(http.server.SimpleHTTPRequestHandler):
    server: FakeStream

    def __init__(self, *arguments: Any) -> None:
        with contextlib.suppress(ConnectionError):
            super().__init__(*arguments, directory=str(PAGE / "static"))

    def do_GET(self) -> None:
        if not self.path.startswith("/token/"):
            self.send_error(403)
        elif not self.path.startswith("/token/events"):
            self.path = self.path.removeprefix("/token")
            super().do_GET()
        elif self.server.message:
            self.stream()
        else:
            self.send_error(503)

    def do_POST(self) -> None:
        self.send_response(409)
        self.end_headers()
        self.wfile.write(f"Refused {self.path}".encode())

    def stream(self) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/event-stream")
        self.end_headers()
        sent = None
        while message := self.server.message:
            event = {"now": message["now"]} if message is sent else message
            self.wfile.write(f"data: {json.dumps(event)}\n\n".encode())
            sent = message
            with self.server.changed:
                if self.server.message is sent:
                    self.server.changed.wait(5)

    def end_headers(self) -> None:
        self.send_header("Content-Security-Policy", POLICY)
        super().end_headers()

    def log_message(self, format: str, *arguments: Any) -> None:
        pass
