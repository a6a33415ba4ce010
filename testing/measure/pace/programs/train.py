"""train.py CASE SEED: one rank of a job whose steps take about a second. It tells Fusebox nothing.

Sleeps stand for the computation, also inside a real backward pass. The file /shared/timetable holds the times on the
monotonic clock at which the job begins, at which its case begins, and at which an evaluation ends.
"""

import json
import os
import random
import sys
import time
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist

CASE, RANK, SIZE = sys.argv[1], int(os.environ["RANK"]), int(os.environ["WORLD_SIZE"])
RANDOM = random.Random(f"{CASE} {sys.argv[2]} {RANK}")
TIMETABLE = Path("/shared/timetable")
CULPRIT = 1
STEP_SECONDS = 0.9
# At the link's full speed, the larger gradients take a sixth of a step.
GRADIENTS = 16_384 if CASE == "slow-link" else 64
# The forward pass of each stage, for one of the micro-batches.
STAGE_SECONDS, MICRO_BATCHES = (0.04, 0.05, 0.08), 3


class Layer(torch.autograd.Function):
    """Its backward pass takes twice as long as its forward pass."""

    @staticmethod
    def forward(context: Any, values: Any, seconds: float) -> Any:
        context.seconds = seconds
        time.sleep(seconds)
        return values + 1

    @staticmethod
    def backward(context: Any, gradient: Any) -> tuple[Any, None]:
        time.sleep(2 * context.seconds)
        return gradient, None


def data_parallel_step(factor: float) -> None:
    weights = torch.zeros(GRADIENTS, requires_grad=True)
    loss = Layer.apply(weights, factor * RANDOM.gauss(1, 0.01) * STEP_SECONDS / 3).sum()
    loss.backward()
    dist.all_reduce(weights.grad)
    dist.all_reduce(loss.detach())


def pipeline_step() -> None:
    """All micro-batches go forward, and then all go backward, as in GPipe."""
    passes = []
    for _ in range(MICRO_BATCHES):
        values = torch.zeros(GRADIENTS)
        if RANK > 0:
            dist.recv(values, RANK - 1)
        result = Layer.apply(values.requires_grad_(), RANDOM.gauss(1, 0.01) * STAGE_SECONDS[RANK])
        if RANK < SIZE - 1:
            dist.send(result.detach(), RANK + 1)
        passes.append((values, result))
    for values, result in reversed(passes):
        gradient = torch.ones(GRADIENTS)
        if RANK < SIZE - 1:
            dist.recv(gradient, RANK + 1)
        result.backward(gradient)
        if RANK > 0:
            dist.send(values.grad, RANK - 1)
    dist.all_reduce(torch.zeros(1))


def evaluate(until: float) -> None:
    """Has far fewer collectives in a second than the training, and so would look slower."""
    is_over = torch.zeros(1)
    while not is_over:
        with torch.no_grad():
            Layer.apply(is_over, 1.5 * STEP_SECONDS)
        is_over += time.monotonic() >= until
        dist.all_reduce(is_over)


def main() -> None:
    print("imported", flush=True)
    while not TIMETABLE.exists():
        time.sleep(1)
    begin, case_begins, evaluation_ends = json.loads(TIMETABLE.read_text())
    dist.init_process_group("gloo")
    has_evaluated = False
    time.sleep(max(0, begin - time.monotonic()))
    while True:
        has_begun = time.monotonic() >= case_begins
        if CASE == "uneven-stages":
            pipeline_step()
        elif CASE == "uneven-batches":
            data_parallel_step(RANDOM.lognormvariate(-0.2, 0.3))
        else:
            data_parallel_step(1.25 if CASE == "slow-rank" and has_begun and RANK == CULPRIT else 1)
        if CASE == "logging-rank" and RANK == 0:
            time.sleep(STEP_SECONDS / 4)
        if CASE == "evaluation" and not has_evaluated:
            # All ranks must begin in the same step.
            dist.broadcast(is_due := torch.tensor([float(has_begun)]), 0)
            if has_evaluated := bool(is_due):
                evaluate(evaluation_ends)
        if RANK == 0:
            print("step", flush=True)


if __name__ == "__main__":
    main()
