"""The checker finds each kind of harm in a log, and accepts a log without harm."""

import checker
import pytest
from events import Event
from regression import reference_weights


def line(at, epoch, what, value=None, pod="a", process="rank 0"):
    return Event(at, pod, epoch, process, what, value)


def freeze(at, what, pod="a"):
    return line(at, 1, what, pod=pod, process="test")


def finished(rank, steps, weights):
    return line(9, 2, "finished", [steps, weights], process=f"rank {rank}")


def test_epochs_that_follow_each_other_are_accepted():
    log = [line(0, 1, "loaded", 0), line(1, 1, "alive"), line(2, 3, "loaded", 7), line(3, 1, "fault", process="test")]
    assert checker.violations(log) == []


def test_process_that_lives_after_a_later_epoch_started_is_reported_once_with_its_last_line():
    started = line(1, 2, "started", pod="b", process="torchrun")
    log = [line(0, 1, "started"), started, line(2, 1, "alive"), line(3.5, 1, "saved", 4)]
    assert checker.violations(log) == [
        "rank 0 of epoch 1 still ran in a, 2.50 s after torchrun of epoch 2 had started in b"
    ]


@pytest.mark.parametrize(
    ("after_the_next_start", "overlaps"),
    [
        pytest.param([freeze(10, "woken"), line(10.5, 1, "alive")], 0, id="just after the wake"),
        pytest.param([line(9.9, 1, "alive"), freeze(10, "woken")], 0, id="before the test logs the wake"),
        pytest.param([freeze(10, "woken"), line(11.5, 1, "alive")], 1, id="long after the wake"),
        pytest.param([freeze(10, "woken"), line(10.5, 1, "alive", pod="c")], 1, id="in another pod"),
        pytest.param([line(10.5, 1, "alive")], 1, id="without a wake"),
    ],
)
def test_frozen_pod_may_overlap_only_in_the_moment_after_it_wakes(after_the_next_start, overlaps):
    log = [line(0, 1, "started"), freeze(1, "frozen"), line(8, 2, "started", pod="b"), *after_the_next_start]
    assert len(checker.overlaps(log)) == overlaps


def test_overlap_before_a_freeze_is_not_excused_by_the_wake():
    log = [line(0, 2, "started", pod="b"), line(1, 1, "alive"), freeze(2, "frozen"), freeze(3, "woken")]
    assert len(checker.overlaps(log)) == 1


def test_ranks_that_load_different_steps_are_reported():
    log = [line(0, 2, "loaded", 100, process="rank 1"), line(3, 2, "loaded", 150)]
    assert checker.violations(log) == ["in epoch 2, rank 0 loaded step 150, rank 1 loaded step 100"]


def test_two_processes_with_one_rank_are_reported():
    log = [line(0, 2, "loaded", 5), line(1, 2, "loaded", 5, pod="b")]
    assert checker.violations(log) == ["in epoch 2, rank 0 loaded step 5, rank 0 loaded step 5"]


def test_ranks_that_finish_with_the_reference_weights_are_accepted():
    assert checker.wrong_results([finished(rank, 30, reference_weights(30)) for rank in range(2)], 2) == []


@pytest.mark.parametrize(("steps", "computed_steps"), [(30, 29), (29, 29)], ids=["lost a step", "ended early"])
def test_rank_that_finishes_with_other_weights_is_reported(steps, computed_steps):
    log = [finished(0, 30, reference_weights(30)), finished(1, steps, reference_weights(computed_steps))]
    [violation] = checker.wrong_results(log, 2)
    assert violation.startswith("rank 1 finished with")


def test_rank_that_does_not_finish_is_reported():
    assert checker.wrong_results([finished(0, 3, reference_weights(3))], 2) == ["1 of 2 ranks finished in epoch 2"]


@pytest.mark.parametrize(
    ("saved", "loaded", "expected"),
    [
        (41, 41, []),
        (40, 40, ["rank 0 did not save step 41, its last of epoch 1"]),
        (41, 40, ["rank 0 saved step 41 in epoch 1, but the next epoch loaded step 40"]),
    ],
)
def test_steps_are_lost_unless_the_last_one_is_saved_and_loaded(saved, loaded, expected):
    log = [line(0, 1, "step", 41), line(1, 1, "saved", saved), line(2, 2, "loaded", loaded)]
    assert checker.lost_steps(log, 1) == expected
