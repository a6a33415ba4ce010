"""Compares the CPU time of the probe's thread with that of a release's probe. Both jobs run at the same time."""

import argparse
import statistics
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import overhead
from driver.host import tool
from watched_job import Setup, WatchedJob, say

_BOUND = 1.1


class Pair(NamedTuple):
    """Percent of one core, for the average rank."""

    program: str
    released: float
    current: float


def measure(setup: Setup, program: str, options: argparse.Namespace) -> list[Pair]:
    sources = Path(tool("testing/compat/build", options.release))
    folder = setup.folder / sources.name
    of_release = replace(setup, fusebox_run=folder / f"fusebox-run-for-{program}", folder=folder)
    tool(str(sources / "run/build"), of_release.fusebox_run)
    pairs = []
    with (
        closing(WatchedJob(of_release, program)) as released,
        closing(WatchedJob(setup, program)) as current,
        ThreadPoolExecutor(2) as pool,
    ):
        jobs = released, current
        list(pool.map(lambda job: job.launch("None", JOB_STEPS=str(options.steps)), jobs))
        for _ in range(options.pairs):
            pair = Pair(program, *pool.map(lambda job: overhead.run(job, "return").probe_percent, jobs))
            say(f"{program:9} {pair.released:.3f} % of a core in {options.release}, and {pair.current:.3f} % now")
            pairs.append(pair)
    return pairs


def summarize(pairs: list[Pair]) -> bool:
    """Prints the means. Returns whether each program's ratio is within the bound."""
    print("| program | the release's probe, % of a core | this probe | ratio |")
    print("|---|---|---|---|")
    ratios = []
    for program in dict.fromkeys(pair.program for pair in pairs):
        released = statistics.mean(pair.released for pair in pairs if pair.program == program)
        current = statistics.mean(pair.current for pair in pairs if pair.program == program)
        ratios.append(current / released)
        print(f"| {program} | {released:.3f} | {current:.3f} | {ratios[-1]:.2f} |")
    return max(ratios) <= _BOUND
