"""The short commands that the cluster's tool runs."""

from embedded.command import DIES_WITH_US, run, succeeds


def test_command_that_dies_with_its_parent_runs_while_the_parent_lives():
    assert run(*DIES_WITH_US, "echo", "two words") == "two words\n"


def test_command_that_dies_with_its_parent_does_not_start_once_it_has_another_parent():
    assert not succeeds("sh", "-c", '"$@"; exit $?', "sh", *DIES_WITH_US, "true")
