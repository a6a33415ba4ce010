"""./fusebox measure training --compare: a killed pod with an earlier release, without Fusebox, and with this one."""

import argparse
import json
import pathlib
import statistics
import subprocess
import sys
from collections.abc import Callable

import cluster
from cluster import ROOT, fusebox, kubectl

# Reading the logs takes a core from the restart, so it begins this long after the kill.
QUIET_SECONDS = 8
CHECKOUT, WITHOUT = "this checkout", "without Fusebox"
BUILD_RELEASE = """
set -eu
root=$0 command_name="./fusebox measure training"
for script in progress packages java built; do . "$root/tools/launch/$script.sh"; done
. "$root/testing/compat/release.sh"
use_maven
build_release_images
echo "$release_folder"
"""
TRIAL_POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "trial", "namespace": "default", "labels": {"fusebox.dev/inject": "true"}},
    "spec": {"containers": [{"name": "trial", "image": cluster.IMAGE}]},
}


def load_release(release: str) -> pathlib.Path:
    """Builds the release, loads its images, and returns its folder, whose name is their tag."""
    built = subprocess.run(["sh", "-c", BUILD_RELEASE, ROOT, release], stdout=subprocess.PIPE, text=True, check=False)
    if built.returncode:
        sys.exit(built.returncode)
    folder = pathlib.Path(built.stdout.splitlines()[-1])
    for module in ("agent", "operator"):
        fusebox("cluster", "load", str(folder / module / f"target/{module}-image.tar"))
    return folder


def install(folder: pathlib.Path) -> None:
    """Installs the chart of a release or of this checkout, and waits until new pods get its agent."""
    helm: list[str | pathlib.Path] = [ROOT / "tools/helm", "--namespace=fusebox-system"]
    # Two operators of different versions would share the work for a while after an upgrade.
    subprocess.run([*helm, "uninstall", "fusebox", "--ignore-not-found", "--wait"], capture_output=True, check=True)
    kubectl("-n", "fusebox-system", "wait", "--for=delete", "pods", "--all", "--timeout=80s")
    cluster.until("injection to end", lambda: not injects(), 60)
    values = "podActions.enabled=true" + (f",image.tag={folder.name},agentImage.tag={folder.name}" * (folder != ROOT))
    words = ["install", "fusebox", str(folder / "helm/fusebox"), "--create-namespace", "--wait", "--set", values]
    subprocess.run([*helm, *words], stdout=subprocess.DEVNULL, check=True)
    cluster.until("injection to begin", injects, 60)


def injects() -> bool:
    return "fusebox-agent" in kubectl("create", "--dry-run=server", "-o", "json", "-f", "-", text=json.dumps(TRIAL_POD))


def compare(
    options: argparse.Namespace, ranks: int, time_killed_pod: Callable[[argparse.Namespace], float | None]
) -> None:
    """Prints the table. Each release runs its own sample, because an operator may not know a later one's fields."""
    release = load_release(options.compare)
    folders = {release.name: release, WITHOUT: ROOT, CHECKOUT: ROOT}
    times: dict[str, list[float | None]] = {name: [] for name in folders}
    installed = None
    for number in range(options.runs):
        # Every other round goes backwards, which halves the installations. The last ends with this checkout.
        for name in list(folders)[:: 1 if (options.runs - number) % 2 else -1]:
            if name != WITHOUT and installed != folders[name]:
                install(installed := folders[name])
            variant = {"without": name == WITHOUT, "warm": name != WITHOUT, "samples": folders[name] / "deploy/samples"}
            seconds = time_killed_pod(argparse.Namespace(**vars(options) | variant, victim=(number + 1) % ranks))
            cluster.note(f"run {number + 1} of {options.runs}, {name}:", f"{seconds:.2f} s" if seconds else "hangs")
            times[name].append(seconds)
    print("Seconds from the kill of a pod until all ranks have done their first step.")
    cluster.header("", "median", "range", "runs that hang")
    for name, each in times.items():
        well = sorted(seconds for seconds in each if seconds)
        cells = [f"{statistics.median(well):.2f}", f"{well[0]:.2f} to {well[-1]:.2f}"] if well else ["", ""]
        cluster.row(name, *cells, f"{len(each) - len(well)} of {len(each)}")
