"""One rank of the job. It trains until the file `finish` appears in the job's folder.

Rank 0 saves periodically, on SIGTERM and after any error. A save uses no collective, because other ranks may be gone.
"""

import os

from events import Log

# The log begins before the import of PyTorch, whose seconds would hide an overlap with the previous epoch.
RANK, WORLD_SIZE = int(os.environ["RANK"]), int(os.environ["WORLD_SIZE"])
LOG = Log(f"rank {RANK}")

import io
import multiprocessing
import signal
import sys
import time
import traceback
from collections.abc import Iterator

import defects
import regression
import torch
import torch.distributed as dist
from torch.utils.data import DataLoader, Dataset

CHECKPOINT = LOG.folder / "checkpoint.pt"
STEP_SECONDS = 0.1
STEPS_BETWEEN_SAVES = 40
SAVE_SECONDS = 3
SAVE_PARTS = 30
POLL_SECONDS = 0.01


class Terminated(Exception):
    """The process has got SIGTERM."""


class Samples(Dataset):
    def __getitem__(self, index: int) -> list[int]:
        return regression.sample(index)


def start_loader(number: int) -> None:
    # torchrun signals a rank's whole process group, and PyTorch raises an error in a rank whose loader has died.
    if "--loaders-ignore-sigterm" in sys.argv:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
    Log(f"loader {number} of rank {RANK}")


class Trainer:
    def __init__(self) -> None:
        # One assignment replaces step and weights, so that no error can come between them.
        self.state = {"step": 0, "weights": torch.zeros(regression.FEATURES, dtype=torch.int64)}
        if CHECKPOINT.exists():
            self.state = torch.load(CHECKPOINT)
        self.saved_step = self.state["step"]
        self.signals: set[int] = set()
        LOG.write("loaded", self.saved_step)

    def train(self, batches: Iterator[list[list[int]]]) -> None:
        dist.init_process_group("gloo")
        signal.signal(signal.SIGTERM, self.note_signal)
        signal.signal(signal.SIGUSR1, self.note_signal)
        try:
            while self.step(torch.tensor(next(batches))):
                if self.state["step"] % STEPS_BETWEEN_SAVES == 0:
                    self.save()
                time.sleep(STEP_SECONDS)
        except Exception as error:
            LOG.write("interrupted", type(error).__name__)
            raise
        finally:
            self.save()
        LOG.write("finished", [self.state["step"], self.state["weights"].tolist()])

    def step(self, batch: torch.Tensor) -> bool:
        """Returns false, and leaves the weights as they are, if any rank has seen the file `finish`."""
        self.raise_if_signalled()
        defects.raise_if_present(LOG, RANK)
        weights, features, targets = self.state["weights"], batch[:, :-1], batch[:, -1]
        errors = (features * weights).sum(1) - targets
        finish = torch.tensor([int((LOG.folder / "finish").exists())])
        sums = torch.cat([(errors[:, None] * features).sum(0), finish])
        # Python runs no signal handler during a blocking collective, which never ends if another rank is frozen.
        work = dist.all_reduce(sums, async_op=True)
        while not work.is_completed():
            self.raise_if_signalled()
            time.sleep(POLL_SECONDS)
        work.wait()
        if sums[-1]:
            return False
        weights = weights - sums[:-1] // regression.INVERSE_LEARNING_RATE
        self.state = {"step": self.state["step"] + 1, "weights": weights}
        LOG.write("step", self.state["step"])
        return True

    def save(self) -> None:
        """Writes slowly, and always under the same temporary name, so that two writers corrupt the checkpoint."""
        if RANK != 0 or self.state["step"] == self.saved_step:
            return
        # A save that fails is not repeated.
        self.saved_step = self.state["step"]
        LOG.write("saving", self.saved_step)
        buffer = io.BytesIO()
        torch.save(self.state, buffer)
        content, draft = buffer.getvalue(), CHECKPOINT.with_suffix(".new")
        with open(draft, "wb", buffering=0) as file:
            for part in range(SAVE_PARTS):
                file.write(content[len(content) * part // SAVE_PARTS : len(content) * (part + 1) // SAVE_PARTS])
                time.sleep(SAVE_SECONDS / SAVE_PARTS)
        draft.replace(CHECKPOINT)
        LOG.write("saved", self.saved_step)

    def note_signal(self, number: int, _: object) -> None:
        self.signals.add(number)
        LOG.write("signal", signal.Signals(number).name)

    def raise_if_signalled(self) -> None:
        if signal.SIGUSR1 in self.signals:
            raise RuntimeError("the test asked for an exception")
        if signal.SIGTERM in self.signals:
            raise Terminated


def main() -> None:
    trainer = Trainer()
    indices = range(trainer.saved_step * regression.BATCH + RANK, sys.maxsize, WORLD_SIZE)
    loader = DataLoader(
        Samples(),
        batch_size=regression.BATCH // WORLD_SIZE,
        sampler=indices,
        collate_fn=list,
        num_workers=2,
        worker_init_fn=start_loader,
        multiprocessing_context="fork",
    )
    # The loaders start before gloo connects. Otherwise they would keep the sockets of a killed rank open.
    batches = iter(loader)
    code = 0
    try:
        trainer.train(batches)
    except Terminated:
        code = 128 + signal.SIGTERM
    except Exception:
        traceback.print_exc()
        code = 1
    # An ordinary exit would wait for an open collective, and for loaders that ignore SIGTERM.
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    for child in multiprocessing.active_children():
        child.kill()
        child.join()
    LOG.write("ended", code)
    os._exit(code)


if __name__ == "__main__":
    main()
