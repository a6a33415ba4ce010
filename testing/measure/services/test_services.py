"""The figures and manifests of ./fusebox measure services."""

import pytest
import service_setups
from driver.api import Change
from driver.manifests import one, pod_specs, without_fusebox
from service_figures import (
    BACK,
    ELSEWHERE,
    ERRORS,
    FAILED,
    LEFT,
    MARKED,
    ON_NEW_PORTS,
    RESTARTED,
    WAY_COLUMNS,
    Observed,
    Request,
    cell,
    figures,
)
from service_setups import CHART, FUSEBOX, LOST_NODE, POSTGRES, QUICKEST, SERVERS, SPARE_NODE, Workload


def pod(uid="old", node=LOST_NODE, ready="True", reason=None, restarts=0):
    conditions = [{"type": "Ready", "status": ready, "reason": reason}]
    status = {"conditions": conditions, "containerStatuses": [{"restartCount": restarts}]}
    return {"metadata": {"name": "a", "uid": uid}, "spec": {"nodeName": node}, "status": status}


def after_fault_at_100(*changes, healed_at=None, requests=(), endpoints=(), incidents=()):
    pods = [Change(at, "MODIFIED", each) for at, each in [(90, pod(restarts=1)), *changes]]
    sent = [Request(*(*each, port)[:3]) for port, each in enumerate(requests)]
    return figures(Observed(100, healed_at, 200, [pod()], sent, [(90, {"a", "b"}), *endpoints], pods, incidents))


def test_only_failed_requests_between_the_fault_and_the_end_count():
    found = after_fault_at_100(requests=[(99, False), (100.5, False), (102, False), (103, True), (200, False)])
    assert (found[FAILED], found[ERRORS]) == (2, 2)


def test_failure_on_a_port_that_has_failed_before_counts_in_all_figures_but_that_of_new_ports():
    found = after_fault_at_100(requests=[(101, False, 4000), (102, False, 4002), (150, False, 4000)])
    assert (found[FAILED], found[ERRORS], found[ON_NEW_PORTS]) == (3, 50, 2)


def test_fault_without_effect_has_no_errors_and_no_times():
    found = after_fault_at_100(requests=[(101, True)])
    assert {column: value for column, value in found.items() if value is not None} == dict.fromkeys(
        [FAILED, ERRORS, ON_NEW_PORTS, MARKED, RESTARTED], 0
    )


def test_way_runs_from_the_first_notification_after_the_fault_through_the_first_mark_to_the_last_error():
    timeline = [{"event": "FirstNotified", "milliseconds": 300}, {"event": "Recorded", "milliseconds": 550}]
    marked = pod(ready="False", reason="FuseboxPodSilent")
    found = after_fault_at_100(
        (101.5, marked),
        (111, marked),
        requests=[(102.5, False)],
        endpoints=[(101.75, {"b"})],
        incidents=[{"at": "1970-01-01T00:01:00Z"}, {"at": "1970-01-01T00:01:41.250Z", "timeline": timeline}],
    )
    assert [found[column] for column in WAY_COLUMNS] == [1, 0.5, 0.25, 0.75]
    assert (found[LEFT], found[MARKED]) == (1.75, 1)


def test_pod_that_kubernetes_makes_unready_is_not_marked():
    assert after_fault_at_100((150, pod(ready="False", reason="ContainersNotReady")))[MARKED] == 0


def test_return_counts_from_the_heal_and_ignores_a_return_before_it():
    endpoints = [(101, {"b"}), (110, {"a", "b"}), (110.1, {"b"}), (123, {"a", "b"})]
    assert after_fault_at_100(healed_at=120, endpoints=endpoints)[BACK] == 3


def test_pod_runs_elsewhere_when_a_new_one_is_ready_on_another_node():
    changes = (130, pod("second")), (140, pod("third", SPARE_NODE, "False")), (150, pod("third", SPARE_NODE))
    assert after_fault_at_100(*changes)[ELSEWHERE] == 50


@pytest.mark.parametrize(("restarts", "counted"), [(1, 0), (2, 1)])
def test_only_restarts_after_the_fault_count(restarts, counted):
    assert after_fault_at_100((110, pod(restarts=restarts)))[RESTARTED] == counted


@pytest.mark.parametrize(
    ("values", "text"),
    [([3, 1, 2.004], "2 (1 to 3)"), ([0, 0], "0"), ([1, None, None], "- (1 to -)"), ([None], "-")],
)
def test_cell_has_median_and_range_and_counts_a_missing_time_as_the_slowest(values, text):
    assert cell([{LEFT: value} for value in values], LEFT) == text


def objects(server, setup):
    return service_setups.objects(server, setup, Workload(), server.members, {})


@pytest.mark.parametrize("server", SERVERS.values(), ids=SERVERS)
def test_setup_with_the_charts_probes_differs_only_by_fusebox(server):
    assert without_fusebox(objects(server, CHART)) == without_fusebox(objects(server, FUSEBOX))


def test_quickest_setup_tolerates_no_failed_probe_and_no_lost_node():
    (spec,) = pod_specs(objects(POSTGRES, QUICKEST))
    readiness = spec["containers"][0]["readinessProbe"]
    assert [readiness[key] for key in ("periodSeconds", "timeoutSeconds", "failureThreshold")] == [1, 1, 1]
    assert [each["tolerationSeconds"] for each in spec["tolerations"]] == [0, 0]


def test_group_has_the_remediation_of_the_readme(root):
    readme = (root / "README.md").read_text()
    for field, value in one(objects(POSTGRES, FUSEBOX), "FailureGroup")["spec"]["remediation"].items():
        assert f"{field}: {'true' if value is True else value}" in readme
