"""FSDP between the members, and tensor parallelism between pairs of ranks."""

import steps
import torch
import torch.distributed as dist
from torch.distributed.device_mesh import init_device_mesh
from torch.distributed.fsdp import fully_shard
from torch.distributed.tensor.parallel import ColwiseParallel, RowwiseParallel, parallelize_module


def main() -> None:
    dist.init_process_group("gloo")
    mesh = init_device_mesh("cpu", (dist.get_world_size() // 2, 2), mesh_dim_names=("data", "tensor"))
    steps.seed()
    model = torch.nn.Sequential(steps.network(), steps.network())
    for block in model:
        steps.slow_down(block[1], share=1 / len(model))
        parallelize_module(block, mesh["tensor"], {"0": ColwiseParallel(), "2": RowwiseParallel()})
    for part in (*model, model):
        fully_shard(part, mesh=mesh["data"])
    optimizer, run = torch.optim.SGD(model.parameters(), lr=0.01), steps.Steps()
    for _, batch in zip(range(steps.wanted()), steps.loader()):
        optimizer.zero_grad()
        model(batch).square().mean().backward()
        optimizer.step()
        run.end_step()
    run.end_run(model.parameters())


if __name__ == "__main__":
    main()
