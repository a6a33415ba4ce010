"""The clients of this checkout and of each release. Those of a release come from the git history."""

import functools
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PROGRAMS = HERE / "programs"
BUILD_SECONDS = 3600

TODAY = "today"
COMMITS = dict(line.split("\t") for line in (HERE / "releases.tsv").read_text().splitlines() if line[:1] not in "#")


def build(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, check=True, timeout=BUILD_SECONDS, **options).stdout


@functools.cache
def jdk_tool(name):
    home = build("sh", "-c", '. "$0" && newest_jdk', ROOT / "tools/launch/java.sh", text=True).strip()
    assert home, "a JDK 21 or later is missing: install one and set JAVA_HOME"
    return Path(home, "bin", name)


def java(classpath, main_class):
    """Returns the command for a small Java program, with the options that start it fastest."""
    return [jdk_tool("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classpath, main_class]


class Clients:
    """Builds each client once, in a temporary folder."""

    def __init__(self, folder):
        self._folder = folder

    def python(self, release, source):
        """Returns the command that runs a Python program with the client of that release."""
        path = self._checkout(release) / "client/python/src"
        return ["env", f"PYTHONPATH={path}", sys.executable, "-B", "-u", source]

    def java(self, release, source):
        """Returns the command that runs a Java program with the client of that release."""
        classes = self._folder / f"classes-{release}-{source.parent.name}"
        if not classes.exists():
            client = self._checkout(release).glob("client/java/src/main/java/dev/fusebox/client/[A-Z]*.java")
            build(jdk_tool("javac"), "-proc:none", "-d", classes, *client, *source.parent.glob("*.java"))
        return java(classes, source.stem)

    def fusebox_run(self, release):
        """Returns the fusebox-run of an earlier release."""
        built = self._folder / f"fusebox-run-{release}"
        if not built.exists():
            module = self._checkout(release) / "run"
            package = "./cmd/fusebox-run" if (module / "cmd/fusebox-run").exists() else "."
            build(ROOT / "tools/go", "build", "-buildvcs=false", "-o", built, package, cwd=module)
        return built

    def _checkout(self, release):
        if release == TODAY:
            return ROOT
        checkout = self._folder / release
        if not checkout.exists():
            command = ["git", "-C", ROOT, "archive", COMMITS[release], "client", "run"]
            archive = subprocess.run(command, stdout=subprocess.PIPE, timeout=BUILD_SECONDS)
            assert archive.returncode == 0, f"release {release} is not in this clone: run git fetch --unshallow"
            checkout.mkdir()
            build("tar", "-x", "-C", checkout, input=archive.stdout)
        return checkout
