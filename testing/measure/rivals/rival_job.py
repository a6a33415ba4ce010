"""The job under a rival's launcher, on hosts that are network namespaces."""

import re
import subprocess
import time
from pathlib import Path

from setups import PROGRAMS, Setup
from started_job import VARIABLES

# A launcher logs this on the faulty host alone. The other hosts log exit code 1, or a timeout outside the section.
_OWN_FAULT = {"kill": "failed (exitcode: -9)", "hang": "Section 'step' has been open"}


def blamed_hosts(logs: dict[str, str], fault: str) -> set[str]:
    """The hosts that these logs single out. Under torchft, that is a replica which a logged quorum lacks."""
    blamed = {host for host, text in logs.items() if fault in _OWN_FAULT and _OWN_FAULT[fault] in text}
    for quorum in re.findall(r"Quorum! .*\n", logs.get("lighthouse", "")):
        blamed |= logs.keys() - {"lighthouse", *re.findall(r'replica_id: "(\w+):', quorum)}
    return blamed


class RivalJob:
    def __init__(self, setup: Setup, folder: Path, torch: Path, rivals: Path) -> None:
        self._setup = setup
        self._folder = folder
        self._variables = VARIABLES | {
            "PATH": f"{torch}/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "PYTHONPATH": f"{rivals}:{PROGRAMS}",
            "JOB_FOLDER": str(folder),
            "JOB_PROGRAM": str(PROGRAMS / setup.program),
        }
        self._hosts: subprocess.Popen[str] | None = None
        self._marks: dict[Path, int] = {}

    def start(self) -> None:
        self._hosts = subprocess.Popen(
            [PROGRAMS.with_name("hosts"), self._folder, *self._setup.words],
            env=self._variables,
            cwd=self._folder,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )

    def is_prepared(self) -> bool:
        return True

    def mark(self) -> None:
        self._marks = {file: file.stat().st_size for file in self._folder.glob("*.log")}

    def break_host(self, fault: str, host: str) -> float:
        assert self._hosts and self._hosts.stdin and self._hosts.stdout
        print(fault, host, file=self._hosts.stdin, flush=True)
        if not self._hosts.stdout.readline():
            raise OSError(f"could not {fault} {host}; the reason is above")
        return time.monotonic()

    def blamed(self, fault: str) -> set[str]:
        logs = {file.stem: file.read_bytes()[mark:].decode(errors="replace") for file, mark in self._marks.items()}
        return blamed_hosts(logs, fault)

    def close(self) -> None:
        if self._hosts:
            self._hosts.communicate(timeout=120)
