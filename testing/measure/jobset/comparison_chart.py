"""Draws the results as an SVG: a panel for each fault, a row for each setup, and a dot for each run."""

import math
import statistics

from jobset_results import Result, runs_of
from jobset_setups import FAULTS, LIMIT_SECONDS, SETUPS, Setup
from jobset_summary import median_text, times

_LEFT, _TOP, _PANEL, _GAP, _ROW, _COLUMNS = 170, 88, 240, 14, 26, 3
# One line of panels, with its titles and its scale.
_BAND = _ROW * len(SETUPS) + 58
_SHORTEST_SECONDS = 0.5
_OURS, _THEIRS, _INK, _FAINT = "#c2410c", "#1d5fa8", "#1f2328", "#656d76"
_TITLE = "Seconds from the fault until all ranks train again"
_LEGEND = "Each number is a median, and each dot a run. Dots at the edge did not recover. The scale is logarithmic."


def _text(x: float, y: float, words: object, colour: str = _INK, anchor: str = "start", more: str = "") -> str:
    return f'<text x="{x:.1f}" y="{y}" fill="{colour}" text-anchor="{anchor}" {more}>{words}</text>'


def _offset(seconds: float) -> float:
    shown = min(max(seconds, _SHORTEST_SECONDS), LIMIT_SECONDS)
    return _PANEL * math.log(shown / _SHORTEST_SECONDS, LIMIT_SECONDS / _SHORTEST_SECONDS)


def _colour(setup: Setup) -> str:
    return _OURS if setup.settings.fusebox else _THEIRS


def _cell(runs: list[Result], colour: str, left: int, y: int) -> list[str]:
    if all(run.seconds is None for run in runs):
        return [_text(left + _PANEL - 4, y + 4, median_text(runs), _FAINT, "end")] if runs else []
    places = [left + _offset(seconds) for seconds in times(runs)]
    dots = [f'<circle cx="{x:.1f}" cy="{y}" r="4.5" fill="{colour}" opacity="0.5"/>' for x in places]
    # The words for a job that does not recover must not stand at the dot of a run that did.
    labelled_dot = places[-1] if math.isinf(statistics.median(times(runs))) else places[0]
    x, anchor = (places[-1] + 9, "start") if places[-1] < left + _PANEL - 45 else (labelled_dot - 9, "end")
    return [*dots, _text(x, y + 4, median_text(runs), colour, anchor)]


def _panel(results: list[Result], fault: str, left: int, top: int) -> list[str]:
    rows = {top + _ROW * index + _ROW // 2: setup for index, setup in enumerate(SETUPS)}
    bottom = top + _ROW * len(rows)
    parts = [_text(left, top - 8, fault.replace("-", " "), more='font-weight="bold"')]
    parts += [f'<rect x="{left}" y="{y - 12}" width="{_PANEL}" height="24" fill="#f1f3f5"/>' for y in rows]
    for tick in (1, 3, 10, 30, 100):
        parts.append(f'<path d="M{left + _offset(tick):.1f} {top}V{bottom}" stroke="#fff"/>')
        parts.append(_text(left + _offset(tick), bottom + 15, f"{tick} s", _FAINT, "middle"))
    for y, setup in rows.items():
        parts += [_text(14, y + 4, setup.title, _colour(setup))] if left == _LEFT else []
        parts += _cell(runs_of(results, setup, fault), _colour(setup), left, y)
    return parts


def draw(results: list[Result]) -> str:
    width, height = _LEFT + _COLUMNS * (_PANEL + _GAP), _TOP + math.ceil(len(FAULTS) / _COLUMNS) * _BAND - 28
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" role="img"'
        f' font-family="Helvetica, Arial, sans-serif" font-size="13"><title>{_TITLE}</title>',
        '<rect width="100%" height="100%" fill="#fff"/>',
        _text(14, 26, _TITLE, more='font-size="17" font-weight="bold"'),
        _text(14, 46, _LEGEND, _FAINT),
    ]
    for index, fault in enumerate(FAULTS):
        band, column = divmod(index, _COLUMNS)
        parts += _panel(results, fault, _LEFT + column * (_PANEL + _GAP), _TOP + band * _BAND)
    return "\n".join([*parts, "</svg>\n"])
