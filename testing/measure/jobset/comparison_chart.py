"""Draws the results as an SVG: a panel for each fault, a row for each setup, and a dot for each run."""

import math

from setups import FAULTS, LIMIT_SECONDS, Setup
from summary import Summary, lines_changed, seconds_text

_LEFT, _TOP, _PANEL, _GAP, _ROW = 240, 92, 166, 12, 27
_SHORTEST_SECONDS = 0.3
_OURS, _THEIRS, _INK, _FAINT = "#c2410c", "#1d5fa8", "#1f2328", "#656d76"
_TITLE = "Seconds from the fault until training goes on"


def _text(x: float, y: float, words: object, colour: str = _INK, anchor: str = "start", more: str = "") -> str:
    return f'<text x="{x:.1f}" y="{y}" fill="{colour}" text-anchor="{anchor}" {more}>{words}</text>'


def _offset(seconds: float) -> float:
    shown = min(max(seconds, _SHORTEST_SECONDS), LIMIT_SECONDS)
    return _PANEL * math.log(shown / _SHORTEST_SECONDS, LIMIT_SECONDS / _SHORTEST_SECONDS)


def _colour(setup: Setup) -> str:
    return _OURS if setup.tool == "Fusebox" else _THEIRS


def _cell(summary: Summary, setup: Setup, fault: str, left: int, y: int) -> list[str]:
    median, colour = summary.median(setup, fault), _colour(setup)
    if math.isinf(median):
        return [_text(left + _PANEL - 4, y + 4, f"{seconds_text(median)} →", _FAINT, "end")]
    places = [left + _offset(seconds) for seconds in summary.times(setup, fault)]
    dots = [f'<circle cx="{x:.1f}" cy="{y}" r="4.5" fill="{colour}" opacity="0.5"/>' for x in places]
    x, anchor = (places[-1] + 9, "start") if places[-1] < left + _PANEL - 45 else (places[0] - 9, "end")
    return [*dots, _text(x, y + 4, seconds_text(median), colour, anchor)]


def draw(summary: Summary) -> str:
    setups = [setup for setup in summary.setups if setup.idle_seconds]
    rows = {_TOP + _ROW * index + _ROW // 2: setup for index, setup in enumerate(setups)}
    width, bottom = _LEFT + len(FAULTS) * (_PANEL + _GAP), _TOP + _ROW * len(rows)
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {bottom + 32}" role="img"'
        f' font-family="Helvetica, Arial, sans-serif" font-size="13"><title>{_TITLE}</title>',
        '<rect width="100%" height="100%" fill="#fff"/>',
        _text(14, 26, _TITLE, more='font-size="17" font-weight="bold"'),
        _text(14, 46, "Less is better. Each dot is a run, each number a median, and the scale is logarithmic.", _FAINT),
        _text(_LEFT - 16, _TOP - 10, "lines changed", _FAINT, "end"),
    ]
    for y, setup in rows.items():
        parts.append(_text(14, y + 4, setup.title, _colour(setup)))
        parts.append(_text(_LEFT - 16, y + 4, lines_changed(setup.program), _FAINT, "end"))
    for index, (fault, title) in enumerate(FAULTS.items()):
        left = _LEFT + index * (_PANEL + _GAP)
        parts.append(_text(left, _TOP - 10, title, more='font-weight="bold"'))
        parts += [f'<rect x="{left}" y="{y - 12}" width="{_PANEL}" height="24" fill="#f1f3f5"/>' for y in rows]
        for tick in (1, 10, 100):
            parts.append(f'<path d="M{left + _offset(tick):.1f} {_TOP}V{bottom}" stroke="#fff"/>')
            parts.append(_text(left + _offset(tick), bottom + 17, f"{tick} s", _FAINT, "middle"))
        for y, setup in rows.items():
            parts += _cell(summary, setup, fault, left, y) if summary.runs(setup, fault) else []
    return "\n".join([*parts, "</svg>\n"])
