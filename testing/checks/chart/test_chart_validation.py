"""The chart passes helm lint, the files generated from it are current, and its schema refuses wrong values."""

import subprocess

import pytest
from rendered_chart import parse

SECTIONS = [
    "affinity",
    "agent",
    "agentImage",
    "crds",
    "groupsByLabel",
    "image",
    "metrics",
    "networkPolicy",
    "nodeActions",
    "nodeFacts",
    "podActions",
    "podDisruptionBudget",
    "resources",
]


def test_chart_passes_strict_lint(helm, root):
    subprocess.run([helm, "lint", "--strict", root / "helm/fusebox"], check=True, timeout=300)


@pytest.mark.usefixtures("helm")
def test_generated_files_are_current(root):
    subprocess.run([root / "tools/generate", "--check"], check=True, timeout=600)


def test_sample_leader_worker_set_restarts_its_own_group(root):
    objects = parse((root / "deploy/samples/leaderworkerset.yaml").read_text(encoding="utf-8"))
    (sample,) = (each for each in objects if each["kind"] == "LeaderWorkerSet")
    # The operator repairs a pod of a LeaderWorkerSet only when its node is dead.
    assert sample["spec"]["leaderWorkerTemplate"]["restartPolicy"] == "RecreateGroupOnPodRestart"


@pytest.mark.parametrize("section", SECTIONS)
def test_unknown_key_in_a_section_is_refused_by_name(refusal, section):
    assert f"at '/{section}': additional properties 'typo' not allowed" in refusal(f"--set={section}.typo=true")


@pytest.mark.parametrize("key", ["replica", "tolerations[0].efect", "imagePullSecrets[0].nam"])
def test_misspelt_key_at_the_top_or_in_a_list_is_refused_by_name(refusal, key):
    assert f"additional properties '{key.split('.')[-1]}' not allowed" in refusal(f"--set={key}=x")


@pytest.mark.parametrize(
    ("setting", "path"),
    [
        pytest.param("agent.cpuLimit=fast", "/agent/cpuLimit", id="cpu-limit"),
        pytest.param("agent.peerPort=70000", "/agent/peerPort", id="port-too-high"),
        pytest.param("agent.peerPort=7118", "/agent/peerPort", id="health-port"),
        pytest.param("image.digest=sha256:7", "/image/digest", id="digest"),
        pytest.param("nodeActions.templates={fences.fence.example}", "/nodeActions/templates/0", id="template"),
        pytest.param("watchNamespaces={Team_A}", "/watchNamespaces/0", id="watched-namespace"),
        pytest.param("nodeActions.namespaces={Team_A}", "/nodeActions/namespaces/0", id="node-action-namespace"),
    ],
)
def test_invalid_value_is_refused_with_its_path(refusal, setting, path):
    assert f"at '{path}'" in refusal(f"--set={setting}")


def test_two_replicas_without_leader_election_are_refused(refusal):
    assert "at '/replicas': maximum: got 2, want 1" in refusal("--set=leaderElection=false")


def test_extra_object_without_a_kind_is_refused(refusal):
    assert "missing property 'kind'" in refusal("--set=extraObjects[0].apiVersion=v1,extraObjects[0].metadata.name=x")


def test_disabling_both_identity_and_plain_text_is_refused(refusal):
    assert "set identity.enabled=true" in refusal("--set=identity.enabled=false,insecure=false")


@pytest.mark.parametrize(("name", "value"), [("agent.requireClientHeader", "false"), ("insecure", "true")])
def test_removed_value_that_asks_for_the_old_behaviour_is_refused_with_a_remedy_that_works(
    render, refusal, name, value
):
    assert f"--reset-then-reuse-values --set {name}=null" in refusal(f"--set={name}={value}")
    assert render(f"--set={name}={value}", f"--set={name}=null").objects == render().objects


@pytest.mark.parametrize("setting", ["agent.requireClientHeader=true", "insecure=false"])
def test_removed_value_that_asks_for_the_new_behaviour_changes_nothing(render, setting):
    assert render(f"--set={setting}").objects == render().objects


def test_chart_renders_with_only_the_values_that_version_0_1_0_had(render):
    added_later = ["agent.cpuLimit", "flowSchema", "nodeActions.namespaces", "openShift"]
    removals = (f"--set={name}=null" for name in added_later)
    assert render(*removals, "--set=podActions.enabled=true").operator["name"] == "fusebox-operator"


def test_reused_values_without_the_section_agent_are_refused_with_the_remedy(refusal):
    assert "--reset-then-reuse-values" in refusal("--set=agent=null")
