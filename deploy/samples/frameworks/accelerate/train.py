"""Fits a line with Accelerate. All members share the working directory, which holds the checkpoints."""

from pathlib import Path

import torch
from accelerate import Accelerator

LATEST = Path("latest")
STEPS = 2000


def main() -> None:
    accelerator = Accelerator()
    line = torch.nn.Linear(16, 1)
    model, optimizer = accelerator.prepare(line, torch.optim.SGD(line.parameters(), lr=0.001))
    done = int(LATEST.read_text()) if LATEST.exists() else 0
    if done:
        accelerator.load_state(f"step-{done}")
    for step in range(done + 1, STEPS + 1):
        data = torch.randn(32, 16, device=accelerator.device)
        optimizer.zero_grad()
        accelerator.backward(torch.nn.functional.mse_loss(model(data), data.sum(1, keepdim=True)))
        optimizer.step()
        if step % 100 == 0:
            accelerator.save_state(f"step-{step}")
            # A checkpoint counts only once every rank has written its part.
            accelerator.wait_for_everyone()
            if accelerator.is_main_process:
                LATEST.with_suffix(".new").write_text(str(step))
                LATEST.with_suffix(".new").replace(LATEST)
            print(
                f"step {step}, rank {accelerator.process_index} of {accelerator.num_processes},"
                f" weights {line.weight.sum():.6f}",
                flush=True,
            )
    accelerator.wait_for_everyone()
    accelerator.end_training()


if __name__ == "__main__":
    main()
