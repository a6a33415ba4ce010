"""A PyTorch job on loopback: each member is an agent and a fusebox-run. Agents outside the image have no TCP sensor."""

import contextlib
import json
import os
import signal
import threading
import time
from dataclasses import dataclass
from pathlib import Path

from driver import Json, LocalAgents
from driver.agents import PATIENT
from driver.host import empty_folder, free_port
from driver.host_pods import ONE_THREAD
from driver.process import Process

MEMBERS = 2
_PROGRAMS = Path(__file__).resolve().parent / "programs"
_WAIT_SECONDS = 900


@dataclass(frozen=True)
class Setup:
    agent_home: Path
    fusebox_run: Path
    python: Path
    frameworks: str
    folder: Path
    ranks_per_member: int
    interrupted: threading.Event


class WatchedJob(LocalAgents):
    """Its folder keeps all logs. One thread uses it."""

    def __init__(self, setup: Setup, program: str, probe: bool = True) -> None:
        self.size = MEMBERS * setup.ranks_per_member
        super().__init__(empty_folder(setup.folder / (program if probe else f"{program}-without-probe")))
        # The process of each rank of the current run.
        self.pids: dict[int, int] = {}
        self._setup, self._program, self._probe = setup, program, probe
        self._supervisors: list[Process] = []
        self._log = (self.folder / "log.jsonl").open("a+b")
        self._entries: list[Json] = []

    def launch(self, fate: str, hang: Json | None = None, **variables: str) -> None:
        """Returns when the launchers have imported the program."""
        homes = [self._setup.agent_home] * MEMBERS
        self.start(homes, "--events", detection={**PATIENT, "hang": hang or {}}, fate=fate)
        options = ["--torchrun", "--agent-wait=2m", *(["--watch-ranks"] if self._probe else [])]
        launcher = [_PROGRAMS / "forking_launcher.py", f"with_{self._program}", self._setup.ranks_per_member]
        command = [self._setup.fusebox_run, *options, "--", self._setup.python, *launcher]
        variables |= {"JOB_FOLDER": str(self.folder), "PYTHONPATH": self._setup.frameworks, "GLOO_SOCKET_IFNAME": "lo"}
        variables |= ONE_THREAD | {"HF_HUB_OFFLINE": "1"}
        self._supervisors = [agent.start(command, f"m{n}", **variables) for n, agent in enumerate(self.agents)]
        self.until("the imports", lambda: len(self.entries("imported")) == MEMBERS, _WAIT_SECONDS)

    def start_ranks(self, **variables: str) -> None:
        """Begins a run, with an empty list of entries."""
        self._entries.clear()
        line = json.dumps(variables | {"MASTER_PORT": str(free_port())})
        for supervisor in self._supervisors:
            supervisor.tell(line)
        self.pids = {entry["rank"]: entry["pid"] for entry in self.from_all_ranks("started")}

    def kill_ranks(self) -> None:
        """Also kills their loaders."""
        while self.pids:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.pids.popitem()[1], signal.SIGKILL)

    def views(self) -> list[Json]:
        """The group as each agent shows it."""
        return [agent.group() for agent in self.agents]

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

        self.until(f"all ranks to log '{what}'", is_complete, _WAIT_SECONDS)
        return sorted(self.entries(what), key=lambda entry: entry["rank"])


def named(view: Json) -> set[tuple[str, int, int]]:
    """The member, rank and process of each name in an agent's view. A member without a process has -1 for both."""
    hang = view.get("hang", {})
    processes = {(each["member"]["id"], each["rank"], each["pid"]) for each in hang.get("processes", [])}
    others = {member["id"] for member in hang.get("members", [])} - {member for member, _, _ in processes}
    return processes | {(member, -1, -1) for member in others}


def say(line: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {line}\n", end="", flush=True)
