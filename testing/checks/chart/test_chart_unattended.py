"""What unattended.namespaces grants. In the result of `verbs`, None stands for the whole cluster."""

import pytest

GRANT = "--set=unattended.namespaces={ml}"
READ = {"get", "list", "watch"}


def test_grant_allows_removing_pods_only_in_its_namespaces(render):
    chart = render(GRANT)
    assert chart.verbs("pods") == {None: READ, "ml": {"delete"}}
    assert chart.verbs("pods/eviction") == {"ml": {"create"}}
    assert chart.verbs("pods/status") == {"ml": {"patch"}}


def test_grant_allows_patching_nodes_and_brings_both_policies(render):
    chart = render(GRANT)
    assert chart.verbs("nodes") == {None: READ | {"patch"}}
    assert chart.guarded_resources() == {"nodes", "pods/status"}


@pytest.mark.parametrize(
    ("others", "withheld"),
    [
        ([], {"--no-pod-actions"}),
        (["--set=podActions.enabled=true"], set()),
        (["--set=nodeActions.enabled=true,nodeActions.namespaces={*}"], {"--no-pod-actions"}),
    ],
)
def test_grant_keeps_from_other_groups_exactly_the_rights_that_they_lacked(render, others, withheld):
    changed = set(render(*others, GRANT).operator["args"]) ^ set(render(*others).operator["args"])
    assert changed == {"--unattended-namespaces=ml", *withheld}


def test_grant_has_no_wildcard_because_it_covers_live_nodes(refusal):
    assert "at '/unattended/namespaces/0'" in refusal("--set=unattended.namespaces={*}")


def test_grant_changes_no_pod_at_admission(render):
    assert render(GRANT).all("MutatingAdmissionPolicy") == render().all("MutatingAdmissionPolicy")


def test_grant_with_watch_namespaces_allows_events_about_nodes(render):
    assert render(GRANT, "--set=watchNamespaces={ml}").verbs("events")["default"] == {"create", "patch"}


@pytest.mark.parametrize("value", ["watchNamespaces={other}", "nodeFacts.enabled=false"])
def test_grant_that_could_have_no_effect_is_refused_with_the_value_to_change(refusal, value):
    assert value.partition("=")[0] in refusal(GRANT, "--set=" + value)


def test_values_of_an_earlier_release_grant_nothing(render):
    assert render("--set=unattended=null").objects == render().objects
