"""The Trainer of Transformers, with a tiny GPT-2 and the pauses of long_work.py."""

from typing import Any

import long_work
import torch
from transformers import GPT2Config, GPT2LMHeadModel, Trainer, TrainerCallback, TrainingArguments


class Pauses(TrainerCallback):
    def on_step_end(self, _arguments: Any, state: Any, _control: Any, model: Any, **_: Any) -> None:
        long_work.after_step(state.global_step, lambda: model(torch.randint(32, (512, 8))))


def main(_case: str) -> None:
    config = GPT2Config(vocab_size=32, n_embd=16, n_layer=1, n_head=1, n_positions=8, bos_token_id=0, eos_token_id=0)
    model, rows = GPT2LMHeadModel(config), [{"input_ids": row, "labels": row} for row in torch.randint(32, (4000, 8))]
    optimizer = torch.optim.AdamW(model.parameters())
    optimizer.register_state_dict_pre_hook(long_work.write_shards)
    arguments = TrainingArguments(
        str(long_work.FOLDER / "saved"),
        use_cpu=True,
        ddp_backend="gloo",
        dataloader_num_workers=1,
        eval_strategy="steps",
        eval_steps=long_work.SAVE_STEP,
        save_steps=long_work.SAVE_STEP,
        report_to="none",
        disable_tqdm=True,
    )
    Trainer(model, arguments, None, rows, rows[:500], callbacks=[Pauses()], optimizers=(optimizer, None)).train()
