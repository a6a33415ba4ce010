"""What the API server allows and refuses the operator's account."""

import json

import pytest
from driver import Job, until
from driver.cluster import TIMEOUT
from driver.manifests import STAY, manifest, template

AS_OPERATOR = "--as=system:serviceaccount:fusebox-system:fusebox-operator"
NEVER = ["get secrets", "create pods", "patch jobs", "create failuregroupprofiles"]
ONLY_FOR_REPAIRS = ["delete pods", "create pods --subresource=eviction", "patch nodes"]
NODE, POD = "node2", "pod/target"


def can_i(cluster, *requests):
    return [cluster.run("kubectl", "auth", "can-i", *each.split(), AS_OPERATOR, "-A").stdout for each in requests]


def test_operator_of_the_plain_manifest_may_read_pods_but_not_repair(cluster, empty_cluster):
    """The plain manifest has the chart's default values."""
    kinds = ("Namespace", "Role", "RoleBinding", "CustomResourceDefinition")
    objects = [each for each in cluster.read("deploy/fusebox.yaml") if each["kind"].endswith(kinds)]
    cluster.kubectl("create", "-f-", stdin="\n".join(map(json.dumps, objects)))
    until("the operator's rights", lambda: can_i(cluster, "list pods") == ["yes\n"])
    assert can_i(cluster, *NEVER, *ONLY_FOR_REPAIRS) == ["no\n"] * 7


def try_as_operator(job, *words):
    """Sends a change with the operator's account. The API server checks it, and stores nothing."""
    return job.cluster.run("kubectl", AS_OPERATOR, "-n", job.namespace, *words, "--dry-run=server")


def patch_status(pod, patch):
    return ["patch", pod, "--subresource=status", "--patch", json.dumps(patch)]


@pytest.fixture(scope="class")
def job(installed):
    """Has a running pod. The operator has the rights to repair it, and the policies restrict those rights."""
    with Job(installed, "rights") as job:
        job.apply([manifest("v1", "Pod", "target", **template(STAY, {})["spec"])])
        job.kubectl("wait", POD, "--for=condition=Ready", TIMEOUT)
        # kubectl reads the status before it patches it.
        job.kubectl("create", "role", "reader", "--verb=get", "--resource=pods/status")
        account = "--serviceaccount=fusebox-system:fusebox-operator"
        job.kubectl("create", "rolebinding", "reader", "--role=reader", account)
        for probe in (["label", "node", NODE, "probe=yes"], patch_status(POD, {"status": {"reason": "Probe"}})):
            until("the policies", lambda probe=probe: "denied request" in try_as_operator(job, *probe).stderr)
        yield job


class TestRightsForRepairs:
    OTHER_STATUS_CHANGES = {
        "address": {"status": {"podIP": "198.51.100.7", "podIPs": [{"$patch": "replace"}, {"ip": "198.51.100.7"}]}},
        "phase": {"status": {"phase": "Failed"}},
        "message": {"status": {"message": "x"}},
        "ready": {"status": {"conditions": [{"type": "Ready", "status": "False"}]}},
        "label": {"metadata": {"labels": {"app": "other"}}},
        "annotation": {"metadata": {"annotations": {"x": "y"}}},
        "finalizer": {"metadata": {"finalizers": ["x.example/y"]}},
    }

    def test_repairs_bring_no_right_to_read_secrets_or_to_start_pods(self, job):
        assert can_i(job.cluster, *NEVER) == ["no\n"] * 4

    def test_operator_may_cordon_and_uncordon_a_node(self, job):
        assert " cordoned" in job.kubectl(AS_OPERATOR, "cordon", NODE)
        assert " uncordoned" in job.kubectl(AS_OPERATOR, "uncordon", NODE)

    @pytest.mark.parametrize(
        ("verb", "value"),
        [
            ("label", "x=y"),
            ("annotate", "x=y"),
            ("taint", "x=y:NoExecute"),
            ("taint", "fusebox.dev/unreachable=true:NoExecute"),
        ],
    )
    def test_operator_may_not_change_anything_else_of_a_node(self, job, verb, value):
        assert "denied request: the operator may" in try_as_operator(job, verb, "node", NODE, value).stderr

    def test_operator_may_mark_a_pod_as_the_target_of_a_disruption(self, job):
        mark = {"type": "DisruptionTarget", "status": "True", "reason": "FuseboxRemediation"}
        done = try_as_operator(job, *patch_status(POD, {"status": {"conditions": [mark]}}))
        assert done.returncode == 0, done.stderr

    @pytest.mark.parametrize(
        ("containers", "before", "after", "allowed"),
        [
            ("True", ("True", None), ("False", "FuseboxPodSilent"), True),
            ("True", ("True", None), ("False", "Other"), False),
            ("True", ("False", "Other"), ("False", "FuseboxPodSilent"), False),
            ("True", ("False", "FuseboxCheckFailed"), ("True", None), True),
            ("True", ("False", "Other"), ("True", None), False),
            ("False", ("False", "FuseboxCheckFailed"), ("True", None), False),
        ],
    )
    def test_operator_may_only_mark_a_ready_pod_and_withdraw_that_mark(self, job, containers, before, after, allowed):
        def ready(status, reason, *others):
            conditions = [{"type": "Ready", "status": status, "reason": reason}, *others]
            return patch_status("pod/unplaced", {"status": {"conditions": conditions}})

        # A pod that is never scheduled has no kubelet that would restore its conditions.
        job.apply([manifest("v1", "Pod", "unplaced", **template(STAY, {}, schedulerName="none")["spec"])])
        job.kubectl(*ready(*before, {"type": "ContainersReady", "status": containers}))

        done = try_as_operator(job, *ready(*after))
        assert (done.returncode == 0, "denied request: the operator may" in done.stderr) == (allowed, not allowed)

    @pytest.mark.parametrize("phase", ["Running", "Pending"])
    def test_operator_may_mark_a_terminating_pod_as_failed_but_not_as_succeeded(self, job, phase):
        stuck = f"pod/{phase.lower()}"
        # No kubelet ends a pod on a missing node, and the garbage collector leaves it for 40 s.
        job.apply([manifest("v1", "Pod", phase.lower(), **template(STAY, {}, nodeName="missing")["spec"])])
        job.kubectl(*patch_status(stuck, {"status": {"phase": phase}}))
        job.kubectl("delete", stuck, "--wait=false")

        failed = try_as_operator(job, *patch_status(stuck, {"status": {"phase": "Failed"}}))
        succeeded = try_as_operator(job, *patch_status(stuck, {"status": {"phase": "Succeeded"}}))
        assert failed.returncode == 0, failed.stderr
        assert "denied request: the operator may change" in succeeded.stderr

    @pytest.mark.parametrize("change", OTHER_STATUS_CHANGES)
    def test_operator_may_not_change_anything_else_through_the_status_of_a_pod(self, job, change):
        done = try_as_operator(job, *patch_status(POD, self.OTHER_STATUS_CHANGES[change]))
        assert "denied request: the operator may change" in done.stderr
