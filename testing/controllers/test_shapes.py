"""A workload starts, fails, retries and completes with the labels as without them, or better."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from driver import Job
from shape_manifests import CONTROLLER_VERSIONS
from shapes import SHAPES, SLOW

SHORT = {
    "job of one pod",
    "fatal exit code",
    "driver and servers",
    "server that crashes with 0",
    "evicted rank that saves and exits with 0",
    "worker that waits for rank 0 to go",
}
# All agents share one machine. The slow shapes mostly wait, so they do not count.
AT_ONCE = 6
SOURCES = [f"testing/controllers/{name}.py" for name in ("shape", "shapes", "shape_manifests")]


def marks_of(name: str, fusebox: bool) -> list[pytest.MarkDecorator]:
    if name in SHORT:
        return []
    if name in SLOW:
        choice = pytest.mark.rotating("waits of ten minutes") if fusebox else pytest.mark.only_in_full
    elif fusebox:
        workload = SHAPES[name].workload
        choice = pytest.mark.rotating(f"shapes of {workload['apiVersion']} {workload['kind']}")
    else:
        choice = pytest.mark.when_changed(*SOURCES, *CONTROLLER_VERSIONS)
    return [pytest.mark.long, choice]


@pytest.fixture(scope="class")
def runs(request, installed, injection):
    """Runs the selected shapes side by side. Returns a future for each name and side."""

    def run(name, fusebox):
        with Job(installed, name.lower().replace(" ", "-")[:40].strip("-"), fusebox=fusebox) as job:
            return SHAPES[name].run(job)

    chosen = [item.callspec.params for item in request.session.items if item.cls is request.cls]
    cases = [(each["name"], each["fusebox"]) for each in chosen]
    if controllers := {SHAPES[name].controller for name, _ in cases} - {""}:
        installed.add_controllers(*controllers)
    with ThreadPoolExecutor(AT_ONCE + sum(name in SLOW for name, _ in cases)) as pool:
        yield {case: pool.submit(run, *case) for case in cases}
    installed.restore_nodes()


class TestShapes:
    @pytest.mark.parametrize(
        ("name", "fusebox"),
        [
            pytest.param(name, fusebox, marks=marks_of(name, fusebox), id=f"{name}-{side}")
            for name in SHAPES
            for side, fusebox in (("without", False), ("with", True))
        ],
    )
    def test_workload_does_what_its_shape_says_with_and_without_the_labels(self, runs, name, fusebox, report):
        report(f"| {name} | {'with' if fusebox else 'without'} the labels | {runs[name, fusebox].result()} |")
