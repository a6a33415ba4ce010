"""Fits a line with DeepSpeed's ZeRO stage 1. All members share the working directory, which holds the checkpoints."""

from pathlib import Path

import deepspeed
import torch

LATEST = Path("latest")
STEPS = 2000


def main() -> None:
    deepspeed.init_distributed("gloo")
    line = torch.nn.Linear(16, 1)
    config = {"train_micro_batch_size_per_gpu": 32, "zero_optimization": {"stage": 1, "reduce_bucket_size": 1000}}
    engine, *_ = deepspeed.initialize(
        model=line, optimizer=torch.optim.Adam(line.parameters(), lr=0.001), config=config
    )
    done = int(LATEST.read_text()) if LATEST.exists() else 0
    if done:
        engine.load_checkpoint(".", f"step-{done}")
    for step in range(done + 1, STEPS + 1):
        data = torch.randn(32, 16, device=engine.device)
        engine.backward(torch.nn.functional.mse_loss(engine(data), data.sum(1, keepdim=True)))
        engine.step()
        if step % 100 == 0:
            # Returns once every rank has written its part. The rename keeps a half-written name from being read.
            engine.save_checkpoint(".", f"step-{step}", save_latest=False)
            if engine.global_rank == 0:
                LATEST.with_suffix(".new").write_text(str(step))
                LATEST.with_suffix(".new").replace(LATEST)
            print(
                f"step {step}, rank {engine.global_rank} of {engine.world_size}, weights {line.weight.sum():.6f}",
                flush=True,
            )
    torch.distributed.barrier()
    torch.distributed.destroy_process_group()


if __name__ == "__main__":
    main()
