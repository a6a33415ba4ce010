"""PyTorch Lightning, with the pauses of long_work.py."""

from typing import Any

import lightning
import long_work
import torch


class Model(lightning.LightningModule):
    def __init__(self) -> None:
        super().__init__()
        self.network = torch.nn.Linear(64, 64)

    def training_step(self, batch: Any) -> Any:
        return self.network(batch).square().mean()

    def on_train_batch_end(self, *_: Any) -> None:
        long_work.after_step(self.global_step, lambda: self.network(torch.rand(4096, 64)))

    def validation_step(self, batch: Any) -> None:
        self.log("loss", self.training_step(batch), sync_dist=True)

    def configure_optimizers(self) -> Any:
        optimizer = torch.optim.AdamW(self.parameters())
        optimizer.register_state_dict_pre_hook(long_work.write_shards)
        return optimizer


def main(_case: str) -> None:
    trainer = lightning.Trainer(
        accelerator="cpu",
        strategy="ddp",
        devices=2,
        num_nodes=2,
        max_epochs=1,
        val_check_interval=long_work.SAVE_STEP,
        default_root_dir=long_work.FOLDER / "saved",
        logger=False,
        enable_progress_bar=False,
    )
    loaders = (torch.utils.data.DataLoader(torch.rand(rows, 64), 8, num_workers=1) for rows in (4000, 500))
    trainer.fit(Model(), *loaders)
