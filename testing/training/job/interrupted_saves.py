"""Trains with the framework that the argument names, saves every second step, and keeps only one checkpoint.

In epoch 1, rank 0 stands in the middle of its second save until the file `go` exists.
"""

import os
import shutil
import sys
import time
from collections import OrderedDict
from pathlib import Path
from typing import Any

import last_checkpoint
import torch
import torch.distributed as dist

FOLDER = "checkpoints"
STEPS = 1_000_000
INTERRUPTED_STEP = 4


def say(text: str) -> None:
    os.write(1, f"{text}\n".encode())


def begin(step: int) -> None:
    say(f"rank {dist.get_rank()} is process {os.getpid()}, and begins epoch {os.environ['FUSEBOX_EPOCH']} at {step}")


def stand(step: int) -> None:
    if (dist.get_rank(), step, os.environ["FUSEBOX_EPOCH"]) == (0, INTERRUPTED_STEP, "1"):
        say("in the middle")
        while not os.path.exists("go"):
            time.sleep(0.05)


class Slow:
    """A part of a checkpoint that stands while it is serialised."""

    def __init__(self, step: int) -> None:
        self.step = step

    def __reduce__(self) -> tuple[type, tuple[()]]:
        stand(self.step)
        return OrderedDict, ()


def with_torch_save() -> None:
    dist.init_process_group("gloo")
    file = Path("model.pt")
    done = torch.load(file)["step"] if file.exists() else 0
    begin(done)
    for step in range(done + 2, STEPS, 2):
        dist.barrier()
        if dist.get_rank() == 0:
            torch.save({"step": step, "slow": Slow(step), "weights": torch.ones(2_500_000)}, file)
        elif step == INTERRUPTED_STEP and dist.get_rank() < dist.get_world_size() - 1:
            # Unlike a barrier, this fails as soon as the last rank is lost.
            dist.recv(torch.ones(1), dist.get_world_size() - 1)


def with_shards() -> None:
    import torch.distributed.checkpoint as sharded

    dist.init_process_group("gloo")
    state: dict[str, Any] = {"step": 0, f"weights of {dist.get_rank()}": torch.ones(1000)}
    if last := last_checkpoint.last_sharded(FOLDER):
        sharded.load(state, checkpoint_id=last)
    begin(state["step"])
    for step in range(state["step"] + 2, STEPS, 2):
        parts = state | {"step": step, f"slow of {dist.get_rank()}": Slow(step)}
        sharded.save(parts, checkpoint_id=f"{FOLDER}/step-{step}")
        if dist.get_rank() == 0 and step > 2:
            shutil.rmtree(f"{FOLDER}/step-{step - 2}")


def with_transformers() -> None:
    import transformers

    class Trainer(transformers.Trainer):
        def _save_optimizer_and_scheduler(self, folder: str) -> None:
            # The weights are written, and no file is open.
            stand(self.state.global_step)
            super()._save_optimizer_and_scheduler(folder)

    class Witness(transformers.TrainerCallback):
        def on_train_begin(self, _: object, state: Any, control: object, **__: object) -> None:
            begin(state.global_step)

    config = transformers.GPT2Config(
        vocab_size=16, n_positions=8, n_embd=8, n_layer=1, n_head=1, bos_token_id=0, eos_token_id=0
    )
    arguments = transformers.TrainingArguments(
        FOLDER, use_cpu=True, ddp_backend="gloo", max_steps=STEPS, save_steps=2, save_total_limit=1, disable_tqdm=True
    )
    data = [{"input_ids": torch.arange(8), "labels": torch.arange(8)}] * 2400
    trainer = Trainer(transformers.GPT2LMHeadModel(config), arguments, train_dataset=data, callbacks=[Witness()])
    trainer.train(resume_from_checkpoint=last_checkpoint.last_of_transformers(FOLDER))


def with_lightning() -> None:
    import lightning
    from drained_lightning import Line
    from lightning.pytorch.callbacks import ModelCheckpoint

    class Witness(lightning.Callback):
        def on_train_start(self, trainer: lightning.Trainer, *_: object) -> None:
            begin(trainer.global_step)

        def on_save_checkpoint(self, trainer: lightning.Trainer, _: object, checkpoint: dict[str, object]) -> None:
            # Lightning serialises into memory, before it opens a file.
            checkpoint["slow"] = Slow(trainer.global_step)

    trainer = lightning.Trainer(
        accelerator="cpu",
        strategy="ddp",
        num_nodes=2,
        devices=1,
        max_epochs=1,
        logger=False,
        callbacks=[Witness(), ModelCheckpoint(FOLDER, every_n_train_steps=2)],
        enable_progress_bar=False,
    )
    data = torch.utils.data.DataLoader(torch.ones(1, 16).expand(STEPS, 16))
    trainer.fit(Line(), data, ckpt_path=last_checkpoint.last_of_lightning(FOLDER))


if __name__ == "__main__":
    globals()[f"with_{sys.argv[1]}"]()
