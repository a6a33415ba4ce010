"""Runs a program in turn with and without the probe, and compares weights, exit codes, CPU time and step times."""

import argparse
import statistics
from contextlib import closing
from typing import NamedTuple

from watched_job import Setup, WatchedJob, say

_ENDINGS = ("return", "exit", "raise")


class Run(NamedTuple):
    weights: list[str]
    codes: list[int]
    step_milliseconds: float
    # Of one core, for the average rank.
    probe_percent: float
    process_percent: float


class Pair(NamedTuple):
    program: str
    plain: Run
    probed: Run

    def is_same(self) -> bool:
        return (self.plain.weights, self.plain.codes) == (self.probed.weights, self.probed.codes)


def measure(setup: Setup, program: str, options: argparse.Namespace) -> list[Pair]:
    pairs = []
    with closing(WatchedJob(setup, program, probe=False)) as plain, closing(WatchedJob(setup, program)) as probed:
        for job in (plain, probed):
            job.launch("None", JOB_STEPS=str(options.steps), JOB_DEVICE_SECONDS=str(options.device_seconds))
        for number in range(options.pairs):
            ending = _ENDINGS[number % len(_ENDINGS)]
            runs = {job: run(job, ending) for job in ((plain, probed) if number % 2 else (probed, plain))}
            pair = Pair(program, runs[plain], runs[probed])
            if pair.plain.probe_percent or not pair.probed.probe_percent:
                raise RuntimeError(f"the probe must run in exactly one job of the pair; see {probed.folder}")
            say(
                f"{program:9} {'same' if pair.plain.weights == pair.probed.weights else 'DIFFERENT'} weights; "
                f"without and with the probe: exit codes {pair.plain.codes} and {pair.probed.codes}, "
                f"steps of {pair.plain.step_milliseconds:.1f} and {pair.probed.step_milliseconds:.1f} ms; "
                f"its thread: {pair.probed.probe_percent:.2f} % of a core"
            )
            pairs.append(pair)
    return pairs


def run(job: WatchedJob, ending: str) -> Run:
    job.start_ranks(JOB_ENDING=ending)
    ranks, ends = job.from_all_ranks("finished"), job.from_all_ranks("ended")
    job.kill_ranks()
    return Run(
        [rank["weights"] for rank in ranks],
        [end["code"] for end in ends],
        1000 * ranks[0]["seconds"] / ranks[0]["steps"],
        statistics.mean(100 * rank["probe_cpu"] / rank["seconds"] for rank in ranks),
        statistics.mean(100 * rank["process_cpu"] / rank["seconds"] for rank in ranks),
    )


def summarize(pairs: list[Pair]) -> bool:
    """Prints medians and ranges. Returns whether all results were the same, and the probe took at most 0.5 %."""
    print("| program | same | step without, ms | added, ms | probe's thread, % of a core | added to the process, % |")
    print("|---|---|---|---|---|---|")
    for program in dict.fromkeys(pair.program for pair in pairs):
        own = [pair for pair in pairs if pair.program == program]
        columns = (
            [pair.plain.step_milliseconds for pair in own],
            [pair.probed.step_milliseconds - pair.plain.step_milliseconds for pair in own],
            [pair.probed.probe_percent for pair in own],
            [pair.probed.process_percent - pair.plain.process_percent for pair in own],
        )
        cells = " | ".join(f"{statistics.median(each):.2f} ({min(each):.2f} to {max(each):.2f})" for each in columns)
        print(f"| {program} | {sum(pair.is_same() for pair in own)} of {len(own)} | {cells} |")
    return all(pair.is_same() and pair.probed.probe_percent <= 0.5 for pair in pairs)
