"""Runs etcd and an API server on free loopback ports until SIGTERM, for testing/measure/load. Needs no root.

FUSEBOX_STATE must name a new folder, so an embedded cluster that is up is not touched. The file admin.kubeconfig
appears there when the API server is ready.
"""

import random
import signal
import socket
import subprocess
import sys
import time
from contextlib import ExitStack, suppress
from http import HTTPStatus
from pathlib import Path

from . import api, binaries, control_plane, kubeconfig, pki
from .command import DIES_WITH_US
from .failure import Failure
from .layout import KUBECONFIG, STATE

_LOOPBACK = "127.0.0.1"
# Below the ports that the kernel hands out, one of which another program could get before the server binds it.
_PORTS = range(12_000, 16_000)


def serve() -> None:
    programs = binaries.cached()
    if not programs.directory.exists():
        raise Failure("the embedded cluster's programs are not built: run './fusebox cluster build' once")
    if KUBECONFIG.exists():
        raise Failure(f"{STATE} belongs to a cluster: set FUSEBOX_STATE to a new folder")
    pki.make([])
    etcd_port, peer_port, api_port = _free_ports(3)
    etcd_url = f"http://{_LOOPBACK}:{etcd_port}"
    arguments = {
        "etcd": control_plane.etcd_arguments(etcd_url, f"http://{_LOOPBACK}:{peer_port}"),
        "kube-apiserver": [
            *control_plane.api_server_arguments(etcd_url, _LOOPBACK),
            f"--secure-port={api_port}",
            "--endpoint-reconciler-type=none",
            # No controller creates the service accounts that pods would get.
            "--disable-admission-plugins=ServiceAccount",
        ],
    }
    with ExitStack() as cleanup:
        running = {name: _start(programs.program(name), words, cleanup) for name, words in arguments.items()}
        while True:
            for name, process in running.items():
                if process.poll() is not None:
                    raise Failure(f"{name} exited with status {process.returncode}: {_last_line(name)}")
            if not KUBECONFIG.exists() and api.get("/readyz", _LOOPBACK, api_port)[0] == HTTPStatus.OK:
                partial = KUBECONFIG.with_suffix(".partial")
                kubeconfig.write(partial, "admin", f"https://{_LOOPBACK}:{api_port}")
                partial.rename(KUBECONFIG)
            time.sleep(0.5)


def _start(program: Path, arguments: list[str], cleanup: ExitStack) -> subprocess.Popen[bytes]:
    with open(STATE / f"{program.name}.log", "ab") as log:
        process = subprocess.Popen([*DIES_WITH_US, program, *arguments], stdout=log, stderr=log)
    cleanup.callback(process.wait)
    cleanup.callback(process.kill)
    return process


def _last_line(name: str) -> str:
    return (STATE / f"{name}.log").read_text(errors="replace").strip().rpartition("\n")[2]


def _free_ports(count: int) -> list[int]:
    free: list[int] = []
    for port in random.sample(_PORTS, len(_PORTS)):
        with suppress(OSError), socket.create_server((_LOOPBACK, port)):
            free.append(port)
        if len(free) == count:
            return free
    raise Failure(f"fewer than {count} ports from {_PORTS.start} to {_PORTS.stop} are free on loopback")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        with suppress(KeyboardInterrupt):
            serve()
    except Failure as failure:
        sys.exit(str(failure))
