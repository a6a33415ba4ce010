"""Checks the memory and the open files of a waiting successor."""

from __future__ import annotations

import os

# The running program keeps this share of the memory to grow into.
_RESERVE = 0.15
_GPUS = ("/dev/nvidia", "/dev/kfd", "/dev/dri/", "/dev/accel", "/dev/neuron")
# For cgroup v2 and v1: the files with limit, usage and statistics, and the statistic for cache that can be dropped.
_CGROUPS = (
    ("memory.max", "memory.current", "memory.stat", "inactive_file"),
    ("memory/memory.limit_in_bytes", "memory/memory.usage_in_bytes", "memory/memory.stat", "total_inactive_file"),
)


def is_memory_short(cgroup: str = "/sys/fs/cgroup") -> bool:
    """Returns whether the container or the machine is close to its limit."""
    for limit, usage, statistics, cache in _CGROUPS:
        try:
            used = int(_words(f"{cgroup}/{usage}")[0]) - _field(f"{cgroup}/{statistics}", cache)
            if used > (1 - _RESERVE) * int(_words(f"{cgroup}/{limit}")[0]):
                return True
        except (OSError, ValueError):
            continue
    return _field("/proc/meminfo", "MemAvailable:") < _RESERVE / 3 * _field("/proc/meminfo", "MemTotal:")


def open_files() -> dict[int, str]:
    """Returns what each of this process's descriptors refers to."""
    found = {}
    for descriptor in os.listdir("/proc/self/fd"):
        try:
            found[int(descriptor)] = os.readlink(f"/proc/self/fd/{descriptor}")
        except OSError:
            continue
    return found


def forbidden_open_file(own: int) -> str:
    """Returns "a GPU" or "a socket" if one is open, apart from the socket `own`, or else an empty string."""
    for descriptor, target in open_files().items():
        if target.startswith(_GPUS):
            return "a GPU"
        if target.startswith("socket:") and descriptor != own:
            return "a socket"
    return ""


def _words(path: str) -> list[str]:
    with open(path, "rb") as file:
        return file.read().decode().split()


def _field(path: str, name: str) -> int:
    words = _words(path)
    return int(words[words.index(name) + 1])
