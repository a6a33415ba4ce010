"""Fits a line with DistributedDataParallel. All members share the working directory, which holds the checkpoint."""

import os

import torch
import torch.distributed as dist

CHECKPOINT = "model.pt"
STEPS = 2000


def main() -> None:
    dist.init_process_group("gloo")
    model = torch.nn.Linear(16, 1)
    done = 0
    if os.path.exists(CHECKPOINT):
        saved = torch.load(CHECKPOINT)
        model.load_state_dict(saved["model"])
        done = saved["step"]
    parallel = torch.nn.parallel.DistributedDataParallel(model)
    optimizer = torch.optim.SGD(parallel.parameters(), lr=0.001)
    for step in range(done + 1, STEPS + 1):
        data = torch.randn(32, 16)
        optimizer.zero_grad()
        torch.nn.functional.mse_loss(parallel(data), data.sum(1, keepdim=True)).backward()
        optimizer.step()
        if step % 100 == 0:
            if dist.get_rank() == 0:
                # The rename keeps a half-written file from being loaded.
                torch.save({"model": model.state_dict(), "step": step}, CHECKPOINT + ".new")
                os.replace(CHECKPOINT + ".new", CHECKPOINT)
            print(
                f"step {step}, rank {dist.get_rank()} of {dist.get_world_size()}, weights {model.weight.sum():.6f}",
                flush=True,
            )
    dist.barrier()
    dist.destroy_process_group()


if __name__ == "__main__":
    main()
