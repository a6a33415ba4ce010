"""The cluster's programs: built once from one Go module (and one npm package), then kept outside the work tree.

The cache folder's name holds a hash of all inputs. A build works in a folder of its own and is renamed
when it is whole, so a killed build leaves no half cache.
"""

import hashlib
import os
import platform
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from . import archive, clients, golang, progress
from .failure import Failure
from .layout import CACHE

KUBERNETES = "1.37.3"
PAUSE_IMAGE = "fusebox.local/pause:1"

_SOURCES = Path(__file__).resolve().parent.parent / "build"
_KUBERNETES_NAMES = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy")
_CONTAINERD = "github.com/containerd/containerd/v2/cmd"
_OTHER_PROGRAMS = ("./coredns", *(f"{_CONTAINERD}/{name}" for name in ("containerd", "containerd-shim-runc-v2", "ctr")))


@dataclass(frozen=True)
class Binaries:
    directory: Path

    def program(self, name: str) -> Path:
        return self.directory / "bin" / name

    @property
    def images(self) -> list[Path]:
        """Image archives that every node needs."""
        return sorted((self.directory / "images").glob("*.tar"))


def cached() -> Binaries:
    return Binaries(CACHE / "cluster" / f"kubernetes-{KUBERNETES}-{_key()}")


def with_kubernetes(programs: Binaries, other: Path, into: Path) -> Binaries:
    """The same programs, but for those of Kubernetes, which come from another folder; all are found in the new one."""
    (into / "bin").mkdir(parents=True)
    (into / "images").symlink_to(programs.directory / "images")
    for program in (programs.directory / "bin").iterdir():
        source = other if program.name in _KUBERNETES_NAMES else program.parent
        (into / "bin" / program.name).symlink_to(source / program.name)
    return Binaries(into)


def check_kubernetes(other: Path) -> None:
    """Raises unless the folder has what a cluster needs."""
    missing = [name for name in _KUBERNETES_NAMES if not os.access(other / name, os.X_OK)]
    if missing:
        raise Failure(f"--kubernetes {other}: has no program {', '.join(missing)}")


def obtain() -> Binaries:
    """The programs, built first where they are not in the cache. The caller holds the lock."""
    wanted = cached()
    if wanted.directory.exists():
        return wanted
    if platform.machine() != "x86_64":
        raise Failure(f"the embedded cluster is built for x86_64 only, this machine is {platform.machine()}")
    go = golang.find()
    for stale in wanted.directory.parent.glob("building-*"):
        shutil.rmtree(stale)
    half = wanted.directory.parent / f"building-{os.getpid()}"
    (half / "bin").mkdir(parents=True)
    (half / "images").mkdir()
    for what, build in _steps(go, half):
        progress.step(f"building {what}", always=True)
        build()
    half.rename(wanted.directory)
    progress.step(f"cached in {wanted.directory}", always=True)
    return wanted


def _steps(go: Path, into: Path) -> list[tuple[str, Callable[[], object]]]:
    return [
        ("kubectl and helm", lambda: shutil.copytree(clients.obtain(), into / "bin", dirs_exist_ok=True)),
        ("the pause image", lambda: _pause(go, into)),
        (f"Kubernetes {KUBERNETES} and etcd (about 6 minutes)", lambda: _kubernetes(go, into)),
        ("containerd and CoreDNS (about a minute)", lambda: _go_build(go, into / "bin", *_OTHER_PROGRAMS)),
    ]


def _kubernetes(go: Path, into: Path) -> None:
    major, minor, _ = KUBERNETES.split(".")
    version = "k8s.io/component-base/version"
    stamps = f"-X {version}.gitVersion=v{KUBERNETES} -X {version}.gitMajor={major} -X {version}.gitMinor={minor}"
    _go_build(go, into / "bin" / "kube", "./kube", flags=stamps)
    for name in ("etcd", *_KUBERNETES_NAMES):
        (into / "bin" / name).symlink_to("kube")


def _pause(go: Path, into: Path) -> None:
    program = into / "pause"
    _go_build(go, program, "./pause")
    archive.write(into / "images" / "pause.tar", PAUSE_IMAGE, {"pause": program}, ["/pause"])
    program.unlink()


def _go_build(go: Path, output: Path, *packages: str, flags: str = "") -> None:
    golang.build(go, _SOURCES, "-ldflags", f"-s -w {flags}".strip(), "-o", output, *packages)


def _key() -> str:
    """Hash over all that decides what the cache holds."""
    digest = hashlib.sha256()
    digest.update(repr((KUBERNETES, PAUSE_IMAGE, clients.SHA256, golang.OPTIONS, golang.ENVIRONMENT)).encode())
    for source in sorted(path for path in _SOURCES.rglob("*") if path.is_file()):
        digest.update(f"{source.name}\0".encode() + hashlib.sha256(source.read_bytes()).digest())
    return digest.hexdigest()[:12]
