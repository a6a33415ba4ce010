"""Two members on loopback, each a real agent and a command under fusebox-run. This module starts the epochs."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from driver import ROOT, LocalAgents
from driver.host import empty_folder, proc, tool

SAMPLES = ROOT / "deploy/samples/frameworks"
NAMES = ["torchrun", "lightning", "accelerate", "deepspeed", "openmpi"]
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


class Pair(LocalAgents):
    """Logs and checkpoints go into the folder."""

    def launch(self, command: list[object]) -> None:
        agents = self.start([ROOT / "agent/target/fusebox-agent"] * 2, detection=DETECTION, group="pair")
        self.members = [agent.start(command, f"member-{rank}", **ENVIRONMENT) for rank, agent in enumerate(agents)]

    def run_until(self, what: str, condition: Callable[[], bool]) -> None:
        """Waits for the condition, and begins the next epoch after each burn."""

        def poll() -> bool:
            if self.fuse_is("Burnt"):
                self.begin_epoch()
            return condition()

        self.until(what, poll, PATIENCE_SECONDS)

    def log(self, rank: int) -> str:
        return self.members[rank].output()

    def below(self, rank: int, waiting: bool) -> list[int]:
        """Returns the member's waiting successors, or its other processes."""
        found = descendants(self.members[rank].popen.pid)
        return [pid for pid in found if (proc(pid, "comm") == "fusebox-warm\n") == waiting]

    def training_process(self, rank: int) -> int:
        """Returns the last process below that member's launchers that runs a Python script."""
        scripts = [pid for pid in self.below(rank, waiting=False) if ".py\0" in proc(pid, "cmdline")]
        if not scripts:
            raise Failure(f"member {rank} runs no Python script")
        return scripts[-1]


def descendants(pid: int) -> Iterator[int]:
    for task in Path(f"/proc/{pid}/task").glob("*"):
        for child in map(int, proc(pid, f"task/{task.name}/children").split()):
            yield child
            yield from descendants(child)


def measure_each(samples: list[Path], supervisor: list[object], measure: Callable[[Pair], str], isolated: bool) -> int:
    """Prints a line for each sample, and returns the exit code. Unless isolated, it first starts the program anew."""
    if not isolated:
        tool("tools/launch/build-agent")
        tool("run/build")
        # PyTorch's store listens on every address, whatever it is told.
        os.execvp("unshare", ["unshare", "--net", "--map-root-user", sys.executable, "-B", *sys.argv, "--isolated"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    # Exit through the clean-up, which ends the agents and the members.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(128 + signal.SIGTERM))
    failed = False
    for sample in samples:
        folder = Path(__file__).resolve().with_name("target") / (sample.name + "-warm" * ("--warm" in supervisor))
        options = {"openmpi": [], "lightning": ["--lightning"]}.get(sample.name, ["--torchrun"])
        with Pair(empty_folder(folder)) as pair:
            try:
                pair.launch([*supervisor, *options, "--restarts=1", "--", sample / "start"])
                result = measure(pair)
            except (Failure, OSError) as failure:
                failed, result = True, f"FAILED  {failure}; see {os.path.relpath(folder)}"
        print(f"{sample.name:12}{result}", flush=True)
    return int(failed)
