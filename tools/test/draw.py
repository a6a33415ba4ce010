"""A plugin of pytest that chooses the long tests of one run of the release tier. pytest.ini explains the markers.

Without a seed in the environment, it leaves out nothing. A test that the command line names by its id always runs.
"""

import functools
import os
import random
import subprocess
from collections import defaultdict
from pathlib import Path

import pytest
from seed import VARIABLE


def pytest_report_header() -> str:
    return f"seed of the draw: {os.environ.get(VARIABLE, 'none, so no test is left out')}"


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Runs before the kept passes are left out, so that a suite that goes on draws the same tests."""
    seed = os.environ.get(VARIABLE)
    if seed is None or any("::" in argument for argument in config.args):
        return
    left_out: list[pytest.Item] = []
    groups: defaultdict[str, list[pytest.Item]] = defaultdict(list)
    for item in items:
        if item.get_closest_marker("measurement") or not item.get_closest_marker("long"):
            continue
        if not _is_due(item):
            left_out.append(item)
        elif marker := item.get_closest_marker("rotating"):
            groups[marker.args[0] if marker.args else item.nodeid.partition("[")[0]].append(item)
    for name, group in groups.items():
        drawn = _draw(group, random.Random(f"{seed} {name}"))
        left_out += [item for item in group if item not in drawn]
    items[:] = [item for item in items if item not in left_out]
    config.hook.pytest_deselected(items=left_out)


def _is_due(item: pytest.Item) -> bool:
    if marker := item.get_closest_marker("when_changed"):
        return _has_changed(item.config.rootpath, marker.args)
    return not item.get_closest_marker("only_in_full")


@functools.cache
def _has_changed(root: Path, paths: tuple[str, ...]) -> bool:
    """Since the last release. In a clone without that commit, git fails, and the paths count as changed."""
    if missing := [path for path in paths if not (root / path).exists()]:
        raise pytest.UsageError(f"a marker when_changed names {', '.join(missing)}, which does not exist")
    commit = (root / "testing/compat/releases.tsv").read_text(encoding="utf-8").split()[-1]
    compare = ["git", "diff", "--quiet", commit, "--", *paths]
    return subprocess.run(compare, cwd=root, capture_output=True, timeout=600).returncode != 0


def _draw(group: list[pytest.Item], chance: random.Random) -> list[pytest.Item]:
    """At least `cases` tests, among which each value of the parameters in `each` comes once or more."""
    options = [next(item.iter_markers("rotating")).kwargs for item in group]
    if any(other != options[0] for other in options):
        raise pytest.UsageError(f"the tests that rotate with {group[0].nodeid} must have the same options")
    cases, each = options[0].get("cases", 1), options[0].get("each", "").split()

    def values(item: pytest.Item) -> set[tuple[str, str]]:
        return {(name, repr(item.callspec.params[name])) for name in each if isinstance(item, pytest.Function)}

    waiting = chance.sample(sorted(group, key=lambda item: item.nodeid), len(group))
    lacking = {value for item in group for value in values(item)}
    drawn: list[pytest.Item] = []
    while waiting and (lacking or len(drawn) < cases):
        drawn.append(max(waiting, key=lambda item: len(values(item) & lacking)))
        waiting.remove(drawn[-1])
        lacking -= values(drawn[-1])
    return drawn
