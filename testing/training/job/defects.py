"""Lets a test make a program crash at every step: on one node, in one rank, or everywhere."""

import os
from pathlib import Path

from events import Log


def file(folder: Path, place: str) -> Path:
    """The defect lasts while this file exists. The place is the name of a node, `rank-N` or `everywhere`."""
    return folder / f"defect-{place}"


def raise_if_present(log: Log, rank: int) -> None:
    """A bad node and a bug raise the same error, as they can on a GPU."""
    node = os.environ.get("JOB_NODE", "")
    if any(file(log.folder, place).exists() for place in (node, f"rank-{rank}", "everywhere")):
        log.write("crashed", node)
        raise RuntimeError("CUDA error: unspecified launch failure")
