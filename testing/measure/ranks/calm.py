"""Watches healthy jobs through their pauses. A name is right only if that rank is in a pause and another is not."""

import argparse
import time
from collections import Counter
from contextlib import closing

from driver import Json
from watched_job import Setup, WatchedJob, named, say

_BURNS = {"burnAfterSeconds": 60, "burnWhenAllWaitAfterSeconds": 60}
# A report passes the probe, fusebox-run and two agents, so it describes the job of up to this long ago.
_LAG_SECONDS = 4


def measure(setup: Setup, program: str, options: argparse.Namespace) -> list[str]:
    """Returns a word for each thing that happened."""
    seen: list[str] = []
    with closing(WatchedJob(setup, program)) as job:
        job.launch("Notify", _BURNS, JOB_PAUSES="yes")
        job.start_ranks()
        job.from_all_ranks("trains")
        say(f"{program:9} trains")
        end = time.monotonic() + options.minutes * 60
        before: set[tuple[str, int, int]] = set()
        while time.monotonic() < end:
            views = job.views()
            if any(view["fuse"] != "Intact" for view in views) or job.entries("ended"):
                say(f"{program:9} burnt or failed: {[view.get('cause') for view in views]}")
                seen.append("burn or failure")
                break
            names = {name: view["hang"] for view in views for name in named(view)}
            for name in names.keys() - before:
                awaited = awaited_since(time.time() - _LAG_SECONDS, job.entries("pauses", "resumes"), job.size)
                seen.append("right name" if name in map(job.identity, awaited) else "wrong name")
                say(f"{program:9} {seen[-1]} after {names[name]['seconds']} s: {names[name]['because']}")
            before = set(names)
            time.sleep(0.5)
        return seen + [entry["kind"] for entry in job.entries("resumes") if entry["rank"] == 0]


def awaited_since(since: float, entries: list[Json], size: int) -> set[int]:
    """The ranks that were, at some moment since then, in a pause while another rank was not."""
    pausing: set[int] = set()
    awaited: set[int] = set()
    for entry, until in zip(entries, [entry["at"] for entry in entries[1:]] + [float("inf")]):
        pausing ^= {entry["rank"]}
        # The ranks do not begin a common pause at the same instant, which makes none of them awaited.
        begins_together = entry["what"] == "pauses" and entry["kind"] != "checkpoint"
        if until > since and len(pausing) < size and not begins_together:
            awaited |= pausing
    return awaited


def summarize(seen: list[str]) -> bool:
    counts = Counter(seen)
    for what in ("checkpoint", "evaluation", "computation", "right name", "wrong name", "burn or failure"):
        print(f"{what}: {counts[what]}")
    return not counts["wrong name"] and not counts["burn or failure"]
