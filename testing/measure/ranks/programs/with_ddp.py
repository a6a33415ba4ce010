"""DistributedDataParallel with several buckets."""

import steps
import torch
import torch.distributed as dist


def main() -> None:
    dist.init_process_group("gloo")
    steps.seed()
    network = steps.network()
    steps.slow_down(network[1])
    model = torch.nn.parallel.DistributedDataParallel(network, bucket_cap_mb=0.02)
    optimizer, run = torch.optim.SGD(model.parameters(), lr=0.01), steps.Steps()
    for _, batch in zip(range(steps.wanted()), steps.loader()):
        optimizer.zero_grad()
        model(batch).square().mean().backward()
        optimizer.step()
        run.end_step()
    run.end_run(model.parameters())


if __name__ == "__main__":
    main()
