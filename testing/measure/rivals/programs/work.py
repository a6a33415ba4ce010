"""The model that all programs train, their log, and the faults that the measurement orders through files."""

import json
import os
import signal
import time
import uuid
from pathlib import Path

import torch

FOLDER, HOST = Path(os.environ["JOB_FOLDER"]), os.environ["JOB_HOST"]
PROCESS = uuid.uuid4().hex[:8]
STEPS, SAVE_EVERY = 20_000, 5
# The sleep in each step stands for a GPU.
DEVICE_SECONDS = 0.2
HANG_SECONDS, LONG_SAVE_SECONDS = 3600, 20


def log(what: str, **facts: float) -> None:
    entry = {"what": what, "at": time.monotonic(), "host": HOST, "process": PROCESS, **facts}
    with open(FOLDER / "log.jsonl", "a", encoding="utf-8") as file:
        file.write(json.dumps(entry) + "\n")


def take_order(name: str) -> bool:
    try:
        (FOLDER / name).rename(FOLDER / "taken-order")
    except FileNotFoundError:
        return False
    log("fault")
    return True


def write_slowly(path: Path) -> None:
    """Writes 10 MB a second, as to a slow file server. Each block replaces the last, to spare the disk."""
    end = time.monotonic() + LONG_SAVE_SECONDS
    with open(path, "wb", buffering=0) as file:
        while time.monotonic() < end:
            os.pwrite(file.fileno(), bytes(1_000_000), 0)
            time.sleep(0.1)


class Model:
    """A linear regression that starts from its last checkpoint."""

    def __init__(self) -> None:
        log("start")
        self.step, self.weights, self._began = 0, torch.zeros(64), 0.0
        if (FOLDER / "checkpoint").exists():
            self.load_state_dict(torch.load(FOLDER / "checkpoint"))

    def state_dict(self) -> dict[str, torch.Tensor]:
        return {"step": torch.tensor(self.step), "weights": self.weights}

    def load_state_dict(self, state: dict[str, torch.Tensor]) -> None:
        self.step, self.weights = int(state["step"]), state["weights"]

    def gradient(self) -> torch.Tensor:
        self._began = time.monotonic()
        if take_order(f"kill-{HOST}"):
            os.kill(os.getpid(), signal.SIGKILL)
        if take_order(f"hang-{HOST}"):
            time.sleep(HANG_SECONDS)
        time.sleep(DEVICE_SECONDS)
        data = torch.randn(32, 64)
        return data.T @ (data @ self.weights - data.sum(1)) / len(data)

    def update(self, gradient: torch.Tensor, ranks: int) -> None:
        self.weights -= 0.01 * gradient
        self.step += 1
        log("step", began=self._began, step=self.step, ranks=ranks)

    def save(self) -> None:
        if take_order("pause"):
            write_slowly(FOLDER / "checkpoint.new")
        torch.save(self.state_dict(), FOLDER / "checkpoint.new")
        (FOLDER / "checkpoint.new").replace(FOLDER / "checkpoint")
        log("saved")
