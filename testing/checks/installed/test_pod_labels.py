"""What the labels fusebox.dev/group and fusebox.dev/run make of a pod, in dry runs on a real API server.

Each pod that admission changes also goes through kubectl fusebox inject, which must give the same result.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from cluster_client import ClusterClient, until

Pod = dict[str, Any]
RUN = "/var/run/fusebox/bin/fusebox-run"
WRAP = "fusebox.dev/group: training, fusebox.dev/run: torchrun"
APP = "containers: [{name: app, command: [work]}]"
# By the end of their names, the labels of the namespaces.
NAMESPACES = {"plain": {}, "training": {"fusebox.dev/group": "training"}, "custom": {"fusebox.dev/group": "custom"}}
NAMESPACES["meshed"] = {"fusebox.dev/inject": "true", "istio-injection": "enabled"}
PREFIX = "pod-labels-"
TEMPLATES_FILE = Path(__file__).resolve().parents[2] / "e2e/src/test/resources/dev/fusebox/e2e/it/pod-templates.yaml"
TEMPLATES = yaml.safe_load(TEMPLATES_FILE.read_text())


@dataclass
class Admission:
    client: ClusterClient
    plugin: Path

    def __call__(self, labels: str, spec: str = APP, metadata: str = "", namespace: str = "plain") -> Pod:
        """Returns the pod as the API server would store it. The parts are YAML in flow style."""
        pod = yaml.safe_load(f"metadata: {{name: p, labels: {{{labels}}}, {metadata}}}\nspec: {{{spec}}}")
        return self.of_pod(pod, PREFIX + namespace)

    def of_pod(self, pod: Pod, namespace: str) -> Pod:
        # The token's volume has a random name.
        pod["spec"]["automountServiceAccountToken"] = False
        for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
            container["image"] = "none"
        manifest = json.dumps(pod | {"apiVersion": "v1", "kind": "Pod"})
        admitted = self.dry_run(manifest, namespace)
        if admitted["metadata"].get("annotations") != pod["metadata"].get("annotations"):
            inject = [str(self.plugin), "inject", "--release=default/pod-labels", "-n", namespace, "-f", "-"]
            injected = self.client.output(*inject, stdin=manifest)
            # No policy applies to kube-system, so there the API server only fills in the defaults.
            for place in ("kube-system", namespace):
                stored = self.dry_run(injected, place)
                assert stored["spec"] == admitted["spec"]
                assert stored["metadata"]["annotations"] == admitted["metadata"]["annotations"]
        return admitted

    def dry_run(self, manifest: str, namespace: str) -> Pod:
        words = ["create", "-n", namespace, "--dry-run=server", "--validate=false", "-o", "json", "-f", "-"]
        return json.loads(self.client.kubectl(*words, stdin=manifest))


def agent(pod: Pod) -> dict[str, Any]:
    return next((each for each in pod["spec"].get("initContainers", []) if each["name"] == "fusebox-agent"), {})


def commands(pod: Pod) -> list[str]:
    return [" ".join(each.get("command", [])) for each in pod["spec"]["containers"]]


@pytest.fixture(scope="module")
def admit(root: Path, cluster: dict[str, str], kubectl_fusebox: Path) -> Iterator[Admission]:
    """Installs only the chart's injection policy and ConfigMap, for namespaces of its own."""
    client = ClusterClient(root, cluster)
    if client.minor_version() < 36:
        pytest.skip("injection needs Kubernetes 1.36")
    watched = ",".join(PREFIX + name for name in NAMESPACES)
    options = ["--kube-version=1.36.0", "--show-only=templates/injection.yaml", f"--set=watchNamespaces={{{watched}}}"]
    options += ["--show-only=templates/sidecar.yaml", "--namespace=default"]
    manifest = client.output("helm", "template", "pod-labels", "helm/fusebox", *options)
    # With the chart's label, inject would count these objects as an installed release.
    manifest = manifest.replace("app.kubernetes.io/name: fusebox-operator", "app.kubernetes.io/name: pod-labels")
    for name, labels in NAMESPACES.items():
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": PREFIX + name, "labels": labels}}
        manifest += f"\n---\n{json.dumps(namespace)}"
    try:
        client.kubectl("create", "-f", "-", stdin=manifest)
        for name in NAMESPACES:
            client.kubectl("wait", "-n", PREFIX + name, "--for=create", "serviceaccount/default", "--timeout=300s")
        admission = Admission(client, kubectl_fusebox)
        until("the policy", lambda: agent(admission(WRAP)) and agent(admission("", namespace="custom")))
        yield admission
    finally:
        client.kubectl("delete", "--ignore-not-found", "-f", "-", stdin=manifest)


@pytest.mark.parametrize(
    ("namespace", "owner", "injected"),
    [
        *[("training", owner, True) for owner in ["Job", "StatefulSet", "PyTorchJob"]],
        *[("training", owner, False) for owner in ["ReplicaSet", "DaemonSet", "MPIJob"]],
        ("custom", "MPIJob", True),
        ("custom", "ReplicaSet", False),
        ("plain", "Job", False),
    ],
)
def test_namespace_label_changes_only_pods_that_can_get_a_group(
    admit: Admission, namespace: str, owner: str, injected: bool
) -> None:
    owned = f"ownerReferences: [{{apiVersion: x/v1, kind: {owner}, name: o, uid: u}}]"
    pod = admit("fusebox.dev/run: plain", metadata=owned, namespace=namespace)
    assert bool(agent(pod)) == injected
    assert (commands(pod) != ["work"]) == injected
    assert ("annotations" in pod["metadata"]) == injected


@pytest.mark.parametrize(
    ("labels", "spec"),
    [
        (WRAP + ", fusebox.dev/inject: 'false'", APP),
        (WRAP, APP + ", nodeSelector: {kubernetes.io/os: windows}"),
        (WRAP, APP + ", initContainers: [{name: fusebox-agent}]"),
        ("fusebox.dev/run: plain", APP + ", hostNetwork: true"),
    ],
)
def test_command_is_not_wrapped_when_no_agent_is_added(admit: Admission, labels: str, spec: str) -> None:
    pod = admit(labels, spec, namespace="custom")
    assert commands(pod) == ["work"]
    assert "args" not in agent(pod)


def test_own_group_label_adds_the_agent_on_the_host_network_and_wraps_nothing(admit: Admission) -> None:
    pod = admit("fusebox.dev/group: training", APP + ", hostNetwork: true")
    assert agent(pod)
    assert commands(pod) == ["work"]


def test_job_is_wrapped_once_with_its_pods_grace_and_keeps_its_arguments(admit: Admission) -> None:
    torchrun = "containers: [{name: app, command: [torchrun, --nproc-per-node=8], args: [$(SCRIPT)]}]"
    pod = admit(WRAP, torchrun + ", restartPolicy: Never, terminationGracePeriodSeconds: 90", namespace="training")
    options = "--torchrun --watch-ranks --agent-wait=5m --restarts=3 --grace=90s --wait-for-all --wait=24h"
    assert commands(pod) == [f"{RUN} {options} -- torchrun --nproc-per-node=8"]
    assert pod["spec"]["containers"][0]["args"] == ["$(SCRIPT)"]


@pytest.mark.parametrize(("period", "grace"), [("null", 30), ("0", 0), ("1000000", 86400)])
def test_server_is_wrapped_with_a_grace_of_at_most_a_day(admit: Admission, period: str, grace: int) -> None:
    pod = admit("fusebox.dev/group: serving, fusebox.dev/run: plain", f"{APP}, terminationGracePeriodSeconds: {period}")
    assert commands(pod) == [f"{RUN} --agent-wait=5m --restarts=3 --grace={grace}s -- work"]


@pytest.mark.parametrize(("default", "wrapped"), [("b", [False, True]), ("unknown", [True, False])])
def test_only_the_default_or_else_the_first_container_is_wrapped(
    admit: Admission, default: str, wrapped: list[bool]
) -> None:
    two = "containers: [{name: a, command: [ship]}, {name: b, command: [work]}]"
    pod = admit(WRAP, two, f"annotations: {{kubectl.kubernetes.io/default-container: {default}}}")
    assert [command.startswith(RUN) for command in commands(pod)] == wrapped


@pytest.mark.parametrize("own", [f"command: [{RUN}, work]", "command: [sh, -c], args: ['cd /; exec fusebox-run work']"])
def test_pod_that_runs_fusebox_run_itself_is_not_wrapped_again(admit: Admission, own: str) -> None:
    pod = admit(WRAP, f"containers: [{{name: a, command: [ship]}}, {{name: b, {own}}}]")
    assert agent(pod)
    assert "--restarts" not in str(commands(pod))
    assert "fusebox.dev/not-wrapped" not in pod["metadata"]["annotations"]


@pytest.mark.parametrize(
    ("labels", "container", "reason"),
    [
        ("", "args: [work]", "container app has no command"),
        ("fusebox.dev/run: 'true'", "command: [work]", "must be torchrun or plain"),
        ("training.kubeflow.org/operator-name: mpi-operator", "command: [mpirun]", "MPI"),
        ("", "command: [/usr/sbin/sshd, -De]", "MPI"),
        ("ray.io/cluster: r", "command: [ray]", "Ray"),
        ("jobset.sigs.k8s.io/replicatedjob-name: model-initializer", "command: [fetch]", "initializer"),
        ("jobset.sigs.k8s.io/jobset-name: j", "command: [a], env: [{name: IN_PLACE_RESTART_EXIT_CODE}]", "in-place"),
        ("", "command: [work], volumeMounts: [{name: v, mountPath: /var/run, readOnly: true}]", "cannot get the mount"),
        ("", "command: [work], volumeMounts: [{name: v, mountPath: /var/run/fusebox}]", "cannot get the mount"),
    ],
)
def test_pod_that_cannot_be_wrapped_is_watched_and_says_why(
    admit: Admission, labels: str, container: str, reason: str
) -> None:
    pod = admit(f"{WRAP}, {labels}", f"containers: [{{name: app, {container}}}], volumes: [{{name: v}}]")
    assert agent(pod)
    assert RUN not in commands(pod)[0]
    assert reason in pod["metadata"]["annotations"]["fusebox.dev/not-wrapped"]


@pytest.mark.parametrize(
    ("labels", "path", "timeout"),
    [
        (WRAP, "/readyz", 60),
        ("", "/readyz", 60),
        ("fusebox.dev/run: plain", "/readyz?awaitGroup=always", 60),
        ("fusebox.dev/group: serving", "/readyz?awaitGroup=10", 2),
        ("fusebox.dev/group: serving, fusebox.dev/run: plain", "/readyz?awaitGroup=always", 2),
    ],
)
def test_readiness_probe_is_strict_only_where_the_labels_ask_for_it(
    admit: Admission, labels: str, path: str, timeout: int
) -> None:
    probe = agent(admit(labels, namespace="custom"))["readinessProbe"]
    assert (probe["httpGet"]["path"], probe["timeoutSeconds"]) == (path, timeout)
    assert (probe["periodSeconds"], probe["failureThreshold"]) == (1, 1)


@pytest.mark.parametrize(
    ("labels", "restarts", "probed"),
    [
        ("fusebox.dev/inject: 'true'", True, False),
        ("fusebox.dev/group: custom", True, True),
        ("fusebox.dev/group: training", False, True),
        ("fusebox.dev/group: training, fusebox.dev/restart-in-place: 'true'", True, True),
    ],
)
def test_group_label_brings_the_probe_and_a_built_in_profile_no_restart_rule(
    admit: Admission, labels: str, restarts: bool, probed: bool
) -> None:
    container = agent(admit(labels))
    assert ("restartPolicyRules" in container, "readinessProbe" in container) == (restarts, probed)


@pytest.mark.parametrize("name", TEMPLATES)
def test_inject_and_admission_agree_on_each_template_of_the_end_to_end_tests(admit: Admission, name: str) -> None:
    template = TEMPLATES[name]
    pod = {"metadata": template.get("metadata", {}) | {"name": "p"}, "spec": template["spec"]}
    assert bool(agent(admit.of_pod(pod, PREFIX + "meshed"))) == ("skipped" not in template)
