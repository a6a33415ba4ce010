"""What a measurement prints: a Markdown table, progress, and one line when it fails."""

import subprocess
import sys
import time
from collections.abc import Callable


def row(*cells: object) -> None:
    print("|", " | ".join(str(cell).replace("|", "\\|") for cell in cells), "|", flush=True)


def header(*columns: str) -> None:
    row(*columns)
    print("|---" * len(columns) + "|", flush=True)


def note(*words: object) -> None:
    print(time.strftime("%T"), *words, file=sys.stderr, flush=True)


def run(command: str, main: Callable[[], int | None]) -> None:
    """Runs a measurement, and exits. A wait that times out or a command that fails gives exit code 1."""
    try:
        sys.exit(main())
    except (OSError, subprocess.SubprocessError) as failure:
        sys.exit(f"{command}: {failure}")
