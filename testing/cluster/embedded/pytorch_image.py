"""Gives the nodes an image with this machine's PyTorch, which they cannot pull from a registry.

The archive holds only a shell and the system's libraries. PyTorch has gigabytes, which an import would store twice for
each node, so its files are added afterwards, as hard links in the unpacked layer. A container cannot change them,
because overlayfs copies a file before the first write.
"""

import re
import shutil
import stat
import subprocess
import tempfile
from pathlib import Path

from . import archive, images
from .binaries import Binaries
from .command import run, succeeds
from .failure import Failure
from .layout import Node

NAME = "pytorch.test/pytorch:cpu"

_ROOT = Path(__file__).resolve().parents[3]
_INSTALL_SECONDS = 3600
_COPY_SECONDS = 900
_LINK_TO_ENVIRONMENT = "opt/pytorch"


def load(binaries: Binaries, nodes: list[Node]) -> list[str]:
    """Returns the image's other names: those of the public images that the samples use."""
    # A PyTorchJob's init container needs this image, and its script installs the shell that both images hold.
    images.load(binaries, _path_from("tools/launch/busybox-image"), nodes)
    environment = _path_from("tools/torch-environment")
    library = Path(run(environment / "bin/python3", "-c", "import os; print(os.__file__)").strip()).parent
    folders = [environment] if library.is_relative_to(environment) else [environment, library]
    with tempfile.TemporaryDirectory() as scratch:
        images.load(binaries, _write_archive(Path(scratch), environment, library), nodes)
    aliases = _images_of_samples()
    for node in nodes:
        for layer in _unpacked_layers(node, environment):
            _complete(layer, folders)
        references = [f"docker.io/{alias}" if "/" in alias else f"docker.io/library/{alias}" for alias in aliases]
        run(*images.containerd_client(binaries, node), "images", "tag", "--force", NAME, *references)
    return aliases


def _path_from(script: str) -> Path:
    """The script's progress and errors go to the terminal."""
    try:
        return Path(subprocess.check_output([_ROOT / script], text=True, timeout=_INSTALL_SECONDS).strip())
    except subprocess.SubprocessError:
        raise Failure(f"{script} did not finish, so the nodes have no PyTorch; the reason is above") from None


def _images_of_samples() -> list[str]:
    text = "".join(file.read_text(encoding="utf-8") for file in (_ROOT / "deploy/samples").glob("*.yaml"))
    return sorted(set(re.findall(r"image: ((?:python|pytorch/pytorch):\S+)", text)))


def _write_archive(scratch: Path, environment: Path, library: Path) -> Path:
    python = environment / "bin/python3"
    extensions = [*library.glob("lib-dynload/*.so"), *environment.glob("lib/*/site-packages/torch/_C.*.so")]
    needed = [Path(name) for name in re.findall(r"(/\S+) \(0x", run("ldd", python, *extensions))]
    # In a virtual environment, python3 is a link to the machine's interpreter.
    needed += [Path("/bin/busybox"), python.parent / python.readlink()]
    files = {str(file.relative_to("/")): file for file in needed if not file.is_relative_to(environment)}
    texts = {"etc/passwd": "root:x:0:0::/root:/bin/sh\n"}
    for program in ("python", "python3", "torchrun"):
        texts[f"bin/{program}"] = f'#!/bin/sh\nexec "{environment}/bin/{program}" "$@"\n'
    for name, text in texts.items():
        files[name] = scratch / Path(name).name
        files[name].write_text(text, encoding="utf-8")
    links = {f"bin/{name}": "busybox" for name in run("/bin/busybox", "--list").split() if name != "busybox"}
    links |= {"usr/bin/env": "/bin/busybox", _LINK_TO_ENVIRONMENT: str(environment)}
    archive.write(scratch / "image.tar", NAME, files, ["python"], links)
    return scratch / "image.tar"


def _unpacked_layers(node: Node, environment: Path) -> list[Path]:
    layers = node.directory.glob("*/io.containerd.snapshotter.v1.overlayfs/snapshots/*/fs")
    found = [layer for layer in layers if (layer / _LINK_TO_ENVIRONMENT).resolve() == environment.resolve()]
    if not found:
        raise Failure(f"{node.name} has not unpacked {NAME}; start over with: ./fusebox cluster down")
    return found


def _complete(layer: Path, folders: list[Path]) -> None:
    """The sticky bit of /tmp is set last, so a layer that has it is complete."""
    if (layer / "tmp").exists() and (layer / "tmp").stat().st_mode & stat.S_ISVTX:
        return
    for folder in folders:
        target = layer / folder.relative_to("/")
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.rmtree(target, ignore_errors=True)
        # Hard links fail where the cache and the cluster's state are on two file systems.
        if not succeeds("cp", "--archive", "--link", folder, target):
            shutil.rmtree(target, ignore_errors=True)
            run("cp", "--archive", folder, target, deadline=_COPY_SECONDS)
    (layer / "tmp").mkdir(exist_ok=True)
    (layer / "tmp").chmod(0o1777)
