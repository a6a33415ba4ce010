"""Agents as they are shipped, one group on this machine."""

from __future__ import annotations

import contextlib
import json
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

import fusebox

LAUNCHER = Path(__file__).parents[3] / "agent/target/fusebox-agent/bin/fusebox-agent"
PATIENCE = 60.0


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port: int = free.getsockname()[1]
        return port


class RealAgents:
    """The group lab/trainer, whole when this is entered; its members are called 0, 1, ..."""

    def __init__(self, count: int, fate: str = "Notify") -> None:
        self._fate = fate
        self.processes: list[subprocess.Popen[bytes]] = []
        self.clients = [fusebox.Agent(f"http://127.0.0.1:{free_port()}", timeout=10) for _ in range(count)]
        self._held = contextlib.ExitStack()

    def __enter__(self) -> RealAgents:
        with contextlib.ExitStack() as held:
            folder = Path(held.enter_context(tempfile.TemporaryDirectory()))
            members = [
                {"id": str(place), "address": f"127.0.0.1:{free_port()}", "node": f"node{place}"}
                for place in range(len(self.clients))
            ]
            roster = self._roster = folder / "roster.json"
            roster.write_text(json.dumps({"group": "lab/trainer", "epoch": 1, "fate": self._fate, "members": members}))
            for place, client in enumerate(self.clients):
                # What else this machine does is not what is tested here.
                command = ["nice", "-n", "-20", str(LAUNCHER), "--roster", str(roster), "--self", str(place)]
                command += ["--insecure", "--local-port", str(client.address[1]), "--health-port", "0"]
                log = held.enter_context((folder / f"{place}.log").open("w"))
                self.processes.append(held.enter_context(subprocess.Popen(command, stdout=log, stderr=log)))
                held.callback(self.processes[-1].kill)
            for client in self.clients:
                _await_whole(client)
            self._held = held.pop_all()
        return self

    def begin_epoch(self, epoch: int) -> None:
        following = self._roster.with_name("next")
        following.write_text(json.dumps({**json.loads(self._roster.read_text()), "epoch": epoch}))
        following.replace(self._roster)

    def __exit__(self, *_: Any) -> None:
        self._held.close()


def _await_whole(agent: fusebox.Agent) -> None:
    """An agent that has just been started answers after a moment."""
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        with contextlib.suppress(fusebox.UnreachableError), agent.events():
            agent.await_("trainer", timeout=PATIENCE)
            return
    raise AssertionError("an agent did not start")
