"""Makes the table of this folder's README, and writes it between the page's markers."""

import re
import statistics
from pathlib import Path

import records
from setups import FAULTS, Setup
from summary import Summary, lines_changed, seconds_text

PUBLISHED = Path(__file__).resolve().with_name("results.jsonl")
PAGE = PUBLISHED.with_name("README.md")
_SECTION = """

The table has the seconds until training goes on, as the median and the range of the
[runs](results.jsonl). False restarts are counted at a healthy save of 20 s. The culprit
is named if the tool singles out the faulty host: Fusebox in the group's status, `torchrun` and NVRx in that host's own
log, and torchft by a quorum without it in the lighthouse's log.

{table}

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


def _named(summary: Summary, setup: Setup) -> str:
    """The faults after which the tool names the culprit, with a count if it does not always."""
    by_fault = {title: summary.runs(setup, fault) for fault, title in FAULTS.items()}
    if all(runs and all(run.named for run in runs) for runs in by_fault.values()):
        return "always"
    counts = {title: sum(run.named for run in runs) for title, runs in by_fault.items()}
    named = [
        title if count == len(by_fault[title]) else f"{title} ({_share(count, by_fault[title])})"
        for title, count in counts.items()
        if count
    ]
    return ", ".join(named) or "–"


def load(results: list[records.Record]) -> str:
    summary = Summary(results)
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


def table(results: list[records.Record]) -> str:
    summary = Summary(results)
    rows = [
        [
            setup.title,
            *(_time(summary, setup, fault) for fault in FAULTS),
            _share(summary.false_restarts(setup), summary.runs(setup, "pause")),
            _named(summary, setup),
            str(lines_changed(setup.program)),
        ]
        for setup in summary.setups
    ]
    return _table(["setup", *FAULTS.values(), "false restarts", "culprit named", "lines changed"], rows)


def filled(page: str, results: list[records.Record]) -> str:
    before, _, after = re.split(r"(?s)(?<=<!-- generated: results -->)(.*?)(?=<!-- end -->)", page)
    return before + _SECTION.format(table=table(results)) + after


def publish(file: Path) -> None:
    results = records.read(file)
    PUBLISHED.write_bytes(file.read_bytes())
    PAGE.write_text(filled(PAGE.read_text(encoding="utf-8"), results), encoding="utf-8")
