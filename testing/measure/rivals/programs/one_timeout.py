"""The job with a timeout for all collectives that is just above its longest pause."""

from datetime import timedelta

import torch.distributed as dist
import work

model = work.Model()
dist.init_process_group("gloo", timeout=timedelta(seconds=22))
while model.step < work.STEPS:
    gradient = model.gradient()
    dist.all_reduce(gradient)
    model.update(gradient / dist.get_world_size(), dist.get_world_size())
    if model.step % work.SAVE_EVERY == 0:
        if dist.get_rank() == 0:
            model.save()
        dist.barrier()
