"""./fusebox measure training --compare: a killed pod with an earlier release, without Fusebox, and with this one."""

import argparse
import pathlib
import statistics
from collections.abc import Callable

from driver import ROOT, Cluster
from driver.host import tool
from driver.output import header, note, row

# Reading the logs takes a core from the restart, so it begins this long after the kill.
QUIET_SECONDS = 8
CHECKOUT, WITHOUT = "this checkout", "without Fusebox"


def compare(
    options: argparse.Namespace, ranks: int, time_killed_pod: Callable[[argparse.Namespace], float | None]
) -> None:
    """Prints the table. Each release runs its own sample, because an operator may not know a later one's fields."""
    release = pathlib.Path(tool("testing/compat/build", options.compare, "--images"))
    folders = {release.name: release, WITHOUT: ROOT, CHECKOUT: ROOT}
    times: dict[str, list[float | None]] = {name: [] for name in folders}
    installed = None
    for number in range(options.runs):
        # Every other round goes backwards, which halves the installations. The last ends with this checkout.
        for name in list(folders)[:: 1 if (options.runs - number) % 2 else -1]:
            if name != WITHOUT and installed != folders[name]:
                # Two operators of different versions would share the work for a while after an upgrade.
                Cluster().uninstall()
                installed = Cluster().install("--set=podActions.enabled=true", release="" if name == CHECKOUT else name)
            variant = {"without": name == WITHOUT, "warm": name != WITHOUT, "samples": folders[name] / "deploy/samples"}
            seconds = time_killed_pod(argparse.Namespace(**vars(options) | variant, victim=(number + 1) % ranks))
            note(f"run {number + 1} of {options.runs}, {name}:", f"{seconds:.2f} s" if seconds else "hangs")
            times[name].append(seconds)
    print("Seconds from the kill of a pod until all ranks have done their first step.")
    header("", "median", "range", "runs that hang")
    for name, each in times.items():
        well = sorted(seconds for seconds in each if seconds)
        cells = [f"{statistics.median(well):.2f}", f"{well[0]:.2f} to {well[-1]:.2f}"] if well else ["", ""]
        row(name, *cells, f"{len(each) - len(well)} of {len(each)}")
