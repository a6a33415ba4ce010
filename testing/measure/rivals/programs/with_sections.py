"""The job with NVRx's sections, each of which has its own timeout."""

import torch.distributed as dist
import work
from nvidia_resiliency_ext.fault_tolerance import RankMonitorClient

model = work.Model()
dist.init_process_group("gloo")
monitor = RankMonitorClient()
monitor.init_workload_monitoring()
while model.step < work.STEPS:
    monitor.start_section("step")
    gradient = model.gradient()
    monitor.end_section("step")
    dist.all_reduce(gradient)
    model.update(gradient / dist.get_world_size(), dist.get_world_size())
    if model.step % work.SAVE_EVERY == 0:
        monitor.start_section("save")
        if dist.get_rank() == 0:
            model.save()
        dist.barrier()
        monitor.end_section("save")
