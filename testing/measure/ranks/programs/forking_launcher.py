"""forking_launcher.py MODULE RANKS: imports a program once, and forks this member's ranks for each line of input.

The imports take longer than a hang, so this saves most of a measurement's time. A line holds variables as JSON.
"""

import atexit
import gc
import importlib
import json
import os
import sys

import faults


def main() -> None:
    program, count = importlib.import_module(sys.argv[1]), int(sys.argv[2])
    # Every optimizer imports it.
    importlib.import_module("torch._dynamo")
    # The ranks' garbage collection would copy all shared pages.
    gc.freeze()
    atexit.register(gc.unfreeze)
    first, size = int(os.environ["FUSEBOX_RANK"]) * count, int(os.environ["FUSEBOX_WORLD_SIZE"]) * count
    faults.log("imported")
    while line := sys.stdin.readline():
        ranks = {}
        for local in range(count):
            if pid := os.fork():
                ranks[pid] = first + local
                continue
            os.setsid()
            place = {"RANK": first + local, "LOCAL_RANK": local, "WORLD_SIZE": size, "LOCAL_WORLD_SIZE": count}
            os.environ.update({name: str(value) for name, value in (json.loads(line) | place).items()})
            faults.log("started")
            program.main()
            return
        while ranks:
            pid, status = os.wait()
            faults.log("ended", rank=ranks.pop(pid), code=os.waitstatus_to_exitcode(status))


if __name__ == "__main__":
    main()
