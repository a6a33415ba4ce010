"""Work of rank 0 that outlasts the limit for a lifeless job. Each finished piece adds its name to `work`."""

import os
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import tokenizers
import torch

FOLDER = Path(os.environ["JOB_FOLDER"])
SECONDS = 25
STEP_SECONDS = 0.2
SAVE_STEP, LAST_STEP = 60, 70


def _repeat(name: str, action: Callable[[], object]) -> None:
    if os.environ["RANK"] == "0":
        (FOLDER / "began").open("a").close()
        end = time.monotonic() + SECONDS
        while time.monotonic() < end:
            action()
        with open(FOLDER / "work", "a", encoding="utf-8") as file:
            print(name, file=file)


def tokenise() -> None:
    lines = Path(torch.__file__).read_text(encoding="utf-8").splitlines() * 50
    tokenizer = tokenizers.ByteLevelBPETokenizer()
    tokenizer.train_from_iterator(lines[:3000], show_progress=False)
    _repeat("tokenising", lambda: tokenizer.encode_batch(lines))


def evaluate(forward: Callable[[], object]) -> None:
    with torch.no_grad():
        _repeat("evaluation", forward)


def write_shards(*_: Any) -> None:
    """As a hook of the optimizer, this makes the framework's own save as long as that of a large model."""

    def write() -> None:
        with open(FOLDER / "shard", "wb") as file:
            torch.save(torch.rand(1 << 20), file)
            os.fsync(file.fileno())
        time.sleep(0.5)

    _repeat("save", write)


def archive() -> None:
    _repeat("archive", lambda: subprocess.run(["tar", "czf", "saved.tgz", "saved", "shard"], cwd=FOLDER, check=True))


def after_step(step: int, forward: Callable[[], object]) -> None:
    time.sleep(STEP_SECONDS)
    if step == 40:
        tokenise()
    elif step == 50:
        evaluate(forward)
    elif step == SAVE_STEP + 5:
        archive()
    elif step == LAST_STEP and os.environ["RANK"] == "0":
        (FOLDER / "ended").touch()
        time.sleep(3600)
