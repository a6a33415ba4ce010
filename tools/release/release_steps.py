"""Runs the programs that make a release, and reports progress."""

import os
import subprocess
import sys
import tarfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The Maven module of each image.
IMAGES = {"agent": "agent", "operator": "operator", "sample": "testing/sample"}
STARTED = time.monotonic()


class ReleaseError(Exception):
    """Ends the command. The text is the one line that the user sees."""


def step(text: str) -> None:
    print(f"[{time.monotonic() - STARTED:4.0f} s] {text}", file=sys.stderr, flush=True)


def output_of(*command: str | Path, cwd: Path = ROOT, **variables: str) -> str:
    """Returns the standard output of a program that explains its own failure on standard error, and exits with it."""
    done = subprocess.run(command, cwd=cwd, env=os.environ | variables, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.stderr.write(done.stdout)
        sys.exit(1)
    return done.stdout.strip()


def need_packages(*packages: str) -> None:
    """Names missing Debian packages, or installs them with --install, as all commands of ./fusebox do."""
    script = '. tools/launch/progress.sh && . tools/launch/packages.sh && need "$@"'
    output_of("sh", "-c", script, "sh", *packages, command_name="./fusebox release")


def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry
