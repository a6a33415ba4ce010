"""The rules by which the comparison times, schedules and sums its runs. No test here starts a job."""

import json
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import comparison_page
import pytest
import records
from records import Record
from rival_job import blamed_hosts
from setups import FAULTS, SETUPS
from step_log import StepLog
from summary import lines_changed
from timetable import Slot, Timetable, fits

BY_NAME = {setup.name: setup for setup in SETUPS}


def steps(numbers, processes, ranks=None):
    """Step N lasts from second N to N + 0.5. The first letter of a process is its host."""
    common = {"what": "step", "ranks": ranks or len(processes)}
    return "".join(
        json.dumps(common | {"began": n, "at": n + 0.5, "step": n, "host": process[0], "process": process}) + "\n"
        for n in numbers
        for process in processes
    )


@pytest.mark.parametrize(
    ("log", "ranks", "expected"),
    [
        pytest.param(steps([1, 2, 3, 4], "abc"), 2, 2.5, id="a step that was under way does not count"),
        pytest.param(steps([5, 6, 7], "ab"), 2, 5.5, id="fewer ranks count"),
        pytest.param(steps([5, 6, 7], "a"), 2, None, id="one rank does not count"),
        pytest.param(steps([5, 6], "abc"), 2, None, id="two steps are too few"),
        pytest.param(steps([5, 6, 7], "ab", ranks=3), 2, None, id="every rank must complete the step"),
        pytest.param(steps([5], "ab") + steps([7, 8, 9], ["a2", "b2"]), 2, 7.5, id="a second restart is included"),
        pytest.param(steps([5], "ab") + steps([6, 7, 8], "abc"), 2, 5.5, id="a rank may join"),
        pytest.param(steps([5], "ab") + steps([6, 7, 8], "abc"), 3, 6.5, id="the full size waits for it"),
    ],
)
def test_training_goes_on_with_the_first_lasting_step_after_the_fault(tmp_path, log, ranks, expected):
    (tmp_path / "log").write_text(log)
    step = StepLog(tmp_path / "log").goes_on(1.2, ranks)
    assert (step and step.at) == expected


def test_half_written_line_is_read_when_it_is_complete(tmp_path):
    log, text = StepLog(tmp_path / "log"), steps([1], "ab")
    (tmp_path / "log").write_text(text[:-9])
    assert not log.steps(0)
    (tmp_path / "log").write_text(text)
    assert len(log.steps(0)) == 1


@pytest.mark.parametrize(
    ("timed", "held", "expected"),
    [
        pytest.param(True, [Slot(110, 115, True)], True, id="while another job waits for its timeout"),
        pytest.param(True, [Slot(104, 109, True)], False, id="not into another restart"),
        pytest.param(True, [Slot(99, 107, False)], False, id="not beside a start"),
        pytest.param(True, [Slot(90, 95, True)], False, id="not beside an overrun"),
        pytest.param(True, [Slot(50, 55, True)], True, id="beside a stuck job"),
        pytest.param(False, [Slot(99, 107, False)], True, id="two starts"),
        pytest.param(False, [Slot(99, 107, False)] * 2, False, id="not three starts"),
    ],
)
def test_slot_fits_only_where_it_disturbs_no_timed_restart(timed, held, expected):
    assert fits(Slot(100, 105, timed), held, now=100) == expected


def test_stopped_timetable_gives_no_slot():
    timetable = Timetable()
    timetable.stop()
    with pytest.raises(InterruptedError), timetable.reserve(0, 1, timed=True):
        pass


def test_plan_has_only_the_runs_that_the_file_lacks(tmp_path):
    for fault in ["hang", "hang", "freeze", "freeze", "pause", "pause", "kill"]:
        records.append(tmp_path / "results", Record("nvrx-tuned", fault, 1))
    jobs = records.plan([BY_NAME["nvrx-tuned"]], [*FAULTS, "pause"], 2, records.read(tmp_path / "results"))
    assert [faults for _, faults in jobs] == [["cut"], ["kill", "cut"]]


def test_plan_gives_short_recoveries_other_jobs_than_long_waits():
    patient = replace(
        BY_NAME["fusebox"], idle_seconds=BY_NAME["fusebox"].idle_seconds | {"cut": 40, "freeze": 40, "hang": 120}
    )
    jobs = records.plan([patient], [*FAULTS, "pause"], 1, [])
    assert sorted(faults for _, faults in jobs) == [["freeze"], ["hang"], ["kill"], ["pause", "cut"]]


def test_plan_confirms_a_timeout_above_the_limit_once():
    jobs = records.plan([BY_NAME["torchrun"]], ["kill", "cut"], 2, [])
    assert [faults for _, faults in jobs] == [["cut"], ["kill"], ["kill"]]


def test_false_restart_is_a_new_process_or_no_step_after_the_save():
    results = [Record("nvrx", "pause", 20), Record("nvrx", "pause", 4, 3, True), Record("nvrx", "pause", None)]
    assert "| 2 of 3 |" in comparison_page.table(results)


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        ([(fault, True) for fault in FAULTS], "always"),
        ([("kill", True)], "killed process"),
        ([("kill", True), ("cut", False), ("hang", True), ("hang", False)], "killed process, hang (1 of 2)"),
        ([("kill", False)], "–"),
    ],
)
def test_culprit_column_lists_the_faults_after_which_it_is_named(runs, expected):
    results = [Record("nvrx", fault, 1, named=named) for fault, named in runs]
    assert comparison_page.table(results).endswith(f"| {expected} | 0 |")


def test_run_without_recovery_counts_in_median_and_range():
    results = [Record("fusebox", "kill", seconds) for seconds in (1, None, 3)]
    assert "| 3.0 (1.0–over 180) |" in comparison_page.table(results)


def test_publishing_again_replaces_the_earlier_figures():
    page = comparison_page.PAGE.read_text(encoding="utf-8")
    old, new = [Record("fusebox", "kill", 77.7)], [Record("fusebox", "kill", 88.8)]
    again = comparison_page.filled(comparison_page.filled(page, old), new)
    assert "88.8" in again
    assert again == comparison_page.filled(page, new)


def test_changed_lines_count_an_import_and_a_replaced_call():
    assert [lines_changed("plain.py"), lines_changed("one_timeout.py")] == [0, 2]


def test_rival_blames_the_killed_host_but_not_those_that_its_monitors_kill():
    logs = {"h1": "failed (exitcode: 1)", "h3": "failed (exitcode: -9)"}
    assert [blamed_hosts(logs, "kill"), blamed_hosts(logs, "cut")] == [{"h3"}, set()]


def test_torchft_blames_the_replica_that_a_quorum_lacks():
    logs = {"h1": "", "h2": "", "h3": "", "lighthouse": 'Quorum! replica_id: "h1:38", replica_id: "h2:06"\n'}
    assert blamed_hosts(logs, "freeze") == {"h3"}


@pytest.mark.parametrize(("content", "reason"), [("text\n", "is no result"), ("", "lacks the runs")])
def test_publishing_bad_results_fails_with_one_line(tmp_path, content, reason):
    (tmp_path / "results").write_text(content)
    command = [sys.executable, Path(__file__).with_name("run"), "--publish", "--results", tmp_path / "results"]
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    assert (done.returncode, done.stderr.count("\n")) == (1, 1)
    assert reason in done.stderr
