"""PyTorch Lightning. In a job with pauses, it also validates and saves by itself."""

import os
from typing import Any

import faults
import lightning
import steps
import torch


class Model(lightning.LightningModule):
    def __init__(self) -> None:
        super().__init__()
        self.network, self.run = steps.network(), steps.Steps()
        steps.slow_down(self.network[1])

    def training_step(self, batch: Any) -> Any:
        return self.network(batch).square().mean()

    def on_train_batch_end(self, *_: Any) -> None:
        self.run.end_step()

    def validation_step(self, batch: Any) -> None:
        self.log("loss", self.training_step(batch), sync_dist=True)

    def configure_optimizers(self) -> Any:
        return torch.optim.SGD(self.parameters(), lr=0.01)


def main() -> None:
    steps.seed()
    model, devices = Model(), int(os.environ["LOCAL_WORLD_SIZE"])
    trainer = lightning.Trainer(
        accelerator="cpu",
        strategy="ddp",
        devices=devices,
        num_nodes=int(os.environ["WORLD_SIZE"]) // devices,
        max_steps=steps.wanted(),
        val_check_interval=100,
        limit_val_batches=30 if steps.WITH_PAUSES else 0,
        enable_checkpointing=steps.WITH_PAUSES,
        default_root_dir=faults.FOLDER,
        logger=False,
        enable_progress_bar=False,
        enable_model_summary=False,
    )
    trainer.fit(model, steps.loader(), steps.loader(1000))
    model.run.end_run(model.parameters())


if __name__ == "__main__":
    main()
