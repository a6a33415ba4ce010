"""Identifies the state of the code that a suite runs, so that --release knows which passes still count."""

import hashlib
import os
from collections.abc import Iterable, Iterator
from pathlib import Path

# The parts are files and folders. These make the agent and fusebox-run, which also work without Kubernetes.
AGENT = ("pom.xml", "agent", "core", "identity", "proto", "run")
# What a user runs or installs is built from these.
ALL: tuple[str, ...] = (*AGENT, "api", "client", "deploy", "helm", "operator", "plugin")
ALL += ("Dockerfile", "tools/image", "tools/launch/install", "tools/release")
EMBEDDED_CLUSTER = ("testing/cluster",)
_OTHER_FOLDERS = {"target", "test", "tests", "testdata", "node_modules", "__pycache__"}
_OTHER_SUFFIXES = (".md", "_test.go")


class Snapshot:
    """The names and contents of the files, committed or not. Tests, pages and built files do not count."""

    def __init__(self, root: Path, parts: Iterable[str] = ALL + EMBEDDED_CLUSTER) -> None:
        self._digests = {part: _digest(root, part) for part in parts}

    def fingerprint(self, parts: Iterable[str]) -> str:
        return hashlib.sha256(b"".join(self._digests[part] for part in parts)).hexdigest()


def _digest(root: Path, part: str) -> bytes:
    digest = hashlib.sha256()
    for file in sorted(filter(Path.is_file, _files(root / part))):
        digest.update(bytes(file.relative_to(root)) + b"\0" + hashlib.sha256(file.read_bytes()).digest())
    return digest.digest()


def _files(top: Path) -> Iterator[Path]:
    yield top
    for folder, below, names in os.walk(top):
        below[:] = [name for name in below if name not in _OTHER_FOLDERS and not name.startswith(".")]
        yield from (Path(folder, name) for name in names if not name.endswith(_OTHER_SUFFIXES))
