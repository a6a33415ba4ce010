"""The job with a short timeout for its steps, and a long one for its saves."""

from datetime import timedelta

import torch.distributed as dist
import work

model = work.Model()
dist.init_process_group("gloo")
dist.set_timeout(timedelta(seconds=1))
while model.step < work.STEPS:
    gradient = model.gradient()
    dist.all_reduce(gradient)
    model.update(gradient / dist.get_world_size(), dist.get_world_size())
    if model.step % work.SAVE_EVERY == 0:
        if dist.get_rank() == 0:
            model.save()
        dist.barrier(timeout=timedelta(seconds=22))
