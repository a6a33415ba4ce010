"""A workload starts, fails, retries and completes with the labels as without them, or better."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from driver import Job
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


@pytest.fixture(scope="class")
def runs(request, installed, injection):
    """Runs the selected shapes side by side. Each has a future without the labels, and one with them."""

    def run(name, fusebox):
        with Job(installed, name.lower().replace(" ", "-")[:40].strip("-"), fusebox=fusebox) as job:
            return SHAPES[name].run(job)

    names = [item.callspec.params["name"] for item in request.session.items if item.cls is request.cls]
    if controllers := {SHAPES[name].controller for name in names} - {""}:
        installed.add_controllers(*controllers)
    with ThreadPoolExecutor(AT_ONCE + 2 * len(SLOW.keys() & names)) as pool:
        yield {name: [pool.submit(run, name, fusebox) for fusebox in (False, True)] for name in names}
    installed.restore_nodes()


class TestShapes:
    @pytest.mark.parametrize(
        "name", [pytest.param(name, marks=[] if name in SHORT else pytest.mark.long) for name in SHAPES]
    )
    def test_workload_does_what_its_shape_says_with_and_without_the_labels(self, runs, name, report):
        without, labelled = (future.result() for future in runs[name])
        report(f"| {name} | {without} | {labelled} |")
