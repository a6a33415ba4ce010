"""This machine: the checkout's tools, processes and ports."""

import contextlib
import os
import random
import shutil
import socket
import subprocess
from collections.abc import Callable, Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD_SECONDS = 3600
# Outgoing connections take higher ports, so these stay free while an agent restarts.
_PORTS = iter(random.sample(range(10_000, 29_000, 2), 9_500))


def tool(path: str, *arguments: str | Path) -> str:
    """Runs a program of the checkout, and returns its output. Its progress and errors go to the terminal."""
    return subprocess.check_output([ROOT / path, *arguments], text=True, timeout=BUILD_SECONDS).strip()


def empty_folder(folder: Path) -> Path:
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


def free_port() -> int:
    """A port that is free on every address, as is the next one, which fusebox-run --members also takes."""
    for port in _PORTS:
        with contextlib.suppress(OSError), socket.socket() as first, socket.socket() as second:
            first.bind(("", port))
            second.bind(("", port + 1))
            return port
    raise OSError("no port is free")


def proc(pid: int, file: str) -> str:
    """That file below /proc/PID. Empty if the process has ended."""
    try:
        return Path(f"/proc/{pid}/{file}").read_text(errors="replace")
    except OSError:
        return ""


def processes_where(matches: Callable[[int], object]) -> list[int]:
    found = []
    for pid in sorted(int(name) for name in os.listdir("/proc") if name.isdigit()):
        with contextlib.suppress(OSError):
            found += [pid] if matches(pid) else []
    return found


def processes_in(identifier: str, program: str = "") -> list[int]:
    """The processes of the pod or container with that ID, whose name begins with `program`."""
    return processes_where(lambda pid: proc(pid, "comm").startswith(program) and identifier in proc(pid, "cgroup"))


def send(number: int, pids: Iterable[int]) -> None:
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def in_node(node: str) -> list[str]:
    """The words that run a command in the node's network."""
    return ["nsenter", f"--net=/run/netns/fusebox-{node}", "--"]
