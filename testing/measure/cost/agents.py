"""Agents as real processes on the loopback interface, for what measures them."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]
# What tools/image/stage adds to the options.
STAGE_OPTIONS = ["-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"]


def command(home: pathlib.Path, further: list[str], folder: pathlib.Path) -> list[str]:
    """Returns the command that starts an agent as in the image of the checkout that built `home`.

    It has that image's options, class path and BoringSSL, and a class archive from its training run.
    """
    java = os.environ.get("JAVA_HOME")
    jars = sorted(str(jar) for jar in (home / "lib").glob("*.jar"))
    if not jars:
        sys.exit(f"no agent in {home}: build it with mvn -pl agent -am package -DskipTests")
    image = home.resolve().parents[1] / "src/main/image"
    native = pathlib.Path(tempfile.mkdtemp(dir=folder))
    for jar in (jar for jar in jars if "boringssl" in jar):
        shutil.unpack_archive(jar, native, "zip")
    options = [
        f"{java}/bin/java" if java else "java",
        f"@{image}/java.args",
        f"-Djava.library.path={native}/META-INF/native",
        *STAGE_OPTIONS,
        *further,
    ]
    main = ["-cp", ":".join(jars), "dev.fusebox.agent.Main"]
    cache = native / "classes.aot"
    subprocess.run(
        ["sh", image / "train", *options, f"-XX:AOTCacheOutput={cache}", *main], stdout=sys.stderr, check=True
    )
    return [*options, f"-XX:AOTCache={cache}", "-XX:ArchiveRelocationMode=0", *main]


def first_in_line() -> None:
    """Starts a session. For root, also raises the scheduling priority of the process and of its autogroup."""
    os.setsid()
    if os.geteuid() != 0:
        return
    os.nice(-20)
    group = pathlib.Path("/proc/self/autogroup")
    if group.exists():
        group.write_text("-20")


KEY = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-x509"]


def certify(folder: pathlib.Path, names: list[str]) -> None:
    """For each member a folder as its option --tls wants it."""

    def make(own: pathlib.Path, name: str, *further: str | pathlib.Path) -> None:
        subprocess.run(
            [
                "openssl",
                "req",
                *KEY,
                "-subj",
                "/CN=cost",
                "-keyout",
                own / f"{name}.key",
                "-out",
                own / f"{name}.crt",
                *further,
            ],
            stderr=subprocess.DEVNULL,
            check=True,
        )

    make(folder, "ca", "-addext", "keyUsage=keyCertSign", "-addext", "subjectAltName=URI:spiffe://cost")
    for name in names:
        own = folder / f"tls-{name}"
        own.mkdir()
        shutil.copy(folder / "ca.crt", own)
        make(
            own,
            "tls",
            "-CA",
            folder / "ca.crt",
            "-CAkey",
            folder / "ca.key",
            "-addext",
            "basicConstraints=critical,CA:FALSE",
            "-addext",
            f"subjectAltName=URI:spiffe://cost/ns/n/sa/s/pod/{name}",
        )


class Agent:
    """Knows its group from the folder's roster.json, or from an operator at host:port."""

    def __init__(self, java: list[str], folder: pathlib.Path, name: str, operator: str = "") -> None:
        self.log = folder / f"{name}.log"
        certificate = folder / f"tls-{name}"
        secure = f"--tls={certificate}" if certificate.exists() else "--insecure"
        source = (
            ["--operator", operator, "--peer-port", "0", "--files-dir", str(folder / name)]
            if operator
            else ["--roster", str(folder / "roster.json"), "--self", name]
        )
        pod = {
            "FUSEBOX_POD_UID": name,
            "FUSEBOX_POD_NAME": name,
            "FUSEBOX_NAMESPACE": "cost",
            "FUSEBOX_POD_IP": "127.0.0.1",
        }
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [*java, *source, secure, "--local-port", "0", "--health-port", "0", "--state-dir", str(folder / name)],
                stdout=log,
                stderr=log,
                env={**os.environ, **(pod if operator else {}), "MALLOC_ARENA_MAX": "1"},
                preexec_fn=first_in_line,
            )

    def seconds(self) -> float:
        """Processor time so far, by the process's own clock."""
        return time.clock_gettime((~self.process.pid << 3) | 2)

    def memory(self) -> float:
        """Its share of what it maps, in MiB."""
        rollup = pathlib.Path(f"/proc/{self.process.pid}/smaps_rollup").read_text()
        return int(rollup.split("Pss:")[1].split()[0]) / 1024

    def wakeups(self) -> int:
        """Voluntary switches of all its threads so far."""
        tasks = pathlib.Path(f"/proc/{self.process.pid}/task").glob("*/status")
        return sum(int(status.read_text().split("\nvoluntary_ctxt_switches:")[1].split()[0]) for status in tasks)

    def says(self, word: str) -> int:
        """How often."""
        if self.process.poll() is not None:
            sys.exit(f"an agent ended with exit code {self.process.returncode}:\n{self.log.read_text()[-2000:]}")
        return self.log.read_text().count(word)


def peak_memory(process: subprocess.Popen[bytes]) -> float:
    """The most that was resident, in MiB."""
    status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) / 1024
