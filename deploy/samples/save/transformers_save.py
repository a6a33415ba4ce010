"""Lets Transformers' Trainer save on SIGTERM, for fusebox-run --save-within.

Trainer(..., callbacks=[SaveOnSigterm()])
"""

import signal

import torch
from transformers import TrainerCallback, TrainerControl, TrainerState, TrainingArguments


class SaveOnSigterm(TrainerCallback):
    """Saves and stops after the same step at all ranks, which enable_jit_checkpoint does not ensure."""

    signalled = False

    def on_train_begin(self, *_: object, **__: object) -> None:
        signal.signal(signal.SIGTERM, self._note_signal)

    def on_step_end(self, args: TrainingArguments, state: TrainerState, control: TrainerControl, **_: object) -> None:
        signalled = torch.tensor(int(self.signalled), device=args.device)
        if args.world_size > 1:
            torch.distributed.all_reduce(signalled)
        if signalled:
            control.should_save = control.should_training_stop = True

    def _note_signal(self, *_: object) -> None:
        self.signalled = True
