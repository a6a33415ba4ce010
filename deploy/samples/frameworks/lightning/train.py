"""Fits a line with PyTorch Lightning. All members share the working directory, which holds the checkpoints."""

import glob
import os
import zipfile

import lightning
import torch
from lightning.pytorch.callbacks import ModelCheckpoint

STEPS = 2000
DEVICES = 2


class Line(lightning.LightningModule):
    def __init__(self) -> None:
        super().__init__()
        self.model = torch.nn.Linear(16, 1)

    def training_step(self, data: torch.Tensor) -> torch.Tensor:
        return torch.nn.functional.mse_loss(self.model(data), data.sum(1, keepdim=True))

    def configure_optimizers(self) -> torch.optim.Optimizer:
        return torch.optim.SGD(self.parameters(), lr=0.001)

    def on_train_epoch_end(self) -> None:
        print(
            f"step {self.global_step}, rank {self.global_rank} of {self.trainer.world_size},"
            f" weights {self.model.weight.sum():.6f}",
            flush=True,
        )


def main() -> None:
    members = int(os.environ["FUSEBOX_WORLD_SIZE"])
    trainer = lightning.Trainer(
        accelerator="cpu",
        strategy="ddp",
        num_nodes=members,
        devices=DEVICES,
        max_steps=STEPS,
        logger=False,
        callbacks=[ModelCheckpoint(".")],
        enable_progress_bar=False,
    )
    hundred_steps = torch.utils.data.DataLoader(torch.randn(100 * 32 * members * DEVICES, 16), batch_size=32)
    # A crash can leave a torn file, which lacks the end of its archive.
    complete = filter(zipfile.is_zipfile, glob.glob("*.ckpt"))
    trainer.fit(Line(), hundred_steps, ckpt_path=max(complete, key=os.path.getmtime, default=None))


if __name__ == "__main__":
    main()
