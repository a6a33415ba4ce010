import os
import time
from pathlib import Path

import torch
import torch.distributed as dist

CHECKPOINT = Path(os.environ.get("CHECKPOINT", "/checkpoints/model.pt"))
STEPS = int(os.environ.get("STEPS", "100000"))
HANG = CHECKPOINT.with_name(f"hang-{os.environ['RANK']}")


def next_batch() -> torch.Tensor:
    if HANG.exists():  # A switch that makes this rank's data loader hang, once.
        HANG.unlink()
        time.sleep(86400)
    time.sleep(0.2)
    return torch.randn(32, 16)


dist.init_process_group("gloo")
rank = dist.get_rank()
model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(16, 1))
optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
step = 0
if CHECKPOINT.exists():
    saved = torch.load(CHECKPOINT)
    model.load_state_dict(saved["model"])
    step = saved["step"]
print(f"rank {rank} of {dist.get_world_size()} starts at step {step}", flush=True)

while step < STEPS:
    batch = next_batch()
    loss = (model(batch) - batch.sum(1, keepdim=True)).square().mean()
    optimizer.zero_grad()
    loss.backward()
    optimizer.step()
    step += 1
    if rank == 0 and step % 10 == 0:
        # The rename keeps the last checkpoint whole if this process is killed while it saves.
        torch.save({"model": model.state_dict(), "step": step}, f"{CHECKPOINT}.new")
        os.replace(f"{CHECKPOINT}.new", CHECKPOINT)
        print(f"saved step {step}", flush=True)
dist.destroy_process_group()
