"""What the chart does for bad nodes: the switch of the soft taint, the rights on volumes, and the uninstall hook."""

import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from rendered_chart import RenderedChart

Render = Callable[..., RenderedChart]

GRANT = "--set=unattended.namespaces={ml}"
NODE_GRANTS = [GRANT, "--set=nodeActions.enabled=true,nodeActions.namespaces={*}"]


def effects_rule(chart: RenderedChart) -> str:
    policy = chart.one("ValidatingAdmissionPolicy", "fusebox-operator-fusebox-system-node-actions")
    return str(policy["spec"]["validations"][0]["expression"])


@pytest.fixture(scope="module")
def hook(helm: Path, root: Path, tmp_path_factory: pytest.TempPathFactory) -> Render:
    """Renders only the hook, from a copy of the chart whose lookup succeeds without a cluster."""
    chart = shutil.copytree(root / "helm/fusebox", tmp_path_factory.mktemp("chart") / "fusebox")
    template = chart / "templates/nodes.yaml"
    template.write_text(template.read_text().replace('lookup "v1" "Namespace" "" "kube-system"', "true"))

    def run(*options: str) -> RenderedChart:
        command = [helm, "template", "fusebox", chart, "--namespace=fusebox-system", "--kube-version=1.36.0", *options]
        rendered = RenderedChart(subprocess.check_output(command, text=True, timeout=300))
        rendered.objects = [each for each in rendered.objects if each["metadata"]["name"].endswith("-cleanup")]
        return rendered

    return run


@pytest.mark.parametrize("value", ["true", "null"])
def test_soft_taint_is_allowed_by_default_and_with_the_values_of_an_earlier_release(render: Render, value: str) -> None:
    chart = render(GRANT, f"--set=nodeActions.avoidBadNodes={value}")
    assert chart.objects == render(GRANT).objects
    assert "--no-avoid-bad-nodes" not in chart.operator["args"]
    assert "t.effect in ['NoSchedule', 'PreferNoSchedule']" in effects_rule(chart)


def test_switching_the_soft_taint_off_reaches_the_operator_and_the_policy(render: Render) -> None:
    chart = render(GRANT, "--set=nodeActions.avoidBadNodes=false")
    assert "--no-avoid-bad-nodes" in chart.operator["args"]
    assert "t.effect in ['NoSchedule']" in effects_rule(chart)


@pytest.mark.parametrize(
    ("values", "claims", "volumes"),
    [
        ("nodeActions.enabled=true,nodeActions.namespaces={*}", {}, {}),
        ("unattended.namespaces={ml}", {"ml": {"get"}}, {None: {"get"}}),
        ("podActions.enabled=true", {None: {"get"}}, {None: {"get"}}),
        ("podActions.enabled=true,watchNamespaces={ml},nodeFacts.enabled=false", {"ml": {"get"}}, {}),
    ],
)
def test_operator_reads_volumes_only_where_it_can_replace_pods(
    render: Render, values: str, claims: object, volumes: object
) -> None:
    chart = render("--set=" + values)
    assert (chart.verbs("persistentvolumeclaims"), chart.verbs("persistentvolumes")) == (claims, volumes)


def test_helm_template_prints_no_hook_even_with_the_versions_that_argo_cd_passes(render: Render) -> None:
    chart = render(GRANT, "--api-versions=batch/v1,batch/v1/Job,v1/Namespace")
    assert [each for each in chart.objects if "helm.sh/hook" in each["metadata"].get("annotations", {})] == []


def test_release_that_may_not_write_on_nodes_has_no_hook(hook: Render) -> None:
    assert hook("--set=podActions.enabled=true").objects == []


@pytest.mark.parametrize("grant", NODE_GRANTS)
def test_hook_has_an_account_of_its_own_that_may_only_list_and_patch_nodes(hook: Render, grant: str) -> None:
    chart = hook(grant)
    account, role = chart.one("ServiceAccount")["metadata"], chart.one("ClusterRole")
    binding = chart.one("ClusterRoleBinding")
    assert role["rules"] == [{"apiGroups": [""], "resources": ["nodes"], "verbs": ["list", "patch"]}]
    assert binding["roleRef"]["name"] == role["metadata"]["name"]
    assert binding["subjects"] == [{"kind": "ServiceAccount", "name": account["name"], "namespace": "fusebox-system"}]
    assert chart.one("Job")["spec"]["template"]["spec"]["serviceAccountName"] == account["name"]


def test_hook_runs_after_the_deletion_and_ends_before_helm_stops_waiting(hook: Render) -> None:
    chart = hook(GRANT)
    annotations = {each["kind"]: each["metadata"]["annotations"] for each in chart.objects}
    assert {each["helm.sh/hook"] for each in annotations.values()} == {"post-delete"}
    assert all("hook-succeeded" in each["helm.sh/hook-delete-policy"] for each in annotations.values())
    weights = {kind: int(each["helm.sh/hook-weight"]) for kind, each in annotations.items()}
    assert weights.pop("Job") > max(weights.values())
    assert chart.one("Job")["spec"]["activeDeadlineSeconds"] <= 120


def test_hook_runs_like_the_operator_but_is_not_taken_for_a_replica(hook: Render, render: Render) -> None:
    values = "--set=image.registry=r.example,imagePullSecrets[0].name=key,tolerations[0].operator=Exists"
    chart, installed = hook(GRANT, values), render(GRANT, values)
    pod = chart.one("Job")["spec"]["template"]
    (container,) = pod["spec"]["containers"]
    for field in ("image", "imagePullPolicy", "securityContext", "resources"):
        assert container[field] == installed.operator[field]
    for field in ("nodeSelector", "tolerations"):
        assert pod["spec"][field] == installed.operator_pod[field]
    assert chart.one("ServiceAccount")["imagePullSecrets"] == [{"name": "key"}]
    assert not installed.one("Service")["spec"]["selector"].items() <= pod["metadata"]["labels"].items()


def test_hook_of_a_confined_release_cleans_only_for_its_namespaces(hook: Render) -> None:
    (container,) = hook(GRANT, "--set=watchNamespaces={ml,shop}").one("Job")["spec"]["template"]["spec"]["containers"]
    assert container["args"] == ["clean-nodes", "--watch-namespaces=ml,shop"]
