"""The folder that receives a release. Only files that an earlier release put there are ever deleted."""

import hashlib
import os
import shutil
from pathlib import Path

from release_steps import ReleaseError

CHECKSUMS = "SHA256SUMS"


def earlier_release(folder: Path) -> set[str]:
    """Returns the names of the files of the release that the folder holds, or no names."""
    if not (folder / CHECKSUMS).is_file():
        return set()
    lines = (folder / CHECKSUMS).read_text(encoding="utf-8", errors="replace").splitlines()
    names = {line.partition("  ")[2] for line in lines}
    return names | {CHECKSUMS} if {"fusebox.yaml", "sidecar-snippet.yaml"} <= names else set()


def check_usable(folder: Path) -> None:
    existing = next(path for path in (folder, *folder.parents) if path.exists())
    if not existing.is_dir():
        raise ReleaseError(f"{existing} is not a folder. Give --output a new or empty folder")
    if not os.access(existing, os.W_OK | os.X_OK):
        raise ReleaseError(f"{existing} is not writable. Give --output another folder")
    if existing == folder and (others := {file.name for file in folder.iterdir()} - earlier_release(folder)):
        raise ReleaseError(
            f"{folder} holds {min(others)!r}, which is not part of a release. Give --output a new or empty folder"
        )


def sha256(file: Path) -> str:
    digest = hashlib.sha256()
    with file.open("rb") as content:
        while block := content.read(1 << 20):
            digest.update(block)
    return digest.hexdigest()


def replace_contents(folder: Path, staging: Path) -> None:
    """Moves the files of staging into the folder, in place of an earlier release, and writes their checksums."""
    files = sorted(staging.iterdir())
    checksums = "".join(f"{sha256(file)}  {file.name}\n" for file in files)
    check_usable(folder)
    folder.mkdir(parents=True, exist_ok=True)
    for file in folder.iterdir():
        if file.name != CHECKSUMS:
            file.unlink()
    # Written first, so that the next run recognises the files of an interrupted one.
    (folder / CHECKSUMS).write_text(checksums, encoding="utf-8")
    for file in files:
        shutil.move(file, folder / file.name)
