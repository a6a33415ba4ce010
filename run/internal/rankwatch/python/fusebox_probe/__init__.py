"""Tells fusebox-run whether this PyTorch rank moves, and whether it waits for other ranks.

`hooks` starts a `reporter` thread for a rendezvous, and for the rest of a rank's life. The thread asks a `rank` for its
state, which follows from the counters and entries of PyTorch's flight `recorder`, from the `history` of those entries,
and from the main thread's `stack`. `signs` adds the signs of life. `life` says how the rank ends, also under JAX.

Every Python process of the command loads this package, so its modules begin with built-in imports only. Functions
import the rest, which PyTorch has loaded by the time they run.
"""
