"""Two members on loopback, each a real agent and a command under fusebox-run. This module starts the epochs."""

import contextlib
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import fusebox

ROOT = Path(__file__).resolve().parents[3]
AGENT = ROOT / "agent/target/fusebox-agent/bin/fusebox-agent"
FUSEBOX_RUN = ROOT / "run/target/fusebox-run"
PATIENCE_SECONDS = 600
# The training starves the agents on a small machine. That must not count as a failure.
DETECTION = {
    "detector": "HeartbeatDeadline",
    "timeoutMilliseconds": 60_000,
    "suspicionTimeoutMilliseconds": 60_000,
    "unresponsiveTimeoutMilliseconds": 60_000,
    "startupGraceSeconds": PATIENCE_SECONDS,
}
ENVIRONMENT = {
    "GLOO_SOCKET_IFNAME": "lo",
    "OMP_NUM_THREADS": "1",
    "PYTHONUNBUFFERED": "1",
    "OMPI_ALLOW_RUN_AS_ROOT": "1",
    "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1",
    "OMPI_MCA_pml": "ob1",
    "OMPI_MCA_btl": "tcp,self",
    "OMPI_MCA_btl_tcp_if_include": "lo",
    "OMPI_MCA_oob_tcp_if_include": "lo",
    "OMPI_MCA_mpi_yield_when_idle": "1",
}


class Failure(Exception):
    """The run did not go as it should. The message is one line."""


class Pair:
    """Uses fixed ports, so it needs a network namespace of its own. Logs and checkpoints go into the folder."""

    def __init__(self, folder: Path, cleanup: contextlib.ExitStack) -> None:
        self.folder = folder
        self.epoch = 0
        self.members: list[subprocess.Popen[bytes]] = []
        self._cleanup = cleanup
        self._agents = [fusebox.Agent(f"http://127.0.0.1:{7117 + rank}") for rank in (0, 1)]

    def start(self, options: list[str], command: Path) -> None:
        self._begin_epoch()
        for rank, agent in enumerate(self._agents):
            ports = ["--local-port", str(agent.address[1]), "--health-port", "0"]
            self._spawn(
                f"agent-{rank}",
                [str(AGENT), "--roster", "roster.json", "--self", f"member-{rank}", "--insecure", *ports],
                {},
            )
        self.until("the agents", lambda: self._fuses() == ["Intact", "Intact"])
        for rank, agent in enumerate(self._agents):
            words = [str(FUSEBOX_RUN), *options, "--restarts", "1", "--", str(command)]
            self.members.append(
                self._spawn(f"member-{rank}", words, {**ENVIRONMENT, "FUSEBOX_ENDPOINT": agent.endpoint})
            )

    def until(self, what: str, condition: Callable[[], bool]) -> None:
        """Waits for the condition, and meanwhile begins the next epoch after each burn."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not condition():
            for rank, member in enumerate(self.members):
                if member.poll():
                    raise Failure(f"member {rank} ended with exit code {member.returncode} before {what}")
            if time.monotonic() > deadline:
                raise Failure(f"waited {PATIENCE_SECONDS} s for {what}")
            if self._fuses() == ["Burnt", "Burnt"]:
                self._begin_epoch()
            time.sleep(0.05)

    def log(self, rank: int) -> str:
        return (self.folder / f"member-{rank}.log").read_text(errors="replace")

    def kill_training_process(self, rank: int) -> None:
        """Kills the last process below that member's launchers that runs a Python script."""
        scripts = [pid for pid in descendants(self.members[rank].pid) if b".py\0" in read(Path(f"/proc/{pid}/cmdline"))]
        if not scripts:
            raise Failure(f"member {rank} runs no Python script to kill")
        os.kill(scripts[-1], signal.SIGKILL)

    def _fuses(self) -> list[str]:
        """Returns the fuse of the current epoch at each agent that has one."""
        try:
            return [group.fuse for agent in self._agents for group in agent.groups() if group.epoch == self.epoch]
        except fusebox.UnreachableError:
            return []

    def _begin_epoch(self) -> None:
        self.epoch += 1
        members = [
            {"id": f"member-{rank}", "address": f"127.0.0.{rank + 1}:{7946 + rank}", "node": f"node-{rank}"}
            for rank in (0, 1)
        ]
        following = self.folder / "roster.new"
        following.write_text(
            json.dumps({"group": "pair", "epoch": self.epoch, "detection": DETECTION, "members": members})
        )
        following.replace(self.folder / "roster.json")

    def _spawn(self, name: str, words: list[str], variables: dict[str, str]) -> subprocess.Popen[bytes]:
        with (self.folder / f"{name}.log").open("w") as log:
            process = subprocess.Popen(
                words, cwd=self.folder, env=os.environ | variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        self._cleanup.callback(end, process)
        return process


def end(process: subprocess.Popen[bytes]) -> None:
    if process.poll() is None:
        for pid in [process.pid, *descendants(process.pid)]:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
    process.wait()


def descendants(pid: int) -> Iterator[int]:
    for children in Path(f"/proc/{pid}/task").glob("*/children"):
        for child in map(int, read(children).split()):
            yield child
            yield from descendants(child)


def read(file: Path) -> bytes:
    """Returns nothing for a process that has ended."""
    try:
        return file.read_bytes()
    except OSError:
        return b""
