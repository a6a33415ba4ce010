"""The seed of the release tier, from which draw.py chooses tests, and some tests their faults."""

import random
from pathlib import Path

VARIABLE = "FUSEBOX_TEST_SEED"
_FILE = "seed"


def choose(reports: Path, wanted: int | None) -> int:
    """Later runs keep the seed until the tier has passed, because a new draw could leave out a test that has failed."""
    file = reports / _FILE
    if wanted is None:
        wanted = int(file.read_text()) if file.exists() else random.randrange(1_000_000)
    reports.mkdir(parents=True, exist_ok=True)
    file.write_text(str(wanted))
    return wanted


def forget(reports: Path) -> None:
    (reports / _FILE).unlink(missing_ok=True)
