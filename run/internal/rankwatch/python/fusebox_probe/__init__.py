"""Tells fusebox-run whether this PyTorch rank moves, and whether it waits for other ranks.

`hooks` starts a `reporter` thread for a rendezvous, and for the life of the default process group. The thread asks a
`rank` for its state, which follows from the counters and entries of PyTorch's flight `recorder`, from the `history` of
those entries, and from the main thread's `stack`. `life` says how the rank ends, also in a process of JAX.

Every Python process of the command loads this package, so its modules begin with built-in imports only. Functions
import the rest, which PyTorch has loaded by the time they run.
"""
