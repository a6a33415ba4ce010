"""The definition of profiles, and the profile unattended, on a real API server."""

import json

import pytest
import yaml
from admission import Admission
from driver import Cluster, Job, Json, until
from driver.manifests import FUSEBOX_API, GROUP, PATIENT, RUN, STAY, batch_job, manifest

AS_OPERATOR = "--as=system:serviceaccount:fusebox-system:fusebox-operator"
ONE_OPERATOR = "--set=replicas=1"


def profile(spec: str) -> str:
    return json.dumps(manifest(FUSEBOX_API, "FailureGroupProfile", "own", **yaml.safe_load(f"{{{spec}}}")))


def unscheduled_job() -> Json:
    """Its pods get a group, but cost no agents."""
    workload = batch_job("train", 2, STAY, {GROUP: "unattended", RUN: "plain"}, backoffLimit=1)
    workload["spec"]["template"]["spec"]["schedulingGates"] = [{"name": "example.com/never"}]
    return workload


@pytest.mark.parametrize(
    ("spec", "refusal"),
    [
        ("fate: RestartPods, detection: {observersPerMember: 1}", ""),
        ("fate: RestartPods, remediation: {maxActions: 0}", "needs remediation.maxActions"),
        ("extends: other", "Unsupported value"),
        ("extends: training, detection: {heartbeatIntervalMilliseconds: 1000}", ""),
        ("extends: serving, detection: {heartbeatIntervalMilliseconds: 1000}", "must be at least heartbeat"),
        ("detection: {heartbeatIntervalMilliseconds: 1000}", "must be at least heartbeat"),
        ("extends: unattended, detection: {observersPerMember: 1}", "observersPerMember of at least 2"),
        ("extends: unattended, detection: {observersPerMember: 1}, remediation: {nodeAction: None}", ""),
        ("remediation: {nodeAction: RemediationTemplate}", "needs remediationTemplate"),
    ],
)
def test_rules_of_a_profile_apply_to_its_effective_values(installed: Cluster, spec: str, refusal: str) -> None:
    done = installed.run("kubectl", "create", "--dry-run=server", "-f-", stdin=profile(spec))
    assert (done.returncode != 0, refusal in done.stderr) == (bool(refusal), True), done.stderr


def test_profile_with_stored_defaults_gets_extends_only_by_replacing_it(job: Job) -> None:
    stored = """readiness: false, detection: {suspicionTimeoutMilliseconds: 250, unresponsiveTimeoutMilliseconds: 2000},
        remediation: {mode: Observe, podAction: Restart, nodeAction: None, maxActions: 5, minIntervalSeconds: 60}"""
    job.kubectl("create", "-f-", stdin=profile(stored))
    extended = profile("extends: unattended")
    assert "kubectl replace" in job.cluster.run("kubectl", "-n", job.namespace, "apply", "-f-", stdin=extended).stderr
    assert "mode" not in json.loads(job.kubectl("replace", "-f-", "-ojson", stdin=extended))["spec"]["remediation"]


def test_unattended_pod_is_admitted_as_that_of_a_users_profile_without_the_restart_rule(admit: Admission) -> None:
    custom = admit(f"{GROUP}: custom, {RUN}: plain, fusebox.dev/restart-in-place: 'false'")
    assert admit(f"{GROUP}: unattended, {RUN}: plain")["spec"] == custom["spec"]


@pytest.mark.usefixtures("injection")
def test_job_without_the_grant_behaves_as_training_and_is_told_what_defeats_it(job: Job) -> None:
    job.apply([unscheduled_job()])
    warnings = {"UnattendedNotApplied", "EndsAtReplacement"}
    job.until("both warnings", lambda: warnings <= {event["reason"] for event in job.items("v1", "events")})
    job.until("the condition", lambda: "unattended.namespaces" in str(job.status().get("conditions")))
    spec = job.group()["spec"]
    assert spec["detection"].items() >= PATIENT.items()
    assert (spec["remediation"]["mode"], "replace" in spec["remediation"]) == ("Observe", False)
    assert not job.group_is("Stalled")


@pytest.mark.long
@pytest.mark.rotating("set-ups", cases=3)
def test_grant_and_its_withdrawal_reach_an_existing_group(empty_cluster: Cluster, cluster: Cluster, job: Job) -> None:
    def may_delete_pods(namespace: str) -> bool:
        return cluster.run("kubectl", "auth", "can-i", "delete", "pods", AS_OPERATOR, "-n", namespace).returncode == 0

    cluster.install(ONE_OPERATOR)
    job.apply([unscheduled_job()])
    uid = job.group()["metadata"]["uid"]
    upgrade = ["helm", "upgrade", "fusebox", "helm/fusebox", "-nfusebox-system"]
    assert "create namespace absent" in cluster.run(*upgrade, "--set=unattended.namespaces={absent}").stderr

    cluster.install(ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}")
    job.until("the grant", lambda: job.group()["spec"]["remediation"].get("replace"))
    assert (may_delete_pods(job.namespace), may_delete_pods("default")) == (True, False)
    cordon = ["kubectl", AS_OPERATOR, "cordon", "node2", "--dry-run=server"]
    until("the policy", lambda: "only with nodeActions.enabled" in cluster.run(*cordon).stderr)

    cluster.install(ONE_OPERATOR)
    job.until("its withdrawal", lambda: job.group()["spec"]["remediation"]["mode"] == "Observe")
    assert (may_delete_pods(job.namespace), job.group()["metadata"]["uid"]) == (False, uid)
