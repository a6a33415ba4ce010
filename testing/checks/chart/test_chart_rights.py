"""The rights that the chart gives to the operator. In the result of `verbs`, None stands for the whole cluster."""

import re

import pytest

READ = {"get", "list", "watch"}
NODE_ACTIONS = "--set=nodeActions.enabled=true,nodeActions.namespaces={*}"
READ_FOR_GROUPS = ["jobs", "jobsets", "leaderworkersets", "pytorchjobs", "services", "namespaces"]


def test_operator_reads_pods_in_the_whole_cluster_by_default(render):
    assert render().verbs("pods") == {None: READ}


def test_operator_reads_and_watches_only_the_namespaces_of_watch_namespaces(render):
    chart = render("--set=watchNamespaces={team-a,team-b}")
    assert chart.verbs("pods") == {"team-a": READ, "team-b": READ}
    assert "--watch-namespaces=team-a,team-b" in chart.operator["args"]


def test_operator_has_no_cluster_wide_right_with_watch_namespaces_and_without_node_facts_and_metrics(render):
    confined = "--set=watchNamespaces={team-a,team-b},nodeFacts.enabled=false"
    assert render(confined).one("ClusterRoleBinding")["metadata"]["name"].endswith("-metrics")
    assert render(confined, "--set=metrics.enabled=false").all("ClusterRoleBinding") == []


def test_operator_lists_disruption_budgets_also_without_groups_by_label(render):
    assert render("--set=groupsByLabel.enabled=false").verbs("poddisruptionbudgets") == {None: {"list"}}


def test_no_rule_has_a_wildcard(render):
    chart = render("--set=podActions.enabled=true", NODE_ACTIONS)
    rules = [rule for role in chart.all("Role", "ClusterRole") for rule in role["rules"]]
    assert rules
    assert [rule for rule in rules if any("*" in entry for entries in rule.values() for entry in entries)] == []


def test_operator_reads_nodes_and_their_leases_but_changes_no_node_by_default(render):
    chart = render()
    assert chart.verbs("nodes") == {None: READ}
    assert chart.verbs("leases")["kube-node-lease"] == {"list", "watch"}


def test_operator_reads_neither_nodes_nor_their_leases_without_node_facts(render):
    chart = render("--set=nodeFacts.enabled=false")
    assert chart.verbs("nodes") == {}
    assert chart.verbs("leases").keys() == {"fusebox-system"}


def test_node_actions_grant_the_patch_of_nodes_with_a_policy_that_restricts_it(render):
    chart = render(NODE_ACTIONS)
    assert chart.verbs("nodes") == {None: READ | {"patch"}}
    assert chart.guarded_resources() == {"nodes"}


def test_node_actions_with_watch_namespaces_may_write_events_in_the_default_namespace(render):
    chart = render("--set=watchNamespaces={team-a}", NODE_ACTIONS)
    assert chart.verbs("events")["default"] == {"create", "patch"}


@pytest.mark.parametrize("names", ["team-a,team-b", "*", "*,team-a"])
def test_node_actions_are_granted_to_the_listed_namespaces_and_only_when_enabled(render, names):
    listed = f"--set=nodeActions.namespaces={{{names}}}"
    assert f"--node-action-namespaces={names}" in render(listed, "--set=nodeActions.enabled=true").operator["args"]
    assert render(listed).objects == render().objects


@pytest.mark.parametrize("other", ["replicas=2", "nodeActions.namespaces=null", "unattended.namespaces={ml}"])
def test_node_actions_without_a_namespace_are_refused_with_a_remedy_that_works(refusal, render, other):
    values = "--set=nodeActions.enabled=true," + other
    remedies = re.findall(r"--set '(.*?)'", refusal(values))
    assert remedies == ["nodeActions.namespaces={ml}", "nodeActions.namespaces={*}"]
    assert "--node-action-namespaces=*" in render(values, "--set=" + remedies[1]).operator["args"]


def test_remediation_template_may_be_read_and_its_objects_created_and_deleted(render):
    chart = render("--set=nodeActions.templates={fencetemplates.fence.example}")
    assert chart.verbs("fencetemplates") == {"fusebox-system": {"get"}}
    assert chart.verbs("fences") == {"fusebox-system": {"get", "create", "delete"}}


def test_operator_uses_the_leases_of_medik8s_only_with_shared_leases(render):
    assert "medik8s-leases" not in render(NODE_ACTIONS).verbs("leases")
    assert "create" in render("--set=nodeActions.sharedLeases=true").verbs("leases")["medik8s-leases"]


def test_operator_may_not_evict_delete_or_mark_pods_by_default(render):
    chart = render()
    assert chart.verbs("pods/eviction") == chart.verbs("pods/status") == {}
    assert "delete" not in chart.verbs("pods")[None]


def test_pod_actions_grant_eviction_with_a_policy_that_restricts_the_status_of_pods(render):
    chart = render("--set=podActions.enabled=true")
    assert chart.verbs("pods/eviction") == {None: {"create"}}
    assert chart.guarded_resources() == {"pods/status"}


def test_pod_actions_of_a_confined_release_hold_only_in_the_watched_namespaces(render):
    chart = render("--set=watchNamespaces={team-a},podActions.enabled=true,nodeFacts.enabled=false")
    assert chart.verbs("pods/eviction") == {"team-a": {"create"}}


def test_confined_release_with_pod_actions_has_the_policy_that_restricts_the_status_of_pods(render):
    chart = render("--set=watchNamespaces={team-a},podActions.enabled=true,nodeFacts.enabled=false")
    assert chart.guarded_resources() == {"pods/status"}


def test_identity_grants_token_reviews_and_only_the_secret_of_the_authorities(render):
    chart = render()
    assert chart.verbs("tokenreviews") == {None: {"create"}}
    (rule,) = chart.operator_rules("secrets")
    assert (rule["namespace"], rule["resourceNames"]) == ("fusebox-system", ["fusebox-authorities"])


def test_operator_lists_namespaces_only_with_identity_in_the_whole_cluster(render):
    assert render().verbs("namespaces") == {None: {"get", "list"}}
    assert render("--set=identity.enabled=false").verbs("namespaces") == {None: {"get"}}
    assert render("--set=watchNamespaces={team-a}").verbs("namespaces") == {None: {"get"}, "team-a": {"get"}}


def test_operator_without_identity_and_metrics_may_neither_review_tokens_nor_read_secrets(render):
    chart = render("--set=identity.enabled=false,metrics.enabled=false")
    assert chart.verbs("tokenreviews") == chart.verbs("secrets") == {}


def test_operator_without_identity_still_writes_the_config_map_of_the_authorities(render):
    rules = render("--set=identity.enabled=false").operator_rules("configmaps")
    assert [rule["resourceNames"] for rule in rules if "patch" in rule["verbs"]] == [["fusebox-authorities"]]


def test_operator_may_touch_config_maps_only_by_name(render):
    assert all("resourceNames" in rule for rule in render().operator_rules("configmaps"))


def test_metrics_authorization_grants_access_reviews(render):
    assert render().verbs("subjectaccessreviews") == {None: {"create"}}
    assert render("--set=metrics.authorization=false").verbs("subjectaccessreviews") == {}


def test_groups_by_label_may_write_groups_and_only_read_workloads_in_the_watched_namespaces(render):
    chart = render("--set=watchNamespaces={team-a},nodeFacts.enabled=false")
    assert chart.verbs("failuregroups") == {"team-a": READ | {"patch", "create", "delete"}}
    assert chart.verbs("failuregroupprofiles") == {"team-a": {"list"}}
    for resource in READ_FOR_GROUPS:
        assert chart.verbs(resource) == {"team-a": {"get"}}


def test_switching_groups_by_label_off_removes_their_rights_and_keeps_the_profiles(render):
    chart = render("--set=watchNamespaces={team-a},nodeFacts.enabled=false,groupsByLabel.enabled=false")
    assert "--no-groups-by-label" in chart.operator["args"]
    assert chart.verbs("failuregroups") == {"team-a": READ | {"patch"}}
    assert [resource for resource in [*READ_FOR_GROUPS, "failuregroupprofiles"] if chart.verbs(resource)] == []
    assert chart.one("CustomResourceDefinition", "failuregroupprofiles.fusebox.dev")


def test_operator_reads_the_replicas_of_services_also_without_groups_by_label(render):
    chart = render("--set=watchNamespaces={team-a},nodeFacts.enabled=false,groupsByLabel.enabled=false")
    assert chart.verbs("statefulsets") == chart.verbs("deployments") == {"team-a": {"get", "list"}}


def test_groups_by_label_are_on_with_the_values_of_an_earlier_release(render):
    chart = render("--set=groupsByLabel=null")
    assert "--no-groups-by-label" not in chart.operator["args"]
    assert "create" in chart.verbs("failuregroups")[None]
