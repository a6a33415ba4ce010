"""Identifies the state of the product's code, so that --release knows which passes still count."""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

# What a user runs or installs is built from these.
FOLDERS = "agent api client core deploy helm identity operator plugin proto run tools/image tools/release"
_OTHER_FOLDERS = {"target", "test", "tests", "testdata", "node_modules", "__pycache__"}
_OTHER_SUFFIXES = (".md", "_test.go")


def fingerprint(root: Path) -> str:
    """Covers the names and contents of the files, committed or not. Tests, pages and built files do not count."""
    digest = hashlib.sha256()
    for file in sorted(filter(Path.is_file, _files(root))):
        digest.update(bytes(file.relative_to(root)) + b"\0" + hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


def _files(root: Path) -> Iterator[Path]:
    yield from (root / name for name in ("pom.xml", "Dockerfile", "tools/launch/install"))
    for top in FOLDERS.split():
        for folder, below, names in os.walk(root / top):
            below[:] = [name for name in below if name not in _OTHER_FOLDERS and not name.startswith(".")]
            yield from (Path(folder, name) for name in names if not name.endswith(_OTHER_SUFFIXES))
