"""Which images the chart and the plain manifests name, when a node may pull them, and the policy for pods/status."""

import itertools
import re

import pytest
from release_support import images_in, objects_in, run

DIGEST = "sha256:" + "7" * 64
BOTH_IMAGES = [("image", "operator"), ("agentImage", "agent")]


@pytest.fixture
def rendered(root, helm):
    def objects(*options):
        command = [helm, "template", "fusebox", root / "helm/fusebox", "--kube-version=1.36.0", *options]
        return objects_in(run(*command).stdout)

    return objects


@pytest.fixture
def notes(root, helm, tmp_path):
    """Renders NOTES.txt, which helm template leaves out, as a value of a ConfigMap in a copy of the chart."""
    run("cp", "-R", root / "helm/fusebox", tmp_path)
    templates = tmp_path / "fusebox/templates"
    (templates / "_notes.tpl").write_text('{{ define "notes" }}' + (templates / "NOTES.txt").read_text() + "{{ end }}")
    (templates / "notes.yaml").write_text('kind: ConfigMap\ndata: {text: {{ include "notes" . | toJson }} }\n')

    def text(*options):
        command = [helm, "template", tmp_path / "fusebox", "--kube-version=1.36.0", "-s", "templates/notes.yaml"]
        return objects_in(run(*command, *options).stdout)[0]["data"]["text"]

    return text


def injected_image(objects):
    (policy,) = (found for found in objects if found["kind"] == "MutatingAdmissionPolicy")
    patch = policy["spec"]["mutations"][0]["jsonPatch"]["expression"]
    return re.search(r'"image": dyn\("(.*?)"\), "imagePullPolicy": dyn\("(.*?)"\)', patch).groups()


def test_default_images_are_never_pulled_in_operator_snippet_and_injected_sidecar(rendered, version):
    objects = rendered()
    assert images_in(objects) == {(f"fusebox/{name}:{version}", "Never") for name in ("operator", "agent")}
    assert injected_image(objects) == (f"fusebox/agent:{version}", "Never")


def test_injected_sidecar_is_pulled_when_a_registry_is_set(rendered, version):
    objects = rendered("--set", "agentImage.registry=registry.example/team")
    assert injected_image(objects) == (f"registry.example/team/fusebox/agent:{version}", "IfNotPresent")


@pytest.mark.parametrize(("key", "name"), BOTH_IMAGES)
@pytest.mark.parametrize(
    ("values", "image", "policy"),
    [
        ("KEY.registry=registry.example", "registry.example/fusebox/NAME:VERSION", "IfNotPresent"),
        ("KEY.registry=registry.example:5000/a/b", "registry.example:5000/a/b/fusebox/NAME:VERSION", "IfNotPresent"),
        ("KEY.registry=registry.example/team/", "registry.example/team/fusebox/NAME:VERSION", "IfNotPresent"),
        ("KEY.repository=registry.example/mine", "registry.example/mine:VERSION", "IfNotPresent"),
        (f"KEY.digest={DIGEST}", f"fusebox/NAME@{DIGEST}", "IfNotPresent"),
        ("KEY.tag=20261226", "fusebox/NAME:20261226", "Never"),
        ("KEY.tag=0", "fusebox/NAME:0", "Never"),
        ("KEY.tag=1.10", "fusebox/NAME:1.10", "Never"),
        ("KEY.pullPolicy=IfNotPresent", "fusebox/NAME:VERSION", "IfNotPresent"),
        ("KEY.registry=registry.example,KEY.pullPolicy=Always", "registry.example/fusebox/NAME:VERSION", "Always"),
    ],
)
def test_image_values_set_name_and_pull_policy_of_that_image_only(rendered, version, key, name, values, image, policy):
    other = "agent" if name == "operator" else "operator"
    expected = {(image.replace("NAME", name).replace("VERSION", version), policy)}
    assert images_in(rendered("--set", values.replace("KEY", key))) == expected | {
        (f"fusebox/{other}:{version}", "Never")
    }


def test_numeric_tag_in_a_values_file_keeps_all_its_digits(rendered, tmp_path):
    (tmp_path / "values.yaml").write_text("image: {tag: 20261226120000}")
    assert ("fusebox/operator:20261226120000", "Never") in images_in(rendered("--values", tmp_path / "values.yaml"))


@pytest.mark.parametrize("values", ["{registry: 'https://registry.example'}", "{registry: /team}", "{tag: 1.10}"])
def test_schema_refuses_a_registry_that_is_no_host_and_a_tag_that_yaml_has_rounded(rendered, tmp_path, values):
    (tmp_path / "values.yaml").write_text(f"image: {values}")
    with pytest.raises(AssertionError, match="values don't meet the specifications"):
        rendered("--values", tmp_path / "values.yaml")


def test_plain_manifests_and_samples_set_pull_policy_never_on_fusebox_images(root):
    manifests = [*root.glob("deploy/*.yaml"), *root.glob("deploy/samples/*.yaml")]
    images = images_in([objects_in(file.read_text()) for file in manifests])
    assert {policy for image, policy in images if image.startswith("fusebox/")} == {"Never"}


def test_notes_explain_err_image_never_pull_only_while_an_image_has_no_registry(notes):
    assert "ErrImageNeverPull" in notes("--set", "image.registry=registry.example")
    assert "ErrImageNeverPull" not in notes("--set", "image.registry=a.example,agentImage.registry=a.example")


@pytest.mark.parametrize(("key", "name"), BOTH_IMAGES)
def test_notes_warn_when_a_reused_pull_policy_lets_nodes_pull_a_default_name(notes, key, name):
    assert f"may pull fusebox/{name} from Docker Hub" in notes("--set", f"{key}.pullPolicy=IfNotPresent")
    assert "WARNING" not in notes()


@pytest.mark.parametrize(
    "values",
    [
        ",".join(combination)
        for combination in itertools.product(
            ["podActions.enabled=true", "podActions.enabled=false"],
            ["nodeFacts.enabled=true", "nodeFacts.enabled=false"],
            ["nodeActions.enabled=true,nodeActions.namespaces={*}", "nodeActions.enabled=false"],
            ["watchNamespaces={a,b}", "watchNamespaces=null"],
        )
    ],
)
def test_right_on_pod_status_is_granted_only_with_pod_actions_and_a_bound_policy(rendered, values):
    objects = rendered("--set", values)

    def of_kind(*kinds):
        return [found for found in objects if found["kind"] in kinds]

    rules = [rule for role in of_kind("Role", "ClusterRole") for rule in role["rules"]]
    denying = [found["spec"] for found in of_kind("ValidatingAdmissionPolicyBinding")]
    bound = {binding["policyName"] for binding in denying if binding["validationActions"] == ["Deny"]}
    policies = [found["spec"] for found in of_kind("ValidatingAdmissionPolicy") if found["metadata"]["name"] in bound]
    limits = [rule for policy in policies for rule in policy["matchConstraints"]["resourceRules"]]
    granted, limited = (any("pods/status" in rule.get("resources", []) for rule in each) for each in (rules, limits))
    assert granted == limited == ("podActions.enabled=true" in values)
