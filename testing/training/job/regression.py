"""What the job computes: a linear regression by stochastic gradient descent, in integers.

Sums of integers do not depend on their order, so the weights are the same for any number of ranks. The learning rate is
so small that a step that was left out or repeated still shows many thousand steps later.
"""

import random

FEATURES = 8
# The samples of one step, over all ranks. The number of ranks must divide it.
BATCH = 12
INVERSE_LEARNING_RATE = 2**22


def sample(index: int) -> list[int]:
    """Returns the features, followed by the target."""
    generator = random.Random(index)
    return [*(generator.randint(-8, 8) for _ in range(FEATURES)), generator.randint(-(2**36), 2**36)]


def reference_weights(steps: int) -> list[int]:
    """Returns the weights of an undisturbed run, computed in one process and without PyTorch."""
    weights = [0] * FEATURES
    for step in range(steps):
        gradient = [0] * FEATURES
        for *features, target in map(sample, range(step * BATCH, (step + 1) * BATCH)):
            error = sum(weight * feature for weight, feature in zip(weights, features)) - target
            gradient = [total + error * feature for total, feature in zip(gradient, features)]
        weights = [weight - total // INVERSE_LEARNING_RATE for weight, total in zip(weights, gradient)]
    return weights
