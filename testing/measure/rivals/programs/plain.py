"""The job as it is written without any tool. The other programs are changed copies, so that a diff counts the lines."""

import torch.distributed as dist
import work

model = work.Model()
dist.init_process_group("gloo")
while model.step < work.STEPS:
    gradient = model.gradient()
    dist.all_reduce(gradient)
    model.update(gradient / dist.get_world_size(), dist.get_world_size())
    if model.step % work.SAVE_EVERY == 0:
        if dist.get_rank() == 0:
            model.save()
        dist.barrier()
