"""Builds small programs that use the clients of a checkout."""

import functools
import subprocess
import sys
from pathlib import Path

from driver.host import BUILD_SECONDS, ROOT

Command = list[str | Path]


def build(*command: str | Path, cwd: Path | None = None) -> str:
    return subprocess.check_output(command, text=True, timeout=BUILD_SECONDS, cwd=cwd)


@functools.cache
def jdk_tool(name: str) -> Path:
    home = build("sh", "-c", '. "$0" && newest_jdk', ROOT / "tools/launch/java.sh").strip()
    assert home, "a JDK 25 or later is missing: install one and set JAVA_HOME"
    return Path(home, "bin", name)


def java(classpath: Path, main_class: str) -> Command:
    """Returns the command for a small Java program, with the options that start it fastest."""
    return [jdk_tool("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classpath, main_class]


class Clients:
    """The Python and Java clients of a checkout. Each Java program is compiled once, into the folder."""

    def __init__(self, checkout: Path, folder: Path) -> None:
        self._checkout, self._folder = checkout, folder

    def command(self, source: Path) -> Command:
        """Returns the command that runs a program with the client of its language."""
        if source.suffix == ".py":
            return ["env", f"PYTHONPATH={self._checkout / 'client/python/src'}", sys.executable, "-B", "-u", source]
        classes = self._folder / source.stem
        if not classes.exists():
            client = self._checkout.glob("client/java/src/main/java/dev/fusebox/client/[A-Z]*.java")
            build(jdk_tool("javac"), "-proc:none", "-d", classes, *client, source)
        return java(classes, source.stem)
