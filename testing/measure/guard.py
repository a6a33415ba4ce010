"""How long after a fault the collectives of guarded gloo ranks raise, each rank beside an agent, all on this machine.

usage: testing/measure/guard.py [PYTHON-WITH-TORCH [RUNS]]
"""

from __future__ import annotations

import signal
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "cluster"))

from driver import ROOT, LocalAgents
from driver.host import free_port, tool

RANKS = 4

TRAIN = """
import time, torch, torch.distributed
import fusebox.torch

@fusebox.torch.guard()
def main():
    torch.distributed.init_process_group("gloo")
    gradients = torch.ones(1000)
    torch.distributed.all_reduce(gradients)
    print("training", flush=True)
    try:
        while True:
            torch.distributed.all_reduce(gradients)
    finally:
        print("raised at", time.monotonic(), flush=True)

main()
"""


def run(python: str, fault: str) -> list[float]:
    """Break the last rank; the seconds after which each other one's collective raised."""
    with tempfile.TemporaryDirectory() as folder, LocalAgents(Path(folder)) as local:
        agents = local.start([Path(tool("tools/launch/build-agent"))] * RANKS, detection={})
        common = {"WORLD_SIZE": RANKS, "MASTER_ADDR": "127.0.0.1", "MASTER_PORT": free_port(), "OMP_NUM_THREADS": 1}
        common |= {"GLOO_SOCKET_IFNAME": "lo", "PYTHONPATH": ROOT / "client/python/src"}
        ranks = [agent.start([python, "-c", TRAIN], f"rank-{n}", RANK=n, **common) for n, agent in enumerate(agents)]
        local.until("all ranks to train", lambda: all("training\n" in rank.output() for rank in ranks))
        victim, began = ranks.pop(), time.monotonic()
        if fault == "kill":
            victim.kill()
        else:
            victim.popen.send_signal(signal.SIGSTOP)
            local.processes[f"m{RANKS - 1}-agent"].popen.send_signal(signal.SIGSTOP)
        assert all(rank.wait() and "FuseBurntError" in rank.output() for rank in ranks)
        return [float(rank.output().partition("raised at ")[2].split()[0]) - began for rank in ranks]


def main(python: str = sys.executable, runs: str = "10") -> None:
    """Print a line for each fault."""
    for fault in ("kill", "freeze"):
        took = sorted(seconds for _ in range(int(runs)) for seconds in run(python, fault))
        print(f"{fault}: {len(took)} survivors, p50 {took[len(took) // 2]:.3f} s, last {took[-1]:.3f} s", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
