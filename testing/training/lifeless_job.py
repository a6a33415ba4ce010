"""Four watched ranks in two members on loopback, whose agents burn the fuse for a lifeless pause.

As on GPUs, the agents see the connections to the store, and not the gradients.
"""

import contextlib
import ctypes
import json
import os
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from driver import ROOT, Json, LocalAgents
from driver.agents import PATIENT
from driver.host_pods import ONE_THREAD
from driver.process import Process

LIMIT_SECONDS = 10
STORE_HOST = "127.0.0.2"
# The options of torchrun.
RENDEZVOUS = {
    "static": "",
    "c10d": f"--rdzv-backend=c10d --rdzv-endpoint={STORE_HOST}:29400 --local-addr={STORE_HOST}"
    " --rdzv-conf=is_host=$((FUSEBOX_RANK == 0))",
}
_PROGRAMS = Path(__file__).resolve().parent / "job"
_WAIT_SECONDS = 1000
_CLONE_NEWNET = 0x40000000


@contextlib.contextmanager
def own_network() -> Iterator[bool]:
    """Gives this thread a new network, because other programs' traffic would be life. Yields whether it was allowed."""
    libc = ctypes.CDLL(None)
    with open("/proc/thread-self/ns/net", "rb") as before:
        if libc.unshare(_CLONE_NEWNET):
            yield False
            return
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True, timeout=60)
            yield True
        finally:
            libc.setns(before.fileno(), _CLONE_NEWNET)


class LifelessJob:
    """A program makes the file `began` when its pause begins, and `ended` after its last step."""

    def __init__(self, local: LocalAgents, fusebox_run: Path, agent_home: Path, torch_environment: Path) -> None:
        self.local, self._fusebox_run, self._agent_home = local, fusebox_run, agent_home
        self._programs = torch_environment / "bin"
        self.supervisors: list[Process] = []

    def start(self, module: str, case: str, rendezvous: str = "c10d", **settings: Any) -> None:
        """Calls the module's main(case) in each rank."""
        self.run(f"exec torchrun {RENDEZVOUS[rendezvous]} $PROGRAMS/two_ranks.py {module} '{case}'", **settings)

    def run(self, script: str, limit: int = LIMIT_SECONDS, path: str = "", **variables: object) -> None:
        """Runs the script in both members."""
        detection = PATIENT | {"hang": {"burnWhenLifelessAfterSeconds": limit}}
        agents = self.local.start([self._agent_home] * 2, "--events", detection=detection, fate="Notify")
        options = ["--torchrun", "--watch-ranks", "--agent-wait=5m", "--grace=1s", "--restarts=3", "--wait-for-all"]
        command = [self._fusebox_run, *options, "--", "sh", "-c", script]
        variables |= {
            "PATH": f"{self._programs}:{os.environ['PATH']}",
            "PROGRAMS": _PROGRAMS,
            "PYTHONDONTWRITEBYTECODE": 1,
        }
        variables |= {"JOB_FOLDER": self.local.folder, "GLOO_SOCKET_IFNAME": "lo", "HF_HUB_OFFLINE": 1, **ONE_THREAD}
        variables["PYTHONPATH"] = f"{ROOT}/client/python/src:{path}"
        self.supervisors = [agent.start(command, f"m{n}", **variables) for n, agent in enumerate(agents)]

    def await_burn(self, seconds: float = _WAIT_SECONDS) -> Json:
        """Returns the cause. It is empty if the job has ended, or its pause has lasted that long."""
        agent, began, ended = self.local.agents[0], self.local.folder / "began", self.local.folder / "ended"

        def is_decided() -> bool:
            # Frequent requests would be traffic in the job's network.
            time.sleep(0.2)
            return agent.group()["fuse"] == "Burnt" or ended.exists() or (began.exists() and self.paused() > seconds)

        self.local.until("a burn or the job's end", is_decided, _WAIT_SECONDS)
        cause: Json = agent.group().get("cause", {})
        assert not cause or "lifeless" in cause, json.dumps(cause) + self.log()
        return cause

    def restart(self) -> None:
        self.local.until("the burn in both agents", lambda: self.local.fuse_is("Burnt"))
        self.local.begin_epoch()
        self.local.until("the next epoch", lambda: self.local.fuse_is("Intact"))

    def paused(self) -> float:
        return time.time() - (self.local.folder / "began").stat().st_mtime

    def outcome(self, cause: Json) -> str:
        return f"{'burnt' if cause else 'no burn'} after {self.paused():.1f} s, at a load of {os.getloadavg()[0]:.0f}"

    def probe_threads(self) -> list[Path]:
        """Their folders in /proc. Only a probe's thread blocks all signals."""
        threads = (
            task for file in self.local.folder.glob("*.rank") for task in Path("/proc", file.stem).glob("task/*")
        )
        return [task for task in threads if "SigBlk:\tfffffff" in (task / "status").read_text()]

    def agent_log(self) -> str:
        return self.local.processes["m1-agent"].output()

    def log(self) -> str:
        return "".join(supervisor.output() for supervisor in self.supervisors)
