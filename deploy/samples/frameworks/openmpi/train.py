"""Fits a line with mpi4py and NumPy. All members share the working directory, which holds the checkpoint."""

import os

import numpy
from mpi4py import MPI

CHECKPOINT = "model.npz"
STEPS = 2000


def main() -> None:
    world = MPI.COMM_WORLD
    random = numpy.random.default_rng()
    weights, done = numpy.zeros(16), 0
    if os.path.exists(CHECKPOINT):
        with numpy.load(CHECKPOINT) as saved:
            weights, done = saved["weights"], int(saved["step"])
    for step in range(done + 1, STEPS + 1):
        data = random.normal(size=(4096, 16))
        gradient = data.T @ (data @ weights - data.sum(1)) / len(data)
        weights -= 0.001 * world.allreduce(gradient) / world.size
        if step % 100 == 0:
            if world.rank == 0:
                # The rename keeps a half-written file from being loaded.
                numpy.savez("new.npz", weights=weights, step=step)
                os.replace("new.npz", CHECKPOINT)
            print(f"step {step}, rank {world.rank} of {world.size}, weights {weights.sum():.6f}", flush=True)


if __name__ == "__main__":
    main()
