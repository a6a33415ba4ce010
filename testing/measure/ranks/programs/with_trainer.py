"""The Trainer of Transformers, with a tiny GPT-2. In a job with pauses, it also evaluates and saves by itself."""

from typing import Any

import faults
import steps
import torch
from transformers import GPT2Config, GPT2LMHeadModel, Trainer, TrainerCallback, TrainingArguments

WORDS = 32


class EndOfStep(TrainerCallback):
    def __init__(self, run: steps.Steps) -> None:
        self._run = run

    def on_step_end(self, *_: Any, **__: Any) -> None:
        self._run.end_step()


def as_text(rows: list[Any]) -> dict[str, Any]:
    words = (torch.stack(rows)[:, :8] * 100).long() % WORDS
    return {"input_ids": words, "labels": words}


def main() -> None:
    steps.seed()
    config = GPT2Config(vocab_size=WORDS, n_embd=16, n_layer=1, n_head=1, n_positions=8, bos_token_id=0, eos_token_id=0)
    model, run = GPT2LMHeadModel(config), steps.Steps()
    steps.slow_down(model.transformer.h[0].mlp)
    arguments = TrainingArguments(
        str(faults.FOLDER / "saved"),
        use_cpu=True,
        ddp_backend="gloo",
        max_steps=steps.wanted(),
        dataloader_num_workers=1,
        eval_strategy="steps" if steps.WITH_PAUSES else "no",
        save_strategy="steps" if steps.WITH_PAUSES else "no",
        eval_steps=100,
        save_steps=100,
        save_total_limit=1,
        report_to="none",
        disable_tqdm=True,
    )
    Trainer(model, arguments, as_text, steps.Rows(), steps.Rows(1000), callbacks=[EndOfStep(run)]).train()
    run.end_run(model.parameters())


if __name__ == "__main__":
    main()
