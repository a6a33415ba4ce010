"""Real agents that form one group on loopback, and the programs beside them."""

import contextlib
import http.client
import json
import signal
import uuid
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from . import host, waiting
from .manifests import Json
from .process import Process
from .waiting import WAIT_SECONDS

GROUP = "trainer"
CLIENT: Json = {"Fusebox-Client": "test"}
# A busy machine must not make a member look unreachable.
PATIENT = {"suspicionTimeoutMilliseconds": 60_000, "startupGraceSeconds": 600}


class Agent:
    """The local API of one running agent."""

    def __init__(self, owner: LocalAgents, endpoint: str) -> None:
        self._owner, self.endpoint, self.port = owner, endpoint, int(endpoint.rpartition(":")[2])

    def start(self, command: Sequence[object], name: str = "", **variables: object) -> Process:
        """Starts a program of this agent's pod."""
        return self._owner.spawn(command, name, FUSEBOX_ENDPOINT=self.endpoint, **variables)

    def request(self, method: str, path: str, body: object = None, headers: Json = CLIENT) -> Any:
        """Returns the response with its body unread. Closing it closes the connection."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=WAIT_SECONDS)
        connection.request(method, path, json.dumps(body) if body else None, headers)
        with connection.sock:  # The response holds the socket open until it is closed itself.
            return self._owner.enter_context(connection.getresponse())

    def get(self, path: str) -> Json:
        with self.request("GET", path) as response:
            return dict(json.load(response))

    def post(self, path: str, body: object = None, headers: Json = CLIENT) -> int:
        """Returns the status."""
        with self.request("POST", path, body, headers) as response:
            return int(response.status)

    def group(self) -> Json:
        """Empty while the agent starts."""
        with contextlib.suppress(ConnectionRefusedError):
            return next(iter(self.get("/v1/groups")["groups"]), {})
        return {}

    def burn(self, group: str = GROUP) -> None:
        assert self.post(f"/v1/groups/{group}/signal") == 200

    def outcome(self) -> str:
        """Waits until the first member has left or the fuse has burnt. Returns "Left", or the cause of the burn."""

        def read() -> str:
            snapshot = self.get("/v1/groups")
            group = snapshot["groups"][0]
            if group["fuse"] == "Burnt":
                return str(group["cause"].get("verdict", group["cause"]["kind"]))
            # An agent shows its own leave as "leaving", and that of a peer as the peer's state.
            first = group["members"][0]
            return "Left" if (snapshot["leaving"] if first["self"] else first["state"] == "Left") else ""

        return self._owner.until("a leave or a burn", read)


class LocalAgents(contextlib.ExitStack):
    """The members are m0, m1 and so on. Programs run and log in the folder. Closing ends all that they have started."""

    def __init__(self, folder: Path, first_host: str = "127.0.0.1") -> None:
        """If m0 has an address of its own, the agents of a pair see the connections to it."""
        super().__init__()
        self._hosts = {"m0": first_host}
        self.folder, self.epoch = folder, 0
        self.agents: list[Agent] = []
        self._rosters: list[Json] = []
        self._commands: dict[str, list[object]] = {}
        # The processes that have a name. That of an agent is m0-agent.
        self.processes: dict[str, Process] = {}
        self.callback(waiting.until, "all processes to end", self._kill_descendants, poll_seconds=0.02)

    def start(self, homes: list[Path], *options: str, detection: Json = PATIENT, **roster: object) -> list[Agent]:
        """Starts an agent from each home."""
        names = [f"m{number}" for number in range(len(homes))]
        addresses = {name: f"{self._hosts.get(name, '127.0.0.1')}:{host.free_port()}" for name in names}
        members = [{"id": name, "address": addresses[name], "node": f"node-{name}"} for name in names]
        for name, home in zip(names, homes):
            self.agents.append(Agent(self, f"http://127.0.0.1:{host.free_port()}"))
            self._rosters.append({"group": GROUP, "members": members, "detection": detection} | roster)
            command = [home / "bin/fusebox-agent", "--roster", self.folder / f"{name}.json", "--self", name, *options]
            ports = ["--local-port", self.agents[-1].port, "--health-port", 0]
            self._commands[f"{name}-agent"] = [*command, "--insecure", *ports]
        self.begin_epoch()
        self.start_agents()
        return self.agents

    def begin_epoch(self) -> None:
        self.epoch += 1
        for number, roster in enumerate(self._rosters):
            (self.folder / "roster.new").write_text(json.dumps(roster | {"epoch": self.epoch}), encoding="utf-8")
            (self.folder / "roster.new").replace(self.folder / f"m{number}.json")

    def start_agents(self) -> None:
        for name, command in self._commands.items():
            self.spawn(command, name)
        self.until("an intact group", lambda: self.fuse_is("Intact"))

    def kill_agents(self) -> None:
        agents = [self.processes.pop(name) for name in self._commands]
        host.send(signal.SIGKILL, [agent.popen.pid for agent in agents])
        for agent in agents:
            agent.wait()

    def fuse_is(self, state: str) -> bool:
        groups = (agent.group() for agent in self.agents)
        return all((group.get("epoch"), group.get("fuse")) == (self.epoch, state) for group in groups)

    def spawn(self, command: Sequence[object], name: str = "", **variables: object) -> Process:
        """A process with a name is expected to live: its errors go to its log, and its failure ends every wait."""
        log = self.folder / f"{name or uuid.uuid4().hex[:8]}.log"
        process = Process(command, log, variables | {"LOCAL_AGENTS": self.folder}, log_errors=bool(name))
        self.callback(process.kill)
        self.processes |= {name: process} if name else {}
        return process

    def until[T](self, what: str, condition: Callable[[], T | None], seconds: float = WAIT_SECONDS) -> T:
        def checked() -> T | None:
            for name, process in self.processes.items():
                if code := process.popen.poll():
                    raise ChildProcessError(f"{name} ended with {code} before {what}:\n{process.output()[-2000:]}")
            return condition()

        return waiting.until(f"{what}; see {self.folder}", checked, seconds, poll_seconds=0.05)

    def _kill_descendants(self) -> bool:
        """Returns True when none is left. They are in several sessions, but all have inherited the variable."""
        left = host.processes_where(lambda pid: f"LOCAL_AGENTS={self.folder}" in host.proc(pid, "environ").split("\0"))
        host.send(signal.SIGKILL, left)
        return not left
