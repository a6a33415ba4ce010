"""Reads memory, open files and processes from /proc and the cgroups."""

from __future__ import annotations

import os

# The running program keeps this share of the memory to grow into.
_RESERVE = 0.15
_GPUS = ("/dev/nvidia", "/dev/kfd", "/dev/dri/", "/dev/accel", "/dev/neuron")
OOM_SCORE = "/proc/self/oom_score_adj"
# By controller, for cgroup v2 and v1: the files with limit and usage, and the prefix of the page cache's statistics.
_CGROUPS = {
    "": ("memory.max", "memory.current", ""),
    "memory": ("memory.limit_in_bytes", "memory.usage_in_bytes", "total_"),
}


def is_memory_short(root: str = "") -> bool:
    """Returns whether this process's cgroup, one above it, or the machine is close to its limit."""
    for line in read(f"{root}/proc/self/cgroup").splitlines():
        _, controller, path = line.split(":", 2)
        if controller in _CGROUPS:
            # A container without a cgroup namespace may have its own cgroup at the top, and not below that path.
            parts = path.rstrip("/").split("/")
            for depth in range(len(parts)):
                folder = f"{root}/sys/fs/cgroup/{controller}" + "/".join(parts[: depth + 1])
                if _is_cgroup_short(folder, *_CGROUPS[controller]):
                    return True
    memory = read(f"{root}/proc/meminfo")
    return _field(memory, "MemAvailable:") < _RESERVE / 3 * _field(memory, "MemTotal:")


def _is_cgroup_short(folder: str, limit_file: str, usage_file: str, prefix: str) -> bool:
    try:
        allowed = (1 - _RESERVE) * int(read(f"{folder}/{limit_file}"))
        used = int(read(f"{folder}/{usage_file}"))
        if used <= allowed:
            return False
        # The kernel drops the page cache before it kills a process.
        statistics = read(f"{folder}/memory.stat")
        return used - sum(_field(statistics, prefix + cache) for cache in ("inactive_file", "active_file")) > allowed
    except ValueError:
        # The cgroup has no limit.
        return False


def set_oom_score(score: str) -> None:
    """Any process may raise its score, and lower it again to the inherited one."""
    with open(OOM_SCORE, "wb") as file:
        file.write(score.encode())


def is_running(pid: int) -> bool:
    return read(f"/proc/{pid}/stat").rpartition(")")[2].split()[:1] not in ([], ["Z"])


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


def read(path: str, limit: int = -1) -> str:
    """Returns the file's text, or "" if this kernel does not have it or does not show it."""
    try:
        with open(path, "rb", buffering=0) as file:
            return os.fsdecode(file.read(limit))
    except OSError:
        return ""


def _field(text: str, name: str) -> int:
    words = text.split()
    return int(words[words.index(name) + 1])
