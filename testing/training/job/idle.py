"""A rank that needs neither the other ranks nor PyTorch, and ends at once on SIGTERM."""

import itertools
import os
import time

from events import Log

if __name__ == "__main__":
    log = Log(f"rank {os.environ['RANK']}")
    for step in itertools.count(1):
        log.write("step", step)
        time.sleep(0.5)
