"""The runner behind ./fusebox test loses no failure, and shows progress."""

import subprocess
from dataclasses import replace

import pytest
import suites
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
    runner.run([reporting("a", PASSED, exit_code=3), Suite("b", "false; true")], [Suite("c", "true", has_tests=False)])
    assert runner.total.summary().endswith("\n1 passed, 2 failed")


@pytest.mark.parametrize("suite", [Suite("a", "true"), reporting("a"), reporting("a", SKIPPED)])
def test_suite_that_reports_no_test_that_ran_has_failed(runner, suite):
    runner.run([suite])
    assert "FAILED: a: the command left no report" in runner.total.summary()


def test_unit_and_integration_reports_of_every_maven_module_count_but_not_stale_ones(runner, tmp_path, monkeypatch):
    reports = {"agent/target/surefire": FAILED, "testing/demo/target/surefire": PASSED, "agent/target/failsafe": BROKEN}
    lines = [f"mkdir -p target {at}-reports; echo '{case}' >{at}-reports/TEST-A.xml" for at, case in reports.items()]
    (tmp_path / "mvn").write_text("\n".join(["#!/bin/sh", *lines]))
    (tmp_path / "mvn").chmod(0o755)
    (tmp_path / "core/target/failsafe-reports").mkdir(parents=True)
    (tmp_path / "core/target/failsafe-reports/TEST-Stale.xml").write_text(PASSED)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    runner.run([suites.BY_NAME["modules"]])
    assert (runner.total.passed, sorted(runner.total.failed)) == (1, ["A fails: 1 is not 2", "A throws: no such file"])


def test_every_module_with_integration_tests_has_a_suite(root):
    files = subprocess.check_output(["git", "ls-files", "*IT.java"], cwd=root, text=True, timeout=120).split()
    # Maven itself runs those of the client.
    for module in {file.partition("/src/")[0] for file in files} - {"client/java"}:
        assert any(f"cd {module}\n" in suite.command for suite in suites.SHORT), module


@pytest.mark.parametrize("failing", ["lint", "modules", "operator"])
def test_only_a_failure_before_the_cluster_keeps_later_suites_from_running(runner, failing):
    fakes = {each.name: reporting(each.name, FAILED if each.name == failing else PASSED) for each in suites.SHORT}
    suites.run_in_stages(runner, fakes)
    if failing == "operator":
        assert runner.outcomes.keys() == fakes.keys()
    else:
        assert "suite build-kubernetes: an earlier suite has failed" in runner.total.skipped


def test_repetition_runs_only_the_failed_tests_and_a_broken_suite_whole_until_they_pass(runner, tmp_path):
    first = [reporting("a", PASSED), reporting("b", PASSED, FAILED, exit_code=1), reporting("c", FAILED, exit_code=2)]
    runner.run([replace(suite, select=lambda cases: [name for _, name in cases]) for suite in first])
    mended = [Suite(name, f'echo {name} "$@" >>ran; {reporting(name, PASSED).command}') for name in "abc"]
    runner.run(runner.failed_parts(mended))
    assert (tmp_path / "ran").read_text() == "b fails\nc\n"
    assert runner.failed_parts(mended) == []


@pytest.mark.parametrize(
    ("suite", "case", "argument"),
    [
        ("lint", ("testing.test_a.TestB", "test_c[0.3.0 x]"), "testing/test_a.py::TestB::test_c[0.3.0 x]"),
        ("plugin", ("fusebox.dev/plugin", "TestA/with_b"), "-run=^(TestA)$"),
        ("modules", ("dev.ATest$Inner", "b(int)[1]"), "-Dtest=dev.ATest"),
        ("modules", ("dev.AIT", "b"), "-Dit.test=dev.AIT"),
        ("end-to-end", ("dev.AIT", "b()"), "--select-class=dev.AIT"),
    ],
)
def test_failed_test_is_selected_in_the_words_of_its_runner(suite, case, argument):
    assert argument in suites.BY_NAME[suite].select([case])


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
    runner.run([Suite("a", command, deadline_seconds=120, has_tests=False)])
    assert not runner.total.failed
    assert "a: compiling core" in capfd.readouterr().out


def test_only_the_runner_prints_the_line_with_the_counts(root):
    search = ["git", "grep", "-lE", r"[$%{].* passed, .*[$%{].* failed", "--", ":!*.md"]
    found = subprocess.run(search, cwd=root, capture_output=True, text=True, timeout=120).stdout.split()
    assert set(found) - {"testing/checks/test_runner.py"} == {"tools/test/results.py"}
