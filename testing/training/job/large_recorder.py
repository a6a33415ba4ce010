"""Prints the probe's share of the time of a rank with a full recorder and large groups, which pauses every minute."""

import sys
import time
from pathlib import Path

import torch
import torch.distributed as dist

MINUTES, PAUSE_SECONDS = 6, 5

dist.init_process_group("gloo", store=dist.HashStore(), rank=0, world_size=1)
groups = []
for number in range(4):
    # The recorder lists these members, although the group has only one.
    options = dist.ProcessGroupGloo._Options()
    options._devices = [dist.ProcessGroupGloo.create_device(interface="lo")]
    options.global_ranks_in_group, options.group_name = list(range(16384)), f"large{number}"
    groups.append(dist.ProcessGroupGloo(dist.HashStore(), 0, 1, options))
for _ in range(20_000):
    dist.all_reduce(torch.zeros(1))

(probe,) = (ident for ident, frame in sys._current_frames().items() if Path(frame.f_code.co_filename) != Path(__file__))
clock = time.pthread_getcpuclockid(probe)
used, began = time.clock_gettime(clock), time.monotonic()
for minute in range(1, MINUTES + 1):
    time.sleep(PAUSE_SECONDS)
    while time.monotonic() - began < 60 * minute:
        dist.all_reduce(torch.zeros(1))
        time.sleep(0.1)
print("share", (time.clock_gettime(clock) - used) / (time.monotonic() - began))
