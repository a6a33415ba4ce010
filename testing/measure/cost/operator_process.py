"""A real operator as a process on loopback, without a cluster. Agents attach to it, but it has no groups."""

import os
import pathlib
import subprocess
import sys
import urllib.request

from agents import ROOT, first_in_line
from driver import wait
from driver.host import free_port

START_SECONDS = 60


class Operator:
    """With the options of its image."""

    def __init__(self, folder: pathlib.Path) -> None:
        jars = ROOT / "operator/target/fusebox-operator/lib"
        if not jars.is_dir():
            sys.exit(f"no operator in {jars}: build it with mvn -pl operator -am package -DskipTests")
        self.port, self.metrics = free_port(), free_port()
        java = os.environ.get("JAVA_HOME")
        self.log = folder / "operator.log"
        with open(self.log, "wb") as log:
            self.process = subprocess.Popen(
                [
                    f"{java}/bin/java" if java else "java",
                    f"@{ROOT}/operator/src/main/image/java.args",
                    "-cp",
                    f"{jars}/*",
                    "dev.fusebox.operator.Main",
                    "--insecure",
                    "--no-leader-election",
                    f"--agents-port={self.port}",
                    f"--metrics-port={self.metrics}",
                    f"--probes-port={free_port()}",
                ],
                # No API server is there.
                env={
                    **os.environ,
                    "KUBECONFIG": "/dev/null",
                    "KUBERNETES_MASTER": "http://127.0.0.1:1",
                    "MALLOC_ARENA_MAX": "1",
                },
                stdout=log,
                stderr=log,
                preexec_fn=first_in_line,
            )
        if not wait(lambda: self.agents() >= 0, START_SECONDS):
            self.end()
            sys.exit(f"the operator does not start:\n{self.log.read_text()}")

    def agents(self) -> int:
        """How many are attached; -1 if it does not answer."""
        if self.process.poll() is not None:
            sys.exit(f"the operator ended:\n{self.log.read_text()[-2000:]}")
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.metrics}/metrics", timeout=5) as answer:
                lines = answer.read().decode().splitlines()
        except OSError:
            return -1
        return next((int(float(line.split()[1])) for line in lines if line.startswith("fusebox_agents_attached ")), -1)

    def end(self) -> None:
        self.process.kill()
        self.process.wait()
