"""The check of the blame finds each way of naming a wrong pod."""

import pytest
from blame import Blame

HIT, OTHER = "train-0-1", "train-0-10"


def mistakes(kind, cause, first_error="", log=""):
    incident = {"epoch": 4, "cause": cause} | ({"firstError": {"pod": first_error}} if first_error else {})
    later = {"epoch": 5, "cause": f"Signal {OTHER}"}
    return Blame.of(kind, "", HIT, 4, [later, incident], {OTHER: log}).mistakes()


def test_incident_that_names_only_the_pod_hit_is_right():
    assert mistakes("delete pod", f"Left {HIT} (its pod was deleted)") == []
    assert mistakes("kill process", f"Signal {HIT}", HIT, f"epoch 3 ended because {OTHER} failed first") == []


@pytest.mark.parametrize(
    ("kind", "cause", "first_error", "log"),
    [
        ("delete pod", f"Signal {OTHER}", "", ""),
        ("cut node", f"Unreachable {HIT}, {OTHER}", "", ""),
        ("delete pod", f"Unclear ({HIT} lost a peer)", "", ""),
        ("delete pod", f"Left {HIT}", OTHER, ""),
        ("kill process", f"Signal {HIT}", "", ""),
        ("kill process", f"Signal {HIT}", HIT, f"epoch 4 ended because {OTHER} failed first"),
        ("delete pod", f"Left {HIT}", "", "this pod's command caused the end of epoch 4: restart 1 of 5"),
    ],
)
def test_each_wrong_blame_is_one_mistake(kind, cause, first_error, log):
    assert len(mistakes(kind, cause, first_error, log)) == 1
