"""A PyTorch job on loopback: each member is an agent and a fusebox-run. Agents outside the image have no TCP sensor."""

import contextlib
import http.client
import json
import os
import random
import shutil
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

T = TypeVar("T")
Json = dict[str, Any]
MEMBERS = 2
_PROGRAMS = Path(__file__).resolve().parent / "programs"
_WAIT_SECONDS = 900
# A busy machine must not make a member look unreachable.
_PATIENT = {"suspicionTimeoutMilliseconds": 60_000, "startupGraceSeconds": 600}
# Outgoing connections take higher ports, so these stay free while an agent restarts.
_PORTS = iter(random.sample(range(10_000, 29_000), 19_000))


@dataclass(frozen=True)
class Setup:
    agent: Path
    fusebox_run: Path
    python: Path
    frameworks: str
    folder: Path
    ranks_per_member: int
    interrupted: threading.Event


class WatchedJob:
    """Its folder keeps all logs. One thread uses it."""

    def __init__(self, setup: Setup, program: str, probe: bool = True) -> None:
        self.size = MEMBERS * setup.ranks_per_member
        self.folder = setup.folder / (program if probe else f"{program}-without-probe")
        # The process of each rank of the current run.
        self.pids: dict[int, int] = {}
        self._setup, self._program, self._probe = setup, program, probe
        self._local_ports = [_free_port() for _ in range(MEMBERS)]
        self._agents: list[subprocess.Popen[str]] = []
        self._supervisors: list[subprocess.Popen[str]] = []
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        self._log = (self.folder / "log.jsonl").open("a+b")
        self._entries: list[Json] = []

    def start(self, fate: str, hang: Json | None = None, **variables: str) -> None:
        """Returns when the launchers have imported the program."""
        members = [{"id": f"m{n}", "name": f"m{n}", "address": f"127.0.0.1:{_free_port()}"} for n in range(MEMBERS)]
        detection = {**_PATIENT, "hang": hang or {}}
        roster = {"group": "job", "epoch": 1, "fate": fate, "members": members, "detection": detection}
        (self.folder / "roster.json").write_text(json.dumps(roster), encoding="utf-8")
        self.start_agents()
        options = ["--torchrun", "--agent-wait=2m", *(["--watch-ranks"] if self._probe else [])]
        launcher = [_PROGRAMS / "forking_launcher.py", f"with_{self._program}", self._setup.ranks_per_member]
        command = [self._setup.fusebox_run, *options, "--", self._setup.python, *launcher]
        variables |= {"JOB_FOLDER": str(self.folder), "PYTHONPATH": self._setup.frameworks, "GLOO_SOCKET_IFNAME": "lo"}
        variables |= dict.fromkeys(("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "HF_HUB_OFFLINE"), "1")
        for number, port in enumerate(self._local_ports):
            endpoint = f"http://127.0.0.1:{port}"
            self._supervisors.append(self._spawn(f"m{number}", command, FUSEBOX_ENDPOINT=endpoint, **variables))
        self.until("the imports", lambda: len(self.entries("imported")) == MEMBERS)

    def start_agents(self) -> None:
        for number, port in enumerate(self._local_ports):
            command = [self._setup.agent, "--roster", self.folder / "roster.json", "--self", f"m{number}", "--events"]
            command += ["--insecure", "--local-port", str(port), "--health-port", "0"]
            self._agents.append(self._spawn(f"m{number}-agent", command))

        def is_intact() -> bool:
            with contextlib.suppress(ConnectionError):
                return all(view.get("fuse") == "Intact" for view in self.views())
            return False

        self.until("an intact group", is_intact)

    def kill_agents(self) -> None:
        for agent in self._agents:
            agent.kill()
        while self._agents:
            self._agents.pop().communicate()

    def start_ranks(self, **variables: str) -> None:
        """Begins a run, with an empty list of entries."""
        self._entries.clear()
        line = json.dumps(variables | {"MASTER_PORT": str(_free_port())})
        for supervisor in self._supervisors:
            print(line, file=supervisor.stdin, flush=True)
        self.pids = {entry["rank"]: entry["pid"] for entry in self.from_all_ranks("started")}

    def kill_ranks(self) -> None:
        """Also kills their loaders."""
        while self.pids:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.pids.popitem()[1], signal.SIGKILL)

    def views(self) -> list[Json]:
        """The group as each agent shows it."""
        found = []
        for port in self._local_ports:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
                connection.request("GET", "/v1/groups/job")
                found.append(json.load(connection.getresponse()))
        return found

    def identity(self, rank: int) -> tuple[str, int, int]:
        return f"m{rank // self._setup.ranks_per_member}", rank, self.pids[rank]

    def entries(self, *what: str) -> list[Json]:
        if self._setup.interrupted.is_set():
            raise RuntimeError("the measurement was interrupted")
        *whole, rest = self._log.read().split(b"\n")
        self._log.seek(-len(rest), os.SEEK_CUR)
        self._entries += map(json.loads, whole)
        return [entry for entry in self._entries if entry["what"] in what]

    def from_all_ranks(self, what: str) -> list[Json]:
        """Waits for that entry of each rank, and returns them by rank."""

        def is_complete() -> bool:
            ended = self.entries("ended")
            if len(self.entries(what)) < self.size and ended and what != "ended":
                raise RuntimeError(f"a rank ended before all had logged '{what}'; see {self.folder}")
            return len(self.entries(what)) == self.size

        self.until(f"all ranks to log '{what}'", is_complete)
        return sorted(self.entries(what), key=lambda entry: entry["rank"])

    def until(self, what: str, condition: Callable[[], T]) -> T:
        deadline = time.monotonic() + _WAIT_SECONDS
        while not (result := condition()):
            if any(process.poll() is not None for process in self._agents + self._supervisors):
                raise RuntimeError(f"an agent or fusebox-run ended during the wait for {what}; see {self.folder}")
            if time.monotonic() > deadline:
                raise RuntimeError(f"waited {_WAIT_SECONDS} s for {what}; see {self.folder}")
            time.sleep(0.2)
        return result

    def close(self) -> None:
        self.kill_ranks()
        for supervisor in self._supervisors:
            supervisor.terminate()
        try:
            for supervisor in self._supervisors:
                supervisor.wait(_WAIT_SECONDS)
        finally:
            self.kill_agents()

    def _spawn(self, name: str, command: list[Any], **variables: str) -> "subprocess.Popen[str]":
        with open(self.folder / f"{name}.log", "ab") as output:
            words, environment = [str(word) for word in command], os.environ | variables
            # Linux shares the CPUs between sessions, so each has a share of its own, as a container has.
            return subprocess.Popen(
                words,
                env=environment,
                stdin=subprocess.PIPE,
                stdout=output,
                stderr=output,
                text=True,
                start_new_session=True,
            )


def named(view: Json) -> set[tuple[str, int, int]]:
    """The member, rank and process of each name in an agent's view. A member without a process has -1 for both."""
    hang = view.get("hang", {})
    processes = {(each["member"]["name"], each["rank"], each["pid"]) for each in hang.get("processes", [])}
    others = {member["name"] for member in hang.get("members", [])} - {member for member, _, _ in processes}
    return processes | {(member, -1, -1) for member in others}


def say(line: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {line}\n", end="", flush=True)


def _free_port() -> int:
    for port in _PORTS:
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return port
    raise RuntimeError("no port is free")
