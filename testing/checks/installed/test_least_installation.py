"""The admission policies of a release that has only unattended.namespaces, and no injection.

The shared installation has other values, so these tests have an API server of their own.
"""

import json
import subprocess
from pathlib import Path

import pytest
from driver import ROOT, Cluster, Json, until
from driver.cluster import SYSTEM, TIMEOUT
from driver.manifests import GROUP, INJECT, RUN, STAY, batch_job, manifest, pair_of
from driver.node_marks import RECORD, TAINT
from driver.waiting import WAIT_SECONDS

AS_OPERATOR = "--as=system:serviceaccount:fusebox-system:fusebox-operator"
OF_CORDON, OF_TAINT = "default/train/id", "default/train/id.taint"
OF_AVOIDANCE = "default/train/avoid.taint"
REMEDIATED = "fusebox.dev/remediated-by"
VALUES = "--set=unattended.namespaces={default},injection=off,crds.enabled=false"
AS_CLEANUP = "--as=system:serviceaccount:fusebox-system:fusebox-cleanup"
UPGRADE = ["helm", "upgrade", "fusebox", "helm/fusebox", SYSTEM, VALUES]
REVOKED = "--set=unattended.namespaces=null"
PLAIN = {GROUP: "training", RUN: "plain"}
JOB = batch_job("train", 2, STAY, PLAIN)


def node(mark: str | None = None, cordoned: bool = False, effect: str = "", key: str = TAINT) -> Json:
    taints = [{"key": key, "value": "true", "effect": effect}] if effect else []
    marks = {"fusebox.dev/cordoned-by": mark}
    return {"metadata": {"annotations": marks}, "spec": {"unschedulable": cordoned, "taints": taints}}


def refusal(server: Cluster, before: Json, after: Json, account: str = AS_OPERATOR) -> str:
    """Why the account may not make that change to a node, or an empty string."""
    patch = ["patch", "node", "gpu", "--type=merge", "--patch"]
    server.kubectl(*patch, json.dumps(before))
    return str(server.run("kubectl", *patch, json.dumps(after), account).stderr)


def warning(server: Cluster, text: str) -> str:
    done = server.run("kubectl", "create", "--dry-run=server", "--validate=false", "-f-", stdin=text)
    assert done.returncode == 0, done.stderr
    return str(done.stderr)


@pytest.fixture(scope="module")
def server(api_server: Cluster) -> Cluster:
    api_server.output("helm", "install", "fusebox", "helm/fusebox", SYSTEM, "--create-namespace", VALUES)
    api_server.apply("default", manifest("v1", "Node", "gpu"))
    until("the policy for nodes", lambda: "denied request" in refusal(api_server, node(), node(cordoned=True)))
    until("the policy for warnings", lambda: warning(api_server, json.dumps(JOB)))
    return api_server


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
    avoided = node(OF_AVOIDANCE, effect="PreferNoSchedule")
    server.output(*UPGRADE, "--set=nodeActions.avoidBadNodes=false")
    try:
        until("the stricter policy", lambda: "its own taint only" in refusal(server, node(), avoided))
        assert refusal(server, avoided, node()) == ""
    finally:
        server.output(*UPGRADE)
        until("the earlier policy", lambda: refusal(server, node(), avoided) == "")


def recorded(text: str | None, key: str = RECORD) -> Json:
    return {"metadata": {"annotations": {key: text}}}


def test_revoked_grant_leaves_the_right_to_remove_marks_until_none_is_left(server: Cluster) -> None:
    def keeps_right(*options: str) -> bool:
        server.output(*UPGRADE, REVOKED, *options)
        hooks = server.output("helm", "get", "hooks", "fusebox", SYSTEM)
        kept = "-node-actions" in server.kubectl("get", "clusterrolebindings", "--output=name")
        assert ("clean-nodes" in hooks) == kept
        return kept

    closed = node(OF_TAINT, effect="NoSchedule")
    server.kubectl("patch", "node", "gpu", "--type=merge", "--patch", json.dumps(closed))
    try:
        assert not keeps_right("--set=watchNamespaces={kube-public}")
        assert keeps_right()
        until("the stricter policy", lambda: "may set no taint" in refusal(server, node(), closed))
        assert refusal(server, closed, node()) == refusal(server, node(OF_CORDON, cordoned=True), node()) == ""
        remediated = recorded("default/train/id fence.example/v1/FenceTemplate/reboot", REMEDIATED)
        assert refusal(server, remediated, recorded(None)) == ""
        assert keeps_right()
        assert refusal(server, node(), recorded(None, REMEDIATED)) == ""
        assert not keeps_right()
    finally:
        server.output(*UPGRADE)
        until("the earlier policy", lambda: "only with nodeActions" in refusal(server, node(), node(cordoned=True)))
        until("the earlier right", lambda: refusal(server, node(), closed) == "")


def test_cleanup_may_only_remove_fuseboxs_marks_and_loses_its_rights_also_when_it_fails(server: Cluster) -> None:
    def cleans(before: Json, after: Json) -> bool:
        answer = refusal(server, before, after, AS_CLEANUP)
        assert answer == "" or "the cleanup may" in answer
        return answer == ""

    avoided, foreign = node(OF_AVOIDANCE, effect="PreferNoSchedule"), node(effect="NoSchedule", key="example.com/a")
    # Unlike the Job, kubectl reads a node before it patches it.
    server.kubectl("create", "clusterrole", "reader", "--verb=get", "--resource=nodes")
    server.kubectl("create", "clusterrolebinding", "reader", "--clusterrole=reader", "--group=system:serviceaccounts")
    command = ["helm", "uninstall", "fusebox", SYSTEM]
    with subprocess.Popen(command, cwd=ROOT, env=server.environment) as uninstall:
        try:
            until("its policy", lambda: "the cleanup may" in refusal(server, node(), avoided, AS_CLEANUP))
            assert cleans(avoided, node())
            assert cleans(recorded("[1,2]"), recorded("[1]")) and cleans(recorded("[1]"), recorded(None))
            assert not cleans(recorded(None), recorded("[1]"))
            assert not cleans(foreign, node()) and not cleans(node(), foreign)
            assert not cleans(node(cordoned=True), node()) and not cleans(node(), node(cordoned=True))
            assert not cleans(node(), {"metadata": {"labels": {"a": "b"}}})
            for key in "example.com/a", "fusebox.dev/exclude-from-remediation":
                assert not cleans(recorded("true", key), recorded(None, key))
            # No controller runs the Job.
            server.kubectl(SYSTEM, "wait", "--for=create", "job/fusebox-cleanup", TIMEOUT)
            failed = [{"type": each, "status": "True"} for each in ("FailureTarget", "Failed")]
            status = json.dumps({"status": {"startTime": "2026-01-01T00:00:00Z", "conditions": failed}})
            server.kubectl(SYSTEM, "patch", "job/fusebox-cleanup", "--subresource=status", "--patch", status)
            assert uninstall.wait(WAIT_SECONDS) != 0
        finally:
            uninstall.kill()
    kinds = "serviceaccounts,clusterroles,clusterrolebindings,validatingadmissionpolicies"
    left = server.kubectl(SYSTEM, "get", kinds, "--output=name")
    server.output(*UPGRADE, "--install")
    until("the policy for nodes", lambda: "denied request" in refusal(server, node(), node(cordoned=True)))
    until("the policy for warnings", lambda: warning(server, json.dumps(JOB)))
    assert "fusebox" not in left


@pytest.mark.parametrize(
    "workload",
    [
        batch_job("train", 2, STAY, {RUN: "plain"}),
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


@pytest.mark.parametrize("labels", [{}, PLAIN | {"fusebox.dev/inject": "false"}])
def test_template_that_asks_for_no_agent_draws_no_warning(server: Cluster, labels: Json) -> None:
    assert warning(server, json.dumps(batch_job("train", 2, STAY, labels))) == ""
