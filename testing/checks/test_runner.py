"""The runner behind ./fusebox test loses no failure, and shows progress."""

import subprocess

import pytest
from runner import Runner, Suite

PASSED = '<testcase classname="A" name="passes"/>'
FAILED = '<testcase classname="A" name="fails"><failure message="1 is not 2"/></testcase>'
BROKEN = '<testcase classname="A" name="throws"><error>no such file</error></testcase>'
SKIPPED = '<testcase classname="A" name="needsGpu"><skipped message="no GPU"/></testcase>'


def reporting(name, *cases, exit_code=0):
    return Suite(name, f"""echo '<testsuite>{"".join(cases)}</testsuite>' >"$REPORTS/a.xml"; exit {exit_code}""")


@pytest.fixture
def runner(tmp_path):
    return Runner(tmp_path, tmp_path / "reports")


def test_last_line_adds_up_the_suites_of_all_lanes_and_stages(runner):
    runner.run([reporting("a", PASSED, PASSED), reporting("b", PASSED)], [reporting("c", PASSED)])
    runner.run([reporting("d", PASSED)])
    assert runner.total.summary() == "5 passed, 0 failed"


def test_failed_and_skipped_tests_are_named_even_when_their_command_ends_with_zero(runner):
    runner.run([reporting("a", PASSED, FAILED, BROKEN, SKIPPED)])
    assert runner.total.summary().splitlines() == [
        "skipped: A needsGpu: no GPU",
        "FAILED: A fails: 1 is not 2",
        "FAILED: A throws: no such file",
        "1 passed, 2 failed",
    ]


def test_command_that_fails_without_a_failed_test_counts_as_one_failure(runner):
    succeeded = runner.run([reporting("a", PASSED, exit_code=3), Suite("b", "false; true")], [Suite("c", "true")])
    assert succeeded == {"c"}
    assert runner.total.summary().endswith("\n1 passed, 2 failed")


def test_incomplete_junit_report_counts_as_a_failure(runner):
    runner.run([Suite("a", 'echo "<testsuite>" >"$REPORTS/a.xml"')])
    assert runner.total.summary().endswith("\n0 passed, 1 failed")


def test_suite_that_misses_its_deadline_is_ended_and_counts_as_a_failure(runner):
    runner.run([Suite("hangs", "sleep 600", deadline_seconds=0.1)])
    assert "FAILED: hangs: the command was ended after" in runner.total.summary()


def test_suites_count_as_failed_and_do_not_start_after_the_run_was_stopped(runner, tmp_path):
    runner.stop()
    runner.run([Suite("a", "touch started")])
    assert runner.total.summary().endswith("\n0 passed, 1 failed")
    assert not (tmp_path / "started").exists()


def test_log_of_a_failed_suite_is_printed(runner, capsys):
    runner.run([Suite("a", "echo the disk is full >&2; false")])
    assert "the disk is full" in capsys.readouterr().out


def test_running_suite_shows_the_last_line_of_its_log_as_progress(tmp_path, capfd):
    # The suite ends when the runner's output, which capfd keeps in a file, has its line.
    command = "echo compiling core; until grep -q 'a: compiling core' /proc/$PPID/fd/1; do sleep 0.05; done"
    runner = Runner(tmp_path, tmp_path / "reports", progress_seconds=0.05)
    assert runner.run([Suite("a", command, deadline_seconds=120)]) == {"a"}
    assert "a: compiling core" in capfd.readouterr().out


def test_only_the_runner_prints_the_line_with_the_counts(root):
    search = ["git", "grep", "-lE", r"[$%{].* passed, .*[$%{].* failed", "--", ":!*.md"]
    found = subprocess.run(search, cwd=root, capture_output=True, text=True, timeout=120).stdout.split()
    assert set(found) - {"testing/checks/test_runner.py"} == {"tools/test/results.py"}
