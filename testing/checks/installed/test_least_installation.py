"""The admission policies of a release that has only unattended.namespaces, and no injection.

The shared installation has other values, so these tests start an API server of their own, without kubelets.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from driver import ROOT, Cluster, Json, until
from driver.cluster import SYSTEM
from driver.manifests import GROUP, INJECT, RUN, STAY, TRAINING, batch_job, manifest, pair_of
from driver.node_marks import RECORD, TAINT
from embedded import binaries

AS_OPERATOR = "--as=system:serviceaccount:fusebox-system:fusebox-operator"
OF_CORDON, OF_TAINT = "default/train/id", "default/train/id.taint"
OF_AVOIDANCE = "default/train/avoid.taint"
VALUES = "--set=unattended.namespaces={default},injection=off,crds.enabled=false"
JOB = batch_job("train", 2, STAY, TRAINING)


def node(mark: str | None = None, cordoned: bool = False, effect: str = "", key: str = TAINT) -> Json:
    taints = [{"key": key, "value": "true", "effect": effect}] if effect else []
    marks = {"fusebox.dev/cordoned-by": mark}
    return {"metadata": {"annotations": marks}, "spec": {"unschedulable": cordoned, "taints": taints}}


def refusal(server: Cluster, before: Json, after: Json) -> str:
    """Why the operator's account may not make that change to a node, or an empty string."""
    patch = ["patch", "node", "gpu", "--type=merge", "--patch"]
    server.kubectl(*patch, json.dumps(before))
    return str(server.run("kubectl", *patch, json.dumps(after), AS_OPERATOR).stderr)


def warning(server: Cluster, text: str) -> str:
    done = server.run("kubectl", "create", "--dry-run=server", "--validate=false", "-f-", stdin=text)
    assert done.returncode == 0, done.stderr
    return str(done.stderr)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    state = tmp_path_factory.mktemp("api-server")
    made = Cluster(state / "admin.kubeconfig")
    command, variables = [sys.executable, "-m", "embedded.standalone"], os.environ | {"FUSEBOX_STATE": str(state)}
    with (
        pytest.MonkeyPatch.context() as patch,
        subprocess.Popen(command, cwd=ROOT / "testing/cluster", env=variables) as process,
    ):
        try:
            patch.setenv("PATH", str(binaries.cached().program("kubectl").parent), prepend=os.pathsep)
            until("the API server", lambda: made.kubeconfig.exists() or process.poll() is not None)
            assert process.poll() is None, "the API server has not started; its output says why"
            until("its namespaces", lambda: "namespace/default" in made.namespaces())
            made.output("helm", "install", "fusebox", "helm/fusebox", SYSTEM, "--create-namespace", VALUES)
            made.apply("default", manifest("v1", "Node", "gpu"))
            until("the policy for nodes", lambda: "denied request" in refusal(made, node(), node(cordoned=True)))
            until("the policy for warnings", lambda: warning(made, json.dumps(JOB)))
            yield made
        finally:
            process.terminate()


REFUSED = {
    "evict-by-taint": (node(), node(OF_TAINT, effect="NoExecute"), "NoSchedule"),
    "change-the-effect": (node(OF_TAINT, effect="NoSchedule"), node(OF_TAINT, effect="NoExecute"), "NoSchedule"),
    "avoid-by-another-key": (node(), node(OF_TAINT, effect="PreferNoSchedule", key="example.com/a"), "its own taint"),
    "lift-another-cordon": (node(cordoned=True), node(), "its own cordon only"),
    "lift-it-with-its-taint": (node(OF_TAINT, True, "NoSchedule"), node(), "its own cordon only"),
    "claim-it-first": (node(cordoned=True), node(OF_CORDON, cordoned=True), "mark a cordon"),
}
ALLOWED = {
    "taint": (node(), node(OF_TAINT, effect="NoSchedule")),
    "avoid": (node(OF_TAINT, effect="NoSchedule"), node(OF_AVOIDANCE, effect="PreferNoSchedule")),
    "close-an-avoided-node": (node(OF_AVOIDANCE, effect="PreferNoSchedule"), node(OF_TAINT, effect="NoSchedule")),
    "record": (node(), {"metadata": {"annotations": {RECORD: "[]"}}}),
    "taint-a-cordoned-node": (node(cordoned=True), node(OF_TAINT, True, "NoSchedule")),
    "lift-its-taint-of-any-effect": (node(OF_TAINT, True, "NoExecute"), node(cordoned=True)),
    "lift-its-cordon-from-earlier-values": (node(OF_CORDON, cordoned=True), node()),
    "leave-that-cordon-to-a-drain": (node(OF_CORDON, cordoned=True), node(cordoned=True)),
}


@pytest.mark.parametrize("case", REFUSED)
def test_operator_may_not_evict_by_a_taint_or_lift_another_tools_cordon(server: Cluster, case: str) -> None:
    before, after, reason = REFUSED[case]
    assert reason in refusal(server, before, after).partition("denied request")[2]


@pytest.mark.parametrize("case", ALLOWED)
def test_operator_may_taint_a_node_and_undo_its_own_marks(server: Cluster, case: str) -> None:
    assert refusal(server, *ALLOWED[case]) == ""


def test_operator_may_only_remove_soft_taints_once_they_are_switched_off(server: Cluster) -> None:
    upgrade = ["helm", "upgrade", "fusebox", "helm/fusebox", SYSTEM, VALUES]
    avoided = node(OF_AVOIDANCE, effect="PreferNoSchedule")
    server.output(*upgrade, "--set=nodeActions.avoidBadNodes=false")
    try:
        until("the stricter policy", lambda: "its own taint only" in refusal(server, node(), avoided))
        assert refusal(server, avoided, node()) == ""
    finally:
        server.output(*upgrade)
        until("the earlier policy", lambda: refusal(server, node(), avoided) == "")


@pytest.mark.parametrize(
    "workload",
    [
        batch_job("train", 2, STAY, {RUN: "torchrun"}),
        pair_of("StatefulSet", "store", STAY, {GROUP: "serving"}),
        pair_of("Deployment", "web", STAY, INJECT),
    ],
)
def test_labelled_template_draws_a_warning_until_it_has_passed_inject(
    server: Cluster, kubectl_fusebox: Path, workload: Json
) -> None:
    text = json.dumps(workload)
    assert "kubectl fusebox inject" in warning(server, text)
    assert warning(server, server.output(kubectl_fusebox, "inject", "-f-", stdin=text)) == ""


@pytest.mark.parametrize("labels", [{}, TRAINING | {"fusebox.dev/inject": "false"}])
def test_template_that_asks_for_no_agent_draws_no_warning(server: Cluster, labels: Json) -> None:
    assert warning(server, json.dumps(batch_job("train", 2, STAY, labels))) == ""
