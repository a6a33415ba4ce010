"""Masks the parts of an output that differ between two correct runs. All other words must be equal."""

import re

_MASKS = {
    "DATE": r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?Z?",
    "ADDRESS": r"\b198\.1[89]\.\d+\.\d+",
    "POD-SUFFIX": r"(?<=-\d-)[b-z2-9]{5}\b",
    "GROUP-HASH": r"(?<=-)[0-9a-f]{8}\b",
    "NODE": r"\b(node\d|fusebox-worker\d?)\b",
    "TIME": r"\b\d+(\.\d+)? ?(ns|ms|min|s|m)( ?\d+ ?s)?\b",
    "PROCESS": r"(?<=process )\d+",
    # Step 0 stays, because it tells a fresh start from one with a checkpoint.
    "STEP": r"(?<=at step )[1-9]\d*",
}


def masked(output: str) -> str:
    """Also evens out white space, because the widths of columns follow the masked parts."""
    for name, pattern in _MASKS.items():
        output = re.sub(pattern, f"<{name}>", output)
    return " ".join(output.split())


def matches(output: str, shown: str) -> bool:
    """A line of three dots in `shown` stands for any text."""
    parts = re.split(r"(?m)^\.\.\.$", shown)
    return re.fullmatch(".*".join(re.escape(masked(part)) for part in parts), masked(output)) is not None
