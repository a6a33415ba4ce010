"""The plugin on a real cluster, as an account that has the role edit in the namespace ml and no other right."""

import contextlib
import json

import pytest
from driver import Cluster, until
from driver.manifests import failure_group
from plugin_selectors import PODS, SELECTORS

ACCOUNT = "system:serviceaccount:ml:tenant"
TIME = "2026-01-01T00:00:00Z"


def condition(name, status):
    return {"type": name, "status": status, "reason": "Reason", "message": f"About {name}.", "lastTransitionTime": TIME}


STATUS = {
    "conditions": [
        condition("Ready", "False"),
        condition("MembersInjected", "True"),
        condition("ApplicationProgressing", "False"),
        condition("Stalled", "True"),
        condition("RemediationAllowed", "False"),
    ],
    "problems": [
        {"condition": name, "severity": "Error", "reason": "Reason", "message": f"About {name}."}
        for name in ("Ready", "ApplicationProgressing", "Stalled")
    ],
    "incidents": [
        {
            "id": "2.1",
            "epoch": 2,
            "at": TIME,
            "message": "gpu failed.",
            "firstError": {"pod": "gpu", "exitCode": 1, "step": 7, "errorLines": "KeyError"},
        },
        {"id": "1.1", "epoch": 1, "at": TIME, "cause": "Signal"},
    ],
    "hang": {"errorLines": "a warning", "output": "a stack"},
    "timeLost": {"interruptions": 2, "measuredInterruptions": 2, "lastSeconds": 7, "seconds": 61, "memberSeconds": 183},
}

WHY = f"""\
ml/both now: Error: About Ready.

whether it makes progress:
Reason: About ApplicationProgressing.

its last error lines:
a warning

output of --on-hang:
a stack

whether the group is ready:
Reason: About Ready.
Reason: About MembersInjected.
Reason: About Stalled.

incidents so far, newest first:
{TIME}  epoch 2: gpu failed.
gpu failed first, with exit code 1, at step 7:
KeyError

{TIME}  epoch 1: Signal

events of the last hour:
{TIME}  FuseBurnt: The fuse burnt.

whether repairs are allowed now:
Reason: About RemediationAllowed.
"""


def unscheduled_pod(name, labels):
    spec = {"schedulingGates": [{"name": "example.com/never"}], "containers": [{"name": "app", "image": "app"}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": labels}, "spec": spec}


def create_objects(cluster):
    """Creates a group for each form of selector. The group `both` gets a status and an event."""
    groups = [failure_group(form, selector=selector) for form, (selector, _) in SELECTORS.items()]
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": "burnt"},
        "involvedObject": {"kind": "FailureGroup", "namespace": "ml", "name": "both"},
        "reason": "FuseBurnt",
        "message": "The fuse burnt.",
        "lastTimestamp": TIME,
    }
    cluster.apply("ml", *groups, event, *(unscheduled_pod(name, labels) for name, labels in PODS.items()))
    cluster.apply("other", failure_group("foreign", selector={"matchLabels": {"app": "train"}}))
    patch = json.dumps({"status": STATUS})
    cluster.kubectl("-n", "ml", "patch", "fgrp", "both", "--subresource=status", "--type=merge", "-p", patch)


@pytest.fixture(scope="class")
def tenant(cluster, installed, request, tmp_path_factory):
    """The cluster under the tenant's account. The operator is stopped, so the status stays as the test writes it."""
    cleanup = contextlib.ExitStack()
    request.addfinalizer(cleanup.close)
    cleanup.enter_context(cluster.operator_stopped())
    cleanup.callback(cluster.kubectl, "delete", "namespace", "ml", "other", "--wait=false")
    cluster.kubectl("create", "namespace", "ml")
    cluster.kubectl("create", "namespace", "other")
    cluster.kubectl("-n", "ml", "create", "rolebinding", "tenant", "--clusterrole=edit", "--serviceaccount=ml:tenant")
    cluster.kubectl("-n", "ml", "wait", "--for=create", "serviceaccount/default", "--timeout=300s")
    create_objects(cluster)

    config = json.loads(cluster.kubectl("config", "view", "--raw", "--flatten", "--minify", "--output=json"))
    config["users"][0]["user"]["as"] = ACCOUNT
    config["contexts"][0]["context"]["namespace"] = "ml"
    file = tmp_path_factory.mktemp("tenant") / "kubeconfig"
    file.write_text(json.dumps(config))
    until("the tenant's rights", lambda: Cluster(file).run("kubectl", "auth", "can-i", "patch", "fgrp").returncode == 0)
    return Cluster(file)


class TestTenant:
    def test_status_has_the_columns_of_kubectl_get(self, tenant):
        header = tenant.kubectl("get", "fgrp").splitlines()[0]
        assert tenant.kubectl("fusebox", "status", "-n", "ml").splitlines()[0] == header

    @pytest.mark.parametrize("options", [["-n", "ml"], []], ids=["with-n", "without-n"])
    def test_status_lists_the_own_groups_and_their_problems(self, tenant, options):
        _, *rows, ready, progressing, stalled = tenant.kubectl("fusebox", "status", *options).splitlines()
        assert {row.split()[0] for row in rows} == SELECTORS.keys()
        assert ready == "ml/both Ready=False Reason: About Ready."
        assert progressing == "ml/both ApplicationProgressing=False Reason: About ApplicationProgressing."
        assert stalled == "ml/both Stalled=True Reason: About Stalled."

    def test_status_of_one_group_lists_only_that_group(self, tenant):
        _, row = tenant.kubectl("fusebox", "status", "ml/exists").splitlines()
        assert row.split()[0] == "exists"

    def test_why_prints_hang_readiness_incidents_events_and_what_blocks_repairs(self, tenant):
        assert tenant.kubectl("fusebox", "why", "ml/both") == WHY

    def test_why_says_so_when_the_fuse_has_never_burnt(self, tenant):
        assert "\n\nThe fuse of this group has never burnt.\n" in tenant.kubectl("fusebox", "why", "exists")

    def test_cost_prints_the_time_lost(self, tenant):
        _, row = tenant.kubectl("fusebox", "cost", "ml/both").splitlines()
        assert row.split() == ["ml/both", "2", "0:00:07", "0:01:01", "0:03:03"]

    @pytest.mark.parametrize("form", SELECTORS)
    def test_matrix_lists_exactly_the_pods_that_the_selector_selects(self, tenant, form):
        _, *rows = tenant.kubectl("fusebox", "matrix", form, "-nml").splitlines()
        expected = {pod: "its agent does not answer" for pod in SELECTORS[form][1]}
        assert dict(row.split(maxsplit=1) for row in rows) == expected

    def test_pause_and_resume_change_the_pause_requests(self, tenant):
        tenant.kubectl("fusebox", "pause", "ml/in", "--reason", "Kim looks")
        assert tenant.get("fgrp", "in")["spec"]["remediation"]["pauseRequests"] == ["Kim looks"]
        tenant.kubectl("fusebox", "resume", "--all")
        assert tenant.get("fgrp", "in")["spec"]["remediation"]["pauseRequests"] == []

    def test_check_finds_the_definition_and_reports_the_operator_as_unknown(self, tenant):
        output = tenant.kubectl("fusebox", "check", "-n", "ml")
        assert "ok       the CustomResourceDefinition" in output
        assert "unknown  an operator that is ready" in output

    def test_why_tells_a_forbidden_group_from_a_missing_one(self, tenant):
        assert "may not read FailureGroups" in tenant.run("kubectl", "fusebox", "why", "other/foreign").stderr
        assert "there is no FailureGroup" in tenant.run("kubectl", "fusebox", "why", "ml/foreign").stderr
