"""The tables of faults in the README and on each type's page. They repeat figures from the pages that publish them."""

import re
from collections.abc import Callable

from sources import Row, SourceError, matches, read

PERFORMANCE = "docs/concepts/performance.md"
COMPARISON = "docs/start/comparison.md"
# The comparison's columns.
JOB_FAULTS = {
    "killed rank": "A rank is killed.",
    "killed pod": "A pod is killed.",
    "lost node": "A node is lost.",
    "frozen pod": "A pod is frozen.",
    "bad node": "A rank keeps crashing on a bad node.",
    "hang": "A rank hangs.",
}


def _table(page: str, column: str) -> list[dict[str, str]]:
    """The rows of the page's first table with that column. An empty first cell repeats the one above it."""
    text = matches(rf"^\|(?:.*\|)? {re.escape(column)} \|.*\n(?:\|.*\n)+", read(page), page)[0][0]
    header, _, *rows = ([cell.strip() for cell in line.split("|")[1:-1]] for line in text.splitlines())
    for above, row in zip(rows, rows[1:]):
        row[0] = row[0] or above[0]
    return [dict(zip(header, row)) for row in rows]


def _of_server(column: str, server: str, *columns: str) -> list[Row]:
    return [
        [row[each] for each in ("fault", *columns)] for row in _table(PERFORMANCE, column) if row["server"] == server
    ]


def _service() -> list[Row]:
    columns = ("with the chart's probes", "failed requests with Fusebox", "with the quickest probes")
    return _of_server("the pod leaves after", "Redis", *columns)


def _replica() -> list[Row]:
    without = "failed requests without Fusebox"
    return _of_server(without, "vLLM", without, "with `fusebox.dev/group: serving`")


def _seconds(cell: str) -> str:
    return f"{cell.partition(' (')[0]} s".replace("over ", "not within ")


def _job() -> list[Row]:
    setup = "seconds until all ranks train"
    rows = {row[setup]: row for row in _table(COMPARISON, setup)}
    return [
        [fault, _seconds(rows["JobSet"][column]), _seconds(rows["Fusebox, unattended"][column])]
        for column, fault in JOB_FAULTS.items()
    ]


def _chosen(lead: str, rows: list[Row], *faults: str) -> list[Row]:
    by_fault = {row[0]: row[:3] for row in rows}
    if missing := set(faults) - set(by_fault):
        raise SourceError(f"no published table has the fault {missing.pop()} Adapt tools/manual/figure_tables.py.")
    return [[lead if fault == faults[0] else "", *by_fault[fault]] for fault in faults]


def _gains() -> list[Row]:
    job_faults = (JOB_FAULTS[column] for column in ("lost node", "hang", "killed rank", "killed pod"))
    return [
        ["what is counted", "fault", "Kubernetes alone", "with Fusebox"],
        *_chosen("Redis: failed requests", _service(), "Its node dies.", "The pod loses its network."),
        *_chosen("PyTorch in a JobSet: time until it trains again", _job(), *job_faults),
        *_chosen("vLLM on two pods: failed requests", _replica(), "The worker is frozen."),
    ]


TABLES: dict[str, Callable[[], list[Row]]] = {
    "gains": _gains,
    "faults of a service": lambda: [
        ["fault", "failed requests without Fusebox", "with Fusebox", "without it, but with the quickest probes"],
        *_service(),
    ],
    "faults of a job": lambda: [["fault", "trains again after, with JobSet alone", "with Fusebox"], *_job()],
    "faults of a replica": lambda: [["fault", "failed requests without Fusebox", "with Fusebox"], *_replica()],
}
