"""Makes the tables of docs/start/comparison.md, and writes them between the page's markers."""

import math
import re
import statistics
from pathlib import Path

import records
from setups import FAULTS, Setup
from summary import Summary, lines_changed, seconds_text

PUBLISHED = Path(__file__).resolve().with_name("results.jsonl")
PAGE = PUBLISHED.parents[3] / "docs/start/comparison.md"
_SECTION = """

The table has the seconds until training goes on, as the median and the range of the
[runs](../../testing/measure/rivals/results.jsonl). False restarts are counted at a healthy pause of 20 s.

{times}

{load}

### Ratios

Fusebox's median is divided by that of the best rival without a false restart. Above 1, the rival is faster.

{ratios}

A job without replicas of its model cannot use torchft. These are the ratios to the other rivals:

{ratios without torchft}

### Whether the culprit is named

A run counts if the tool singles out the faulty host. Fusebox does so in the group's status, and `torchrun` and NVRx in
that host's own log. For torchft, it counts that the host is missing from a quorum in the lighthouse's log.

{named}

"""


def _table(header: list[str], rows: list[list[str]]) -> str:
    first, *rest = (f"| {' | '.join(cells)} |" for cells in [header, *rows])
    return "\n".join([first, "|---" * len(header) + "|", *rest])


def _time(summary: Summary, setup: Setup, fault: str) -> str:
    times = summary.times(setup, fault)
    if not times:
        return "–"
    median, least, most = map(seconds_text, (summary.median(setup, fault), times[0], times[-1]))
    return median if least == most else f"{median} ({least}–{most})"


def _share(count: int, runs: list[records.Record]) -> str:
    return f"{count} of {len(runs)}" if runs else "–"


def _ratio(summary: Summary, setup: Setup, rival: Setup, fault: str) -> str:
    if not summary.runs(setup, fault):
        return "–"
    ours, theirs = summary.median(setup, fault), summary.median(rival, fault)
    return "no recovery" if math.isinf(ours) else f"{ours / theirs:.2f}"


def _ratios(summary: Summary, among: list[Setup]) -> str:
    ours = [setup for setup in summary.setups if setup.tool == "Fusebox"]
    rows = [
        [title, rival.title, *(_ratio(summary, setup, rival, fault) for setup in ours)]
        for fault, title in FAULTS.items()
        if (rival := summary.best_rival(fault, among))
    ]
    return _table(["fault", "best rival", *(setup.title for setup in ours)], rows)


def _load(summary: Summary) -> str:
    timed = [run for run in summary.records if run.seconds is not None and run.fault != "pause"]
    setups = {setup.name: setup for setup in summary.setups}
    shared = [run for run in timed if not setups[run.setup].runs_alone(run.fault)]
    if not shared:
        return ""
    busy = statistics.median(run.busy_cores for run in shared)
    return (
        f"Of the {len(timed)} timed runs, {len(timed) - len(shared)} had the machine to themselves. The others, which"
        f" wait for a timeout of over 20 s, ran side by side,\nwith a median of {busy:.1f} busy cores."
        f" In {sum(run.overlap_seconds > 1 for run in shared)} of those,"
        " the time reserved for another job overlapped with the restart by more than a second."
    )


def tables(results: list[records.Record]) -> dict[str, str]:
    """The generated parts of the page, by the names of their places."""
    summary = Summary(results)
    times, named = [], []
    for setup in summary.setups:
        restarts = _share(summary.false_restarts(setup), summary.runs(setup, "pause"))
        cells = [_time(summary, setup, fault) for fault in FAULTS]
        times.append([setup.title, *cells, restarts, str(lines_changed(setup.program))])
        if any(by_fault := [summary.runs(setup, fault) for fault in FAULTS]):
            named.append([setup.title, *(_share(sum(run.named for run in runs), runs) for runs in by_fault)])
    return {
        "times": _table(["setup", *FAULTS.values(), "false restarts", "lines changed"], times),
        "ratios": _ratios(summary, summary.setups),
        "ratios without torchft": _ratios(summary, [setup for setup in summary.setups if setup.tool != "torchft"]),
        "named": _table(["culprit named by", *FAULTS.values()], named),
        "load": _load(summary),
    }


def filled(page: str, results: list[records.Record]) -> str:
    before, _, after = re.split(r"(?s)(?<=<!-- generated: results -->)(.*?)(?=<!-- end -->)", page)
    return before + _SECTION.format_map(tables(results)) + after


def publish(file: Path) -> None:
    results = records.read(file)
    PUBLISHED.write_bytes(file.read_bytes())
    PAGE.write_text(filled(PAGE.read_text(encoding="utf-8"), results), encoding="utf-8")
