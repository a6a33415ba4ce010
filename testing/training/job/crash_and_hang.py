"""Trains with the framework that the argument names. The last rank crashes once, and later hangs once before a save."""

import os
import sys
import threading
import time
from pathlib import Path

import torch
import torch.distributed as dist

FOLDER = Path(os.environ["JOB_FOLDER"])
SAVE_STEPS, CRASH_STEP, HANG_STEP, LAST_STEP = 20, 30, 80, 100


def is_first_time(mark: str) -> bool:
    if dist.get_rank() < dist.get_world_size() - 1 or (FOLDER / mark).exists():
        return False
    (FOLDER / mark).touch()
    return True


def after(step: int) -> None:
    assert int(os.environ["RANK"]) == dist.get_rank()
    time.sleep(0.2)
    if step == CRASH_STEP and is_first_time("crashed"):
        raise ValueError("a bad batch")
    if step == HANG_STEP and is_first_time("began"):
        threading.Event().wait()
    if step == LAST_STEP:
        (FOLDER / "ended").touch()


def loss(model: torch.nn.Module) -> torch.Tensor:
    return model(torch.ones(8, 32)).square().mean()


def with_fsdp(model: torch.nn.Module) -> None:
    from torch.distributed import checkpoint, fsdp

    dist.init_process_group("gloo")
    fsdp.fully_shard(model, mesh=dist.device_mesh.init_device_mesh("cpu", (dist.get_world_size(),)))
    optimizer, savers, saving = torch.optim.SGD(model.parameters(), lr=0.01), dist.new_group(), None
    in_process = checkpoint.state_dict_saver.AsyncCheckpointerType.PROCESS
    if done := max((int(each.parent.name) for each in FOLDER.glob("*/.metadata")), default=0):
        checkpoint.load(model.state_dict(), checkpoint_id=FOLDER / str(done))
    for step in range(done + 1, LAST_STEP + 1):
        loss(model).backward()
        optimizer.step()
        optimizer.zero_grad()
        after(step)
        if step % SAVE_STEPS == 0:
            if saving:
                saving.result()
            state, path = model.state_dict(), FOLDER / str(step)
            saving = checkpoint.async_save(
                state, checkpoint_id=path, process_group=savers, async_checkpointer_type=in_process
            )
    if saving:
        saving.result()
    dist.destroy_process_group()


def with_deepspeed(model: torch.nn.Module) -> None:
    import deepspeed

    # That operation would need a compiler.
    deepspeed.ops.__compatible_ops__["deepspeed_shm_comm"] = False
    deepspeed.init_distributed("gloo")
    config = {"train_micro_batch_size_per_gpu": 8, "zero_optimization": {"stage": 2, "reduce_bucket_size": 5000}}
    engine, *_ = deepspeed.initialize(model=model, optimizer=torch.optim.Adam(model.parameters()), config=config)
    engine.load_checkpoint(str(FOLDER))
    for step in range(engine.global_steps + 1, LAST_STEP + 1):
        engine.backward(loss(engine))
        engine.step()
        after(step)
        if step % SAVE_STEPS == 0:
            engine.save_checkpoint(str(FOLDER))
    dist.destroy_process_group()


def with_lightning(model: torch.nn.Module) -> None:
    import lightning

    class Module(lightning.LightningModule):
        def __init__(self) -> None:
            super().__init__()
            self.model = model

        def training_step(self, _: object) -> torch.Tensor:
            return loss(self.model)

        def on_train_batch_end(self, *_: object) -> None:
            after(self.global_step)

        def configure_optimizers(self) -> torch.optim.Optimizer:
            return torch.optim.SGD(self.parameters(), lr=0.01)

    saver = lightning.pytorch.callbacks.ModelCheckpoint(FOLDER, save_last=True)
    trainer = lightning.Trainer(
        accelerator="cpu", num_nodes=2, devices=2, max_steps=LAST_STEP, logger=False, callbacks=[saver]
    )
    trainer.fit(Module(), torch.utils.data.DataLoader(range(4 * SAVE_STEPS)), ckpt_path="last")


if __name__ == "__main__":
    frameworks = {"fsdp": with_fsdp, "deepspeed": with_deepspeed, "lightning": with_lightning}
    frameworks[sys.argv[1]](torch.nn.Linear(32, 32))
