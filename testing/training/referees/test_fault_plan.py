"""The faults that a seed gives."""

from collections import Counter

from fault_plan import KINDS, PODS, REPLACE_THE_POD, RESTART_A_CONTAINER, draw


def test_same_seed_gives_the_same_faults_and_another_seed_other_ones():
    assert draw("1", 30) == draw("1", 30) != draw("2", 30)


def test_plan_of_27_faults_has_each_kind_three_times():
    assert Counter(fault.kind for fault in draw("1", 27)) == dict.fromkeys(KINDS, 3)


def test_no_pod_is_killed_more_than_twice_before_it_is_replaced():
    kills = [0] * PODS
    for fault in draw("1", 1000):
        kills[fault.pod] = (
            0 if fault.kind in REPLACE_THE_POD else kills[fault.pod] + (fault.kind in RESTART_A_CONTAINER)
        )
        assert kills[fault.pod] <= 2
