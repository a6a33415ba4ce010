"""Finds a Go that can build the cluster, and builds with it."""

import os
import re
import shutil
import subprocess
from pathlib import Path

from .command import DIES_WITH_US, run
from .failure import Failure

# From 1.21 on, go fetches the version that a go.mod asks for through the module proxy.
OLDEST = (1, 21)
BUILD_SECONDS = 3600

# No C compiler and no paths of this machine, so that the result runs on any x86_64 Linux and is the same everywhere.
ENVIRONMENT = {"CGO_ENABLED": "0", "GOWORK": "off", "GOFLAGS": ""}
# The options of tools/go. When the plugin and the cluster use the same Go, they share their compiled packages.
OPTIONS = ("-mod=readonly", "-trimpath", "-gcflags=all=-dwarf=false")
# Without inlining, the compiler needs a quarter less time. These trees hold most of the code, but not the libraries in
# which the cluster spends its time. The programs behave the same, so the cache's key leaves this out.
_NOT_INLINED = (
    "k8s.io/kubernetes",
    "k8s.io/client-go",
    "k8s.io/apiextensions-apiserver",
    "k8s.io/kube-aggregator",
    "k8s.io/dynamic-resource-allocation",
    "k8s.io/metrics",
    "sigs.k8s.io/controller-runtime",
    "sigs.k8s.io/jobset",
    "sigs.k8s.io/lws",
    "github.com/containerd",
    "github.com/coredns",
    "github.com/quic-go",
    "github.com/tetratelabs",
    "go.opentelemetry.io",
)


def find() -> Path:
    """The newest usable go; raises when there is none."""
    candidates = [
        shutil.which("go"),
        *sorted(map(str, Path("/usr/lib").glob("go-1.*/bin/go")), reverse=True),
        "/usr/local/go/bin/go",
    ]
    found = []
    for candidate in candidates:
        if candidate and os.access(candidate, os.X_OK):
            match = re.search(r"go(\d+)\.(\d+)", run(candidate, "version"))
            if match:
                found.append(((int(match[1]), int(match[2])), Path(candidate)))
    usable = [path for version, path in found if version >= OLDEST]
    if usable:
        return usable[0]
    have = f"only Go {'.'.join(map(str, max(found)[0]))} is here" if found else "Go is missing"
    raise Failure(f"{have}: install Go {OLDEST[0]}.{OLDEST[1]} or later, and put it on the PATH")


def build(go: Path, module: Path, *arguments: object) -> None:
    """`go build` in the module's folder."""
    faster = [f"-gcflags={tree}/...=-dwarf=false -l" for tree in _NOT_INLINED]
    call(go, module, "build", *OPTIONS, *faster, *arguments)


def call(go: Path, module: Path, verb: str, *arguments: object) -> str:
    """The output of a go command in the module's folder."""
    environment = {"GOTOOLCHAIN": "auto", "GOGC": "400", **os.environ, **ENVIRONMENT}
    done = subprocess.run(
        [*DIES_WITH_US, str(go), verb, *map(str, arguments)],
        check=False,
        cwd=module,
        env=environment,
        capture_output=True,
        text=True,
        timeout=BUILD_SECONDS,
    )
    if done.returncode != 0:
        said = [line.strip() for line in (done.stderr or done.stdout).splitlines() if line.strip()]
        raise Failure(f"go {verb} in {module} failed: {' | '.join(said[-3:])}")
    return done.stdout
