"""Lets PyTorch Lightning save on SIGTERM, for fusebox-run --save-within.

Trainer(callbacks=[ModelCheckpoint(..., save_on_exception=True), SaveOnSigterm()])
"""

import signal

from lightning import Callback, Trainer


class SaveOnSigterm(Callback):
    """Stops all ranks after the same step. It replaces Lightning's handler, whose collective can hang the job."""

    signalled = False

    def on_train_start(self, *_: object) -> None:
        signal.signal(signal.SIGTERM, self._note_signal)

    def on_train_batch_end(self, trainer: Trainer, *_: object) -> None:
        if trainer.strategy.reduce_boolean_decision(self.signalled, all=False):
            # ModelCheckpoint saves on this exception. After any other code than 0, Lightning kills the pod's ranks.
            raise SystemExit(0)

    def _note_signal(self, *_: object) -> None:
        self.signalled = True
