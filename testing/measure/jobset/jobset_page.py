"""Makes the table of docs/start/comparison.md, and writes it between the page's markers."""

import re
import statistics
from pathlib import Path

import comparison_chart
import jobset_results
from jobset_results import Result, runs_of
from jobset_setups import FAULTS, LONG_SAVE, SETUPS
from jobset_summary import false_restarts_text, known_text, time_text

PUBLISHED = Path(__file__).resolve().with_name("results.jsonl")
PAGE = PUBLISHED.parents[3] / "docs/start/comparison.md"
CHART = PUBLISHED.parents[3] / "docs/images/comparison.svg"
_BEGIN, _END = "<!-- generated: jobset -->", "<!-- end -->"


def table(results: list[Result]) -> str:
    rows = [["seconds until all ranks train", *(fault.replace("-", " ") for fault in FAULTS), "false restarts"]]
    for setup in SETUPS:
        cells = [runs_of(results, setup, fault) for fault in FAULTS]
        rows.append([setup.title, *map(time_text, cells), false_restarts_text(runs_of(results, setup, LONG_SAVE))])
        if setup.settings.fusebox:
            rows.append(["*… until the other pods know*", *(f"*{known_text(runs)}*" for runs in cells), ""])
    first, *rest = (f"| {' | '.join(cells)} |" for cells in rows)
    return "\n".join([first, "|---" * len(rows[0]) + "|", *rest])


def conditions(results: list[Result]) -> str:
    """What a reader of the table should know about the machine and the failed trials."""
    runs = [each for each in results if not each.error]
    return (
        f"{len(runs)} runs, with a median of {statistics.median([run.busy_cores for run in runs] or [0]):.1f} busy"
        f" cores. In {sum(run.overlap_seconds > 1 for run in runs)} of them, the time reserved for another job"
        f" overlapped with the restart by more than a second. {len(results) - len(runs)} more ended in an error."
    )


def filled(page: str, results: list[Result]) -> str:
    text, count = re.subn(f"(?s){_BEGIN}.*?{_END}", lambda _: f"{_BEGIN}\n\n{table(results)}\n\n{_END}", page)
    if count != 1:
        raise ValueError(f"the page needs the markers {_BEGIN} and {_END} once; add them where the table belongs")
    return text


def publish(file: Path) -> None:
    results = jobset_results.read(file)
    PAGE.write_text(filled(PAGE.read_text(encoding="utf-8"), results), encoding="utf-8")
    PUBLISHED.write_bytes(file.read_bytes())
    CHART.write_text(comparison_chart.draw(results), encoding="utf-8")
