"""The operator's Deployment, and the objects around it."""

import pytest
from rendered_chart import named

DIGEST = "sha256:" + "7".zfill(64)


def test_operator_image_has_the_version_of_the_project_by_default(render, version):
    assert render().operator["image"] == f"fusebox/operator:{version}"


def test_operator_image_uses_the_given_registry_and_tag(render):
    chart = render("--set=image.registry=r.example", "--set-string=image.tag=7")
    assert chart.operator["image"] == "r.example/fusebox/operator:7"


def test_operator_image_uses_the_digest_when_a_tag_is_given_too(render):
    assert render(f"--set=image.digest={DIGEST},image.tag=x").operator["image"] == f"fusebox/operator@{DIGEST}"


def test_operator_pod_names_no_user_or_group_id(render):
    chart = render()
    settings = chart.operator["securityContext"] | chart.operator_pod.get("securityContext", {})
    assert not {"runAsUser", "runAsGroup"} & settings.keys()


def test_operator_runs_on_linux_nodes_by_default(render):
    assert render().operator_pod["nodeSelector"] == {"kubernetes.io/os": "linux"}


def test_operator_defaults_to_two_replicas_with_leader_election_and_rolling_updates(render):
    chart = render()
    spec = chart.one("Deployment")["spec"]
    assert (spec["replicas"], spec["strategy"]["type"]) == (2, "RollingUpdate")
    assert "--no-leader-election" not in chart.operator["args"]


def test_single_replica_must_be_available_so_that_helm_waits_for_it(render):
    assert render("--set=replicas=1").one("Deployment")["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] == 0


def test_replicas_are_spread_over_nodes(render):
    (constraint,) = render().operator_pod["topologySpreadConstraints"]
    assert constraint["topologyKey"] == "kubernetes.io/hostname"


def test_single_replica_without_election_ends_before_its_successor_starts(render):
    chart = render("--set=replicas=1,leaderElection=false")
    assert "--no-leader-election" in chart.operator["args"]
    assert chart.one("Deployment")["spec"]["strategy"] == {"type": "Recreate"}


def test_operator_pod_has_a_priority_class_only_when_one_is_set(render):
    assert "priorityClassName" not in render().operator_pod
    assert render("--set=priorityClassName=high").operator_pod["priorityClassName"] == "high"


def test_operator_gets_its_memory_limit_as_a_variable(render):
    variable = named(render().operator["env"], "FUSEBOX_OPERATOR_MEMORY_MIB")
    assert variable["valueFrom"]["resourceFieldRef"] == {"resource": "limits.memory", "divisor": "1Mi"}


def test_operator_without_a_memory_limit_gets_no_memory_variable(render):
    variables = render("--set=resources.limits=null").operator["env"]
    assert "FUSEBOX_OPERATOR_MEMORY_MIB" not in [variable["name"] for variable in variables]


def test_tolerations_reach_the_operator_pod(render):
    chart = render("--set=tolerations[0].key=dedicated,tolerations[0].operator=Exists")
    assert chart.operator_pod["tolerations"] == [{"key": "dedicated", "operator": "Exists"}]


def test_node_selector_reaches_the_operator_pod(render):
    assert render("--set=nodeSelector.pool=system").operator_pod["nodeSelector"]["pool"] == "system"


def test_affinity_reaches_the_operator_pod(render):
    rule = "preferredDuringSchedulingIgnoredDuringExecution"
    chart = render(f"--set=affinity.podAntiAffinity.{rule}[0].weight=7")
    assert chart.operator_pod["affinity"] == {"podAntiAffinity": {rule: [{"weight": 7}]}}


def test_pull_secrets_reach_the_service_account(render):
    account = render("--set=imagePullSecrets[0].name=mine").one("ServiceAccount")
    assert account["imagePullSecrets"] == [{"name": "mine"}]


@pytest.mark.parametrize(
    ("kind", "value"),
    [("PodDisruptionBudget", "podDisruptionBudget.enabled"), ("NetworkPolicy", "networkPolicy.enabled")],
)
def test_optional_object_exists_only_when_enabled(render, kind, value):
    assert render().all(kind) == []
    assert len(render(f"--set={value}=true").all(kind)) == 1


def test_service_sends_agents_only_to_ready_replicas(render):
    chart = render()
    assert not chart.one("Service")["spec"].get("publishNotReadyAddresses")
    assert chart.operator["readinessProbe"]["httpGet"]["path"] == "/readyz"


def test_network_policy_lets_a_new_leader_call_its_predecessor(render):
    policy = render("--set=networkPolicy.enabled=true").one("NetworkPolicy")["spec"]
    assert policy["policyTypes"] == ["Ingress"]
    assert any("from" not in rule and {"protocol": "TCP", "port": 7443} in rule["ports"] for rule in policy["ingress"])


def test_flow_schema_gives_the_lease_of_the_leader_priority(render):
    assert render().one("FlowSchema")["spec"]["priorityLevelConfiguration"] == {"name": "leader-election"}


def test_flow_schema_is_left_out_when_the_release_is_confined_to_namespaces(render):
    assert render("--set=watchNamespaces={team-a},nodeFacts.enabled=false").all("FlowSchema") == []


def test_definitions_are_kept_on_uninstall_by_default(render):
    for plural in ("failuregroups", "failuregroupprofiles"):
        definition = render().one("CustomResourceDefinition", f"{plural}.fusebox.dev")
        assert definition["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"


def test_nothing_is_kept_on_uninstall_when_crds_keep_is_false(render):
    for each in render("--set=crds.keep=false").objects:
        assert "helm.sh/resource-policy" not in (each["metadata"].get("annotations") or {})


def test_definition_is_left_out_when_crds_are_disabled(render):
    assert render("--set=crds.enabled=false").all("CustomResourceDefinition") == []


def test_extra_objects_are_rendered_as_templates(render):
    extra = '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "{{ .Release.Name }}-extra"}}'
    assert render(f"--set-json=extraObjects=[{extra}]").one("Secret")["metadata"]["name"] == "fusebox-extra"
