"""The runner behind ./fusebox test loses no failure, and shows progress."""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
import suites
import tiers
from driver import until
from driver.host import proc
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
        ("modules", ("dev.ATest$Inner", "b(int)[1]"), "--include-classname=dev.ATest([$].*)?"),
        ("end-to-end", ("dev.AIT", "b()"), "--include-classname=dev.AIT([$].*)?"),
    ],
)
def test_failed_test_is_selected_in_the_words_of_its_runner(suite, case, argument):
    assert argument in suites.BY_NAME[suite].select([case])


def test_report_has_the_seconds_of_the_suite_and_of_each_test_with_the_slowest_first(runner, tmp_path):
    quick, slow = PASSED.replace('name="p', 'time="9.04" name="p'), FAILED.replace('name="f', 'time="1,200" name="f')
    runner.run([reporting("a", quick, slow)])
    whole, *tests = (tmp_path / "reports/a/durations.tsv").read_text().splitlines()
    assert (whole.split("\t")[1], tests) == ("suite a", ["1200.0\tA fails", "9.0\tA passes"])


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


def stop_when_started(runner, folder, program):
    """Runs the program below the suite's shell, which ends at the first signal. Returns the program's process ID."""
    (folder / "program.sh").write_text(program)
    with ThreadPoolExecutor() as pool:
        running = pool.submit(runner.run, [Suite("a", "sh program.sh; true", deadline_seconds=300)])
        pid = until("the program to start", lambda: (folder / "pid").exists() and (folder / "pid").read_text())
        runner.stop()
        running.result()
    return int(pid)


def test_stopped_run_kills_a_program_that_outlives_its_suites_shell(tmp_path):
    runner = Runner(tmp_path, tmp_path / "reports", stop_seconds=0.1)
    pid = stop_when_started(runner, tmp_path, "trap '' TERM; echo $$ >pid; exec sleep 600")
    until("the program to end", lambda: not proc(pid, "cmdline"), 60)


def test_stopped_run_waits_until_a_program_has_cleaned_up(runner, tmp_path):
    slow = "for step in $(seq 200); do /bin/true; done; touch cleaned; exit"
    stop_when_started(runner, tmp_path, f"trap '{slow}' TERM; echo $$ >pid; while :; do sleep 0.1; done")
    assert (tmp_path / "cleaned").exists()


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM"])
def test_pytest_starts_no_further_test_after_a_signal_even_if_a_failing_clean_up_hides_it(root, tmp_path, name):
    (tmp_path / "test_two.py").write_text(f"""
import pathlib, signal
def test_first():
    try:
        signal.raise_signal(signal.{name})
    finally:
        raise OSError("the cluster is gone")
def test_second():
    pathlib.Path("{tmp_path}/second").touch()
""")
    command = [sys.executable, "-Bm", "pytest", "--config-file=pytest.ini", "-p", "stop_on_signal", tmp_path]
    done = subprocess.run(command, cwd=root, timeout=300)
    assert (done.returncode, (tmp_path / "second").exists()) == (pytest.ExitCode.INTERRUPTED, False)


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


@pytest.mark.parametrize("failing", ["build-extras", "modules", "operator"])
def test_only_a_failure_before_the_cluster_keeps_later_suites_from_running(runner, failing):
    stages = tiers.QUICK + tiers.REST
    fakes = {name: reporting(name, FAILED if name == failing else PASSED) for name in tiers.names(stages)}
    tiers.run(runner, stages, fakes, cores=2)
    if failing == "operator":
        assert runner.outcomes.keys() == fakes.keys()
    else:
        assert "suite installed: an earlier suite has failed" in runner.total.skipped


@pytest.mark.parametrize(
    ("suite", "cores", "most"),
    [
        ("long-servers", 1, 1),
        ("long-servers", 2, 1),
        ("long-servers", 4, 2),
        ("long-upgrade", 1, 2),
        ("operator", 1, 3),
    ],
)
def test_only_the_last_stage_of_the_release_limits_the_suites_side_by_side_to_the_cores(
    runner, tmp_path, suite, cores, most
):
    (stage,) = (each for each in tiers.REST + tiers.RELEASE if suite in tiers.names([each]))
    # The first suites end only when `most` have started. Each suite counts those that run beside it.
    command = f"""
        mkdir -p running started; touch running/$0 started/$0; ls running | wc -l >>counts
        until [ $(ls started | wc -l) -ge {most} ]; do sleep 0.01; done
        ls running | wc -l >>counts; rm running/$0
    """
    busy = [name for name in tiers.names([stage]) if not suites.BY_NAME[name].is_idle]
    fakes = {name: Suite(name, command, deadline_seconds=120, has_tests=False) for name in busy}
    tiers.run(runner, [stage], fakes, cores)
    assert not runner.total.failed
    assert max(map(int, (tmp_path / "counts").read_text().split())) <= most


@pytest.mark.parametrize("case", [PASSED, FAILED])
def test_suite_that_takes_its_cluster_down_does_so_from_any_folder_and_keeps_its_result(runner, tmp_path, case):
    (tmp_path / "fusebox").write_text(f'#!/bin/sh\necho "$*" >"{tmp_path}/calls"')
    (tmp_path / "fusebox").chmod(0o755)
    suite = reporting("a", case, exit_code=int(case == FAILED))
    runner.run([suites.then_down(replace(suite, command=f"cd reports; {suite.command}"))])
    assert (tmp_path / "calls").read_text() == "cluster down\n"
    assert len(runner.total.failed) == (case == FAILED)


def test_each_suite_that_starts_the_machines_cluster_says_so():
    for suite in suites.BY_NAME.values():
        if suites.NEW_CLUSTER in suite.command:
            assert suite.replaces_cluster == ("cluster/apart" not in suite.command), suite.name


def test_only_suites_of_the_release_keep_passes():
    release = {name for name in tiers.names(tiers.RELEASE) if suites.BY_NAME[name].has_tests}
    with_one_test = {"long-fusebox-run", "long-cgroup-v2"}
    assert {name for name, suite in suites.BY_NAME.items() if suite.keeps_passes} == release - with_one_test


def test_idle_suite_takes_no_place_from_the_others(runner):
    def meeting(own, other):
        command = f"touch {own}; until [ -f {other} ]; do sleep 0.01; done"
        return Suite(own, command, deadline_seconds=120, has_tests=False)

    runner.run([replace(meeting("a", "b"), is_idle=True)], [meeting("b", "a")], at_once=1)
    assert not runner.total.failed


@pytest.mark.parametrize(
    ("changed", "remaining"),
    [
        ("docs/README.md", "bc"),
        ("core/src/test/ATest.java", "bc"),
        ("run/a_test.go", "bc"),
        ("core/target/a.jar", "bc"),
        ("core/src/main/A.java", "abc"),
        ("helm/fusebox/values.yaml", "abc"),
        ("pom.xml", "abc"),
    ],
)
def test_passed_suite_counts_in_a_later_run_until_the_product_changes(runner, tmp_path, changed, remaining):
    three = [reporting("a", PASSED), reporting("b", PASSED, FAILED), reporting("c", PASSED)]
    runner.run(three[:2])
    (tmp_path / changed).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / changed).touch()
    later = Runner(tmp_path, tmp_path / "reports")
    assert "".join(suite.name for suite in later.not_yet_passed(three)) == remaining
    assert later.total.passed == 3 - len(remaining)


@pytest.mark.parametrize(
    ("changed", "remaining"),
    [
        ("operator/src/main/A.java", ["long-upgrade"]),
        ("run/main.go", ["long-upgrade", "long-loopback"]),
        ("testing/cluster/embedded/up.py", ["long-embedded-cluster"]),
    ],
)
def test_change_outdates_only_the_passes_of_the_suites_that_run_that_part(runner, tmp_path, changed, remaining):
    names = "long-upgrade", "long-loopback", "long-embedded-cluster"
    three = [replace(reporting(name, PASSED), parts=suites.BY_NAME[name].parts) for name in names]
    runner.run(three)
    (tmp_path / changed).parent.mkdir(parents=True)
    (tmp_path / changed).touch()
    assert [suite.name for suite in Runner(tmp_path, tmp_path / "reports").not_yet_passed(three)] == remaining


def test_no_pass_is_recorded_for_a_part_of_a_suite_or_while_the_product_changes(runner, tmp_path):
    part = replace(reporting("a", PASSED), arguments=("one",))
    disturbed = Suite("b", f"touch pom.xml; {reporting('b', PASSED).command}")
    runner.run([part, disturbed])
    assert runner.not_yet_passed([part, disturbed]) == [part, disturbed]


def test_suite_ends_when_its_runner_is_killed(root, tmp_path):
    suite = "Suite('a', 'sleep 3600 & echo $! >pid; kill -KILL $PPID; wait')"
    program = f"from runner import *; Runner(Path('{tmp_path}'), Path('{tmp_path}/reports')).run([{suite}])"
    assert subprocess.run([sys.executable, "-Bc", program], cwd=root / "tools/test", timeout=120).returncode == -9
    until("the suite's process to end", lambda: not proc(int((tmp_path / "pid").read_text()), "cmdline"))
