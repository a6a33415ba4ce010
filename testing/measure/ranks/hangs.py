"""Lets one rank after another hang, and notes which process the agents name, and when."""

import argparse
import os
import random
import signal
import statistics
import time
from collections import Counter
from contextlib import closing
from typing import NamedTuple

from watched_job import Setup, WatchedJob, named, say

_ANYWHERE = ("forward", "backward", "between")
# Where each kind of hang can begin. SIGSTOP comes from outside, at any moment.
PLACES = {"sleep": _ANYWHERE, "lock": _ANYWHERE, "gil": _ANYWHERE, "stop": ("outside",), "loader": ("loader",)}
PLACES |= {"other": ("barrier",), "skip": ("barrier",), "open": ("barrier",)}
_TRAINING_SECONDS = 9
_GIVE_UP_SECONDS = 30
# A right name must not turn into a wrong one within this time.
_WATCH_SECONDS = 3


class Result(NamedTuple):
    program: str
    kind: str
    outcome: str
    seconds: float


def measure(setup: Setup, program: str, options: argparse.Namespace) -> list[Result]:
    draw, results = random.Random(f"{options.seed} {program}"), []
    with closing(WatchedJob(setup, program)) as job:
        # Under this fate the launchers outlive their agents. New agents have not learnt the last hang as a pause.
        job.launch("None", None, **({"JOB_SIDE_GROUP": "yes"} if options.side_group else {}))
        for kind in options.kinds * options.rounds:
            rank, place = draw.randrange(job.size), draw.choice(PLACES[kind])
            job.start_ranks()
            job.from_all_ranks("trains")
            time.sleep(_TRAINING_SECONDS + draw.random())
            outcome, seconds, report = _watch(job, rank, _hang(job, rank, kind, place))
            say(f"{program:9} {kind:6} rank {rank} {place:8} {outcome:6} {seconds:4.1f} s  {report}")
            results.append(Result(program, kind, outcome, seconds))
            job.kill_agents()
            job.kill_ranks()
            job.from_all_ranks("ended")
            job.start_agents()
    return results


def _hang(job: WatchedJob, rank: int, kind: str, place: str) -> float:
    """Returns when the hang began."""
    if kind == "stop":
        os.kill(job.pids[rank], signal.SIGSTOP)
        return time.time()
    (job.folder / "request").write_text(kind, encoding="utf-8")
    (job.folder / "request").rename(job.folder / f"fault-{rank}-{place}")
    return float(job.until("the hang", lambda: job.entries("hangs"))[0]["at"])


def _watch(job: WatchedJob, rank: int, began: float) -> tuple[str, float, str]:
    """Returns the outcome, the seconds until all agents showed it, and their report."""
    right, report, seconds = {job.identity(rank)}, "", 0.0
    while time.time() - began < (seconds + _WATCH_SECONDS if seconds else _GIVE_UP_SECONDS):
        views = job.views()
        if job.entries("ended"):
            return "ended", time.time() - began, "The job failed, and did not hang."
        for view in views:
            report = view.get("hang", {}).get("because", report)
            if named(view) - right:
                return "wrong", time.time() - began, report
        if not seconds and all(named(view) == right for view in views):
            seconds = time.time() - began
        time.sleep(0.1)
    return ("right", seconds, report) if seconds else ("unnamed", _GIVE_UP_SECONDS, report)


def summarize(results: list[Result]) -> bool:
    """Prints a table, and returns whether 95 % were right, none was wrong, and the median is at most 4 s."""
    rows: dict[str, list[Result]] = {}
    for name, result in [(each.program, each) for each in results] + [(each.kind, each) for each in results]:
        rows.setdefault(name, []).append(result)
    print("| hangs | right | unnamed | wrong | the job ended | median | slowest |\n|---|---|---|---|---|---|---|")
    for name, row in (rows | {"all": results}).items():
        counts = Counter(each.outcome for each in row)
        times = [each.seconds for each in row if each.outcome == "right"] or [float("nan")]
        cells = " | ".join(str(counts[outcome]) for outcome in ("right", "unnamed", "wrong", "ended"))
        print(f"| {name} | {cells} | {statistics.median(times):.1f} s | {max(times):.1f} s |")
    outcomes, median = Counter(each.outcome for each in results), statistics.median(each.seconds for each in results)
    return outcomes["right"] >= 0.95 * len(results) and not outcomes["wrong"] and median <= 4
