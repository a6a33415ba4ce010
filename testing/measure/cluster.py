"""Helpers for measurements on the embedded cluster: kubectl, the chart, pods with host programs, waits, tables."""

import json
import os
import pathlib
import subprocess
import sys
import time
from collections.abc import Callable
from typing import TypeVar

ROOT = pathlib.Path(__file__).resolve().parents[2]
T = TypeVar("T")

# Has a shell and nothing else: what more a pod runs is in the folders of its node.
IMAGE = "busybox.test/busybox:1"
FOLDERS = {"usr": "/usr", "lib": "/lib", "lib64": "/lib64", "alternatives": "/etc/alternatives"}


def fusebox(*words: str) -> str:
    return subprocess.run([ROOT / "fusebox", *words], stdout=subprocess.PIPE, text=True, check=True).stdout


def kubectl(*words: str, text: str | None = None, check: bool = True) -> str:
    return subprocess.run(
        ["kubectl", "--request-timeout=90s", *words], stdout=subprocess.PIPE, text=True, input=text, check=check
    ).stdout


def apply(*objects: object, namespace: str | None = None) -> None:
    """Creates or updates the objects. The namespace is for those that name none."""
    kubectl(
        *(["-n", namespace] if namespace else []),
        "apply",
        "-f",
        "-",
        text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}),
    )


def begin() -> None:
    """kubectl and helm reach the cluster from now on, and its nodes have the image."""
    for line in fusebox("cluster", "env").splitlines():
        name, _, value = line.removeprefix("export ").partition("=")
        os.environ[name] = (
            value.strip("'\"").replace("$PATH", os.environ["PATH"]).replace("${PATH}", os.environ["PATH"])
        )
    image = subprocess.run(
        [ROOT / "tools/launch/busybox-image"], stdout=subprocess.PIPE, text=True, check=True
    ).stdout.strip()
    fusebox("cluster", "load", image)


def install(*values: str) -> None:
    """The chart, with these values and else its own."""
    words = [
        "upgrade",
        "--install",
        "fusebox",
        str(ROOT / "helm/fusebox"),
        "--namespace",
        "fusebox-system",
        "--create-namespace",
        "--wait",
    ]
    subprocess.run(
        [ROOT / "tools/helm", *words, *(word for value in values for word in ("--set", value))],
        stdout=subprocess.DEVNULL,
        check=True,
    )


def mounts(name: str, folder: pathlib.Path) -> tuple[list[dict[str, object]], list[dict[str, object]]]:
    """For a container and for its pod: the node's folders, and one of the caller's at /NAME."""
    places = {each: (path, path) for each, path in FOLDERS.items()} | {name: (str(folder), f"/{name}")}
    inside = [{"name": each, "mountPath": path, "readOnly": True} for each, (_, path) in places.items()]
    return inside, [{"name": each, "hostPath": {"path": path}} for each, (path, _) in places.items()]


def python_folders(programs: pathlib.Path) -> dict[str, str]:
    """The folders that a pod needs besides FOLDERS to run the python3 among these programs, by a name for each."""
    # The interpreter of a virtual environment is a link to another installation.
    prefixes = {programs.parent, (programs / "python3").resolve().parents[1]}
    outside = sorted(str(prefix) for prefix in prefixes if not prefix.is_relative_to("/usr"))
    return {f"python-{number}": prefix for number, prefix in enumerate(outside)}


def wait(condition: Callable[[], T], seconds: float) -> T | None:
    """What the condition gives once it gives something; None if it does not in time."""
    end = time.time() + seconds
    while time.time() < end:
        found = condition()
        if found:
            return found
        time.sleep(0.2)
    return None


def until(what: str, condition: Callable[[], T], seconds: float, state: Callable[[], str] | None = None) -> T:
    """Like `wait`, but raises TimeoutError. Its message names what did not come, and the state at that time."""
    found = wait(condition, seconds)
    if not found:
        raise TimeoutError(f"waited {seconds} s for {what}" + (f"; {state()}" if state else ""))
    return found


def row(*cells: object) -> None:
    """Prints a row of a Markdown table, as the docs take it over."""
    print("|", " | ".join(str(cell).replace("|", "\\|") for cell in cells), "|", flush=True)


def header(*columns: str) -> None:
    row(*columns)
    print("|---" * len(columns) + "|", flush=True)


def note(*words: object) -> None:
    """Prints progress, apart from the table."""
    print(time.strftime("%T"), *words, file=sys.stderr, flush=True)


def run(command: str, main: Callable[[], None]) -> None:
    """Runs a measurement. A wait that times out ends it with one line and exit code 1."""
    try:
        main()
    except TimeoutError as late:
        sys.exit(f"{command}: {late}")
