"""Lets Lightning start a process for each device under --torchrun, whose LOCAL_RANK says that a launcher has done so.

The variables change only when Lightning launches several devices, so every other program reads them as they were set.
"""

from __future__ import annotations

import os

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

LAUNCHER_MODULES = tuple(
    f"{package}.strategies.launchers.subprocess_script"
    for package in ("lightning.pytorch", "lightning.fabric", "pytorch_lightning", "lightning_fabric")
)
# Lightning's processes inherit one RANK, and compute their own from this.
_FIRST_RANK = "FUSEBOX_FIRST_RANK"
_SECOND_RANK = {b"LOCAL_RANK=1", b"LOCAL_WORLD_SIZE=1"}


def set_own_rank() -> None:
    first, local = os.environ.pop(_FIRST_RANK, ""), os.environ.get("LOCAL_RANK", "")
    if first.isdigit() and local.isdigit():
        os.environ["RANK"] = str(int(first) + int(local))


def patch_launcher(module: Any, probe_folder: str) -> None:
    import functools

    launcher_class: Any = getattr(module, "_SubprocessScriptLauncher", None)
    original = getattr(launcher_class, "launch", None)
    if original is None:
        return

    @functools.wraps(original)
    def launch(launcher: Any, *arguments: object, **keywords: object) -> object:
        devices, cluster = getattr(launcher, "num_processes", 1), getattr(launcher, "cluster_environment", None)
        if devices > 1 and type(cluster).__name__ == "LightningEnvironment" and _is_only_process(probe_folder):
            del os.environ["LOCAL_RANK"]
            os.environ["LOCAL_WORLD_SIZE"] = str(devices)
            os.environ["RANK"] = os.environ[_FIRST_RANK] = str(launcher.cluster_environment.node_rank() * devices)
        return original(launcher, *arguments, **keywords)

    launcher_class.launch = launch


def _is_only_process(probe_folder: str) -> bool:
    """A script may have started the other ranks by hand, and have set only LOCAL_RANK for them."""
    if (os.environ.get("LOCAL_RANK"), os.environ.get("LOCAL_WORLD_SIZE")) != ("0", "1"):
        return False
    environments = (_environment(pid) for pid in os.listdir("/proc") if pid.isdigit())
    return not any(
        os.fsencode(probe_folder) in each and set(each.split(b"\0")) >= _SECOND_RANK for each in environments
    )


def _environment(pid: str) -> bytes:
    try:
        with open(f"/proc/{pid}/environ", "rb") as file:
            return file.read()
    except OSError:
        return b""
