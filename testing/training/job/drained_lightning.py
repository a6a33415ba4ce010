"""Trains with Lightning and the sample's callback. Lightning starts the pod's second rank."""

import os

import drained
import lightning
import torch
from events import Log
from lightning.pytorch.callbacks import ModelCheckpoint
from lightning_save import SaveOnSigterm

DEVICES = 2


class Line(lightning.LightningModule):
    def __init__(self) -> None:
        super().__init__()
        self.model = torch.nn.Linear(16, 1)

    def training_step(self, data: torch.Tensor) -> torch.Tensor:
        return torch.nn.functional.mse_loss(self.model(data), data.sum(1, keepdim=True))

    def configure_optimizers(self) -> torch.optim.Optimizer:
        return torch.optim.SGD(self.parameters(), lr=0.001)


class Witness(lightning.Callback):
    def __init__(self, log: Log) -> None:
        self.log_file = log

    def on_train_start(self, trainer: lightning.Trainer, *_: object) -> None:
        self.log_file.write("loaded", trainer.global_step)
        drained.log_signals(self.log_file)

    def on_before_optimizer_step(self, trainer: lightning.Trainer, *_: object) -> None:
        trainer.should_stop = drained.end_step(self.log_file, trainer.global_step + 1)

    def on_save_checkpoint(self, trainer: lightning.Trainer, *_: object) -> None:
        drained.slow_down_save(self.log_file, trainer.global_step)


def main() -> None:
    log = drained.open_log(DEVICES * int(os.environ["NODE_RANK"]) + int(os.environ.get("LOCAL_RANK", "0")))
    checkpoint = log.folder / "model.ckpt"
    saver = ModelCheckpoint(log.folder, "model", enable_version_counter=False, save_on_exception=True)
    trainer = lightning.Trainer(
        accelerator="cpu",
        strategy="ddp",
        num_nodes=int(os.environ["FUSEBOX_WORLD_SIZE"]),
        devices=DEVICES,
        max_epochs=1,
        logger=False,
        callbacks=[SaveOnSigterm(), Witness(log), saver],
        enable_progress_bar=False,
    )
    data = torch.utils.data.DataLoader(torch.ones(1, 16).expand(1_000_000, 16))
    trainer.fit(Line(), data, ckpt_path=checkpoint if checkpoint.exists() else None)


if __name__ == "__main__":
    main()
