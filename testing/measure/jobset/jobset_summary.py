"""The figures that table and chart derive from the results. Pure."""

import math
import statistics

from jobset_results import Result
from jobset_setups import HANG, LIMIT_SECONDS


def times(runs: list[Result]) -> list[float]:
    """In rising order. A run that did not recover counts as infinite."""
    return sorted(math.inf if run.seconds is None else run.seconds for run in runs)


def seconds_text(seconds: float) -> str:
    if math.isinf(seconds):
        return f"over {LIMIT_SECONDS}"
    return f"{seconds:.1f}" if seconds < 10 else f"{seconds:.0f}"


def median_text(runs: list[Result]) -> str:
    if 2 * sum(run.job_failed for run in runs) > len(runs):
        return "job fails"
    return seconds_text(statistics.median(times(runs)))


def time_text(runs: list[Result]) -> str:
    """The median and the range. If only some runs recovered, it says how many, and gives their times."""
    recovered = [run for run in runs if run.seconds is not None]
    if not recovered:
        return median_text(runs) if runs else "–"
    least, most = seconds_text(times(recovered)[0]), seconds_text(times(recovered)[-1])
    span = least if least == most else f"{least} to {most}"
    if len(recovered) < len(runs):
        return f"recovers in {len(recovered)} of {len(runs)} runs, after {span}"
    return least if least == most else f"{median_text(runs)} ({span})"


def known_text(runs: list[Result]) -> str:
    """The median until the other pods knew: of a hang by its naming, and of any other fault by the burn."""
    known = [run.naming_seconds if run.fault == HANG else run.burn_seconds for run in runs]
    median = statistics.median([math.inf if each is None else each for each in known] or [math.inf])
    return "–" if math.isinf(median) else seconds_text(median)


def false_restarts_text(saves: list[Result]) -> str:
    """A job that does not go on after the save counts too."""
    return f"{sum(run.restarted or run.seconds is None for run in saves)} of {len(saves)}" if saves else "–"
