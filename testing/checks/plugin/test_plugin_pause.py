"""kubectl fusebox pause and resume."""

import pytest


def test_pause_all_pauses_the_other_groups_and_fails_when_one_group_refuses(program):
    program.groups()["a/first"]["locked"] = True
    done = program.run("pause", "--all", "--reason", "Kim looks")
    assert program.pauses() == {"a/first": [], "a/second": ["Kim looks"], "b/third": ["Kim looks"]}
    assert done.returncode == 1
    cause, summary = done.stderr.splitlines()
    assert "a/first: Error from server (Forbidden)" in cause
    assert "pause failed for a/first," in summary


def test_resume_all_resumes_the_other_groups_and_fails_when_one_group_refuses(program):
    program.output("pause", "--all", "--reason", "Kim looks")
    program.groups()["a/second"]["locked"] = True
    done = program.run("resume", "--all")
    assert program.pauses() == {"a/first": [], "a/second": ["Kim looks"], "b/third": []}
    assert done.returncode == 1
    assert "resume failed for a/second," in done.stderr.splitlines()[-1]


def test_second_pause_with_the_same_reason_succeeds_and_adds_nothing(program):
    program.output("pause", "second", "-n", "a", "--reason", 'Kim "looks"')
    program.output("pause", "second", "-n", "a", "--reason", 'Kim "looks"')
    program.output("pause", "--all", "--reason", 'Kim "looks"')
    program.output("pause", "--all", "-n", "a", "--reason", "an upgrade")
    both = ['Kim "looks"', "an upgrade"]
    assert program.pauses() == {"a/first": both, "a/second": both, "b/third": ['Kim "looks"']}


def test_refused_pause_fails_when_its_reason_is_only_a_prefix_of_an_existing_one(program):
    program.output("pause", "first", "-n", "a", "--reason", "Kim looks")
    program.groups()["a/first"]["locked"] = True
    assert program.run("pause", "first", "-n", "a", "--reason", "Kim").returncode == 1


def test_pause_stores_a_reason_of_several_lines_as_one_line_without_control_characters(program):
    program.output("pause", "--all", "--reason", "Kim\nlooks\t\33[1minto it")
    assert list(program.pauses().values()) == [["Kim looks [1minto it"]] * 3


@pytest.mark.parametrize("line", ["pause --all", "resume --all", "pause first -n a", "resume first -n a"])
def test_pause_and_resume_use_a_field_manager_that_flux_does_not_revert(program, line):
    program.output(*line.split())
    assert program.groups()["a/first"]["manager"] == "fusebox-pause"


def test_pause_all_fails_with_the_reason_when_the_cluster_does_not_answer(program):
    program.stop()
    done = program.run("pause", "--all")
    assert (done.returncode, done.stdout) == (1, "")
    assert "refused" in done.stderr.splitlines()[-1]


def test_pause_all_says_so_when_the_namespace_has_no_group(program):
    assert "no FailureGroup in namespace c" in program.output("pause", "--all", "-n", "c")


@pytest.mark.parametrize(("which", "annotations"), [("--all", {"unpaused"}), ("a/first", {"unpaused", "resume"})])
def test_resume_lets_a_stalled_group_continue_only_when_it_is_named(program, which, annotations):
    program.output("resume", which)
    assert set(program.groups()["a/first"]["metadata"]["annotations"]) == {
        f"fusebox.dev/{each}" for each in annotations
    }


@pytest.mark.parametrize(("which", "accepts"), [("--all", False), ("a/first", True), ("first -n a", True)])
def test_resume_accepts_the_pace_of_a_slower_job_and_says_so_only_when_it_is_named(program, which, accepts):
    group, earlier = program.groups()["a/first"], "2026-01-01T00:00:00Z"
    group["metadata"]["annotations"] = {"fusebox.dev/resume": earlier}
    group["status"] = {"pace": {"unit": "Step", "slowdown": {"microseconds": 1_500_000}}}
    said = "its present pace of 1.5 s per step is accepted" in program.output("resume", *which.split())
    assert (said, group["metadata"]["annotations"]["fusebox.dev/resume"] != earlier) == (accepts, accepts)


def test_resume_says_nothing_of_the_pace_of_a_job_that_is_not_slower(program):
    program.groups()["a/first"]["status"] = {"pace": {"unit": "Step", "usualMicroseconds": 1_200_000}}
    assert program.output("resume", "a/first") == "failuregroup.fusebox.dev/first patched\n"
