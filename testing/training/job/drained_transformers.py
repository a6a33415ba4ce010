"""Trains a tiny GPT-2 with Transformers' Trainer and the sample's callback."""

import os

import drained
import torch
import transformers
from events import Log
from last_checkpoint import last_of_transformers
from transformers import TrainerControl, TrainerState
from transformers_save import SaveOnSigterm


class Witness(transformers.TrainerCallback):
    def __init__(self, log: Log) -> None:
        self.log = log

    def on_train_begin(self, _: object, state: TrainerState, control: TrainerControl, **__: object) -> None:
        self.log.write("loaded", state.global_step)
        drained.log_signals(self.log)

    def on_step_end(self, _: object, state: TrainerState, control: TrainerControl, **__: object) -> None:
        control.should_training_stop |= drained.end_step(self.log, state.global_step)
        if control.should_save:
            drained.slow_down_save(self.log, state.global_step)


def main() -> None:
    log = drained.open_log(int(os.environ["RANK"]))
    config = transformers.GPT2Config(
        vocab_size=16, n_positions=8, n_embd=8, n_layer=1, n_head=1, bos_token_id=0, eos_token_id=0
    )
    arguments = transformers.TrainingArguments(
        str(log.folder), use_cpu=True, ddp_backend="gloo", max_steps=1_000_000, save_strategy="no", disable_tqdm=True
    )
    tokens = torch.arange(8)
    trainer = transformers.Trainer(
        transformers.GPT2LMHeadModel(config),
        arguments,
        train_dataset=[{"input_ids": tokens, "labels": tokens}] * 2400,
        callbacks=[SaveOnSigterm(), Witness(log)],
    )
    trainer.train(resume_from_checkpoint=last_of_transformers(str(log.folder)))


if __name__ == "__main__":
    main()
