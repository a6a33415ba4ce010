"""Fits a line with JAX, in one process per pod. It resumes from a checkpoint in the shared FOLDER."""

import os
import time
from pathlib import Path

import jax
import numpy as np
from jax.experimental import multihost_utils

RANK, SIZE = int(os.environ["FUSEBOX_RANK"]), int(os.environ["FUSEBOX_WORLD_SIZE"])
CHECKPOINT = Path(os.environ.get("FOLDER", "."), "checkpoint.npz")

# JAX would take SIGTERM for a notice of preemption and go on, so that each restart would cost the whole grace.
jax.config.update("jax_enable_preemption_service", False)
jax.distributed.initialize(f"{os.environ['FUSEBOX_LEADER_ADDRESS']}:{os.environ.get('PORT', '8476')}", SIZE, RANK)

state = dict(np.load(CHECKPOINT)) if CHECKPOINT.exists() else {"step": 0, "weight": 0.0}
weight = np.float32(state["weight"])
gradient = jax.jit(jax.grad(lambda weight, x: (weight * x - 3 * x) ** 2))
print(f"rank {RANK} starts at step {state['step']}", flush=True)

for step in range(int(state["step"]) + 1, 101):
    weight -= 0.01 * multihost_utils.process_allgather(gradient(weight, 1.0 + RANK / SIZE)).mean()
    time.sleep(0.1)  # stands for the work of a real step
    if step % 10 == 0 and RANK == 0:
        np.savez(CHECKPOINT.with_name("draft.npz"), step=step, weight=weight)
        CHECKPOINT.with_name("draft.npz").replace(CHECKPOINT)
        print(f"saved step {step}", flush=True)
print(f"rank {RANK} ends with the weight {weight:.6f}", flush=True)
