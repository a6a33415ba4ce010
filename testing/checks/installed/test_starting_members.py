"""A hand-written FailureGroup repairs a service of three members, one of which is starting or cannot start."""

import json

import pytest
from driver.manifests import INJECT, PATIENT, failure_group, manifest, template, true_condition

pytestmark = pytest.mark.usefixtures("injection")
MEMBERS = ["store-0", "store-1", "store-2"]
# Files in the member's folder steer it. It answers its check and its readiness probe while `healthz` exists.
SERVER = """
trap exit TERM
cd "/data/$HOSTNAME"
echo starts
while [ -e loading ]; do sleep 0.5; done
[ ! -e damaged ] || exit 1
: >healthz
echo serves
busybox httpd -f -p 8080 &
wait
"""
HEALTH = {"httpGet": {"port": 8080, "path": "/healthz"}}


class Service:
    """It has a disruption budget of two pods, ten minutes to start, and one repair an hour."""

    def __init__(self, job, install=None, init_script=None, **repairs):
        self.job, self.data = job, job.folder / "data"
        for member in MEMBERS:
            (self.data / member).mkdir(parents=True)
        volumes = [{"name": "data", "hostPath": {"path": str(self.data)}}]
        pod = template(SERVER, INJECT | {"app": "store"}, volumes=volumes)
        pod["spec"]["containers"][0] |= {
            "volumeMounts": [{"name": "data", "mountPath": "/data"}],
            "startupProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1, "failureThreshold": 600},
            "readinessProbe": HEALTH | {"periodSeconds": 1, "timeoutSeconds": 10},
        }
        if init_script:
            volumes.append({"name": "settings", "emptyDir": {}})
            (prepare,) = template(init_script, {})["spec"]["containers"]
            prepare |= {"name": "prepare", "volumeMounts": [{"name": "settings", "mountPath": "/settings"}]}
            pod["spec"] |= {"initContainers": [prepare], "volumes": volumes}
        selector = {"matchLabels": {"app": "store"}}
        check = HEALTH | {"timeoutMilliseconds": 1000, "failureThreshold": 10}
        remediation = {"mode": "Enforce", "patienceSeconds": 3, "minIntervalSeconds": 3600} | repairs
        servers = {"replicas": len(MEMBERS), "podManagementPolicy": "Parallel", "selector": selector, "template": pod}
        (install or job.apply)(
            [
                failure_group("store", detection=PATIENT | {"application": check}, remediation=remediation),
                manifest("policy/v1", "PodDisruptionBudget", "store", selector=selector, minAvailable=2),
                manifest("apps/v1", "StatefulSet", "store", **servers),
            ]
        )
        self.until_whole()
        job.cluster.until_warm()

    def until_whole(self):
        def is_whole():
            (budget,) = self.job.items("policy/v1", "poddisruptionbudgets")
            return budget["status"]["disruptionsAllowed"] == 1 and self.job.group_is("Ready", len(MEMBERS))

        self.job.until("three ready members", is_whole)

    def file(self, member, name):
        return self.data / member / name

    def said(self, member, word):
        return self.job.logs.lines(word, pod=member, container="program")

    def replace_by_loading_pod(self, member):
        old = self.job.pod(member)["metadata"]["uid"]
        self.file(member, "loading").touch()
        self.job.evict(member)
        self.job.until("the new pod's server", lambda: self.said(member, "starts")[-1].uid != old)

    def repairs(self):
        return [(each["action"], each["uid"]) for each in self.job.status().get("repairs", {}).get("actions", [])]

    def until_all_agents_share_an_epoch(self):
        """Returns a status that the operator has composed after this call began."""
        group = self.job.group()
        self.job.patch_group(remediation={"maxActions": group["spec"]["remediation"]["maxActions"] + 1})

        def current():
            status = self.job.status()
            is_new = status["observedGeneration"] > group["metadata"]["generation"]
            return is_new and status["fuse"] == "Intact" and status["members"]["reporting"] == len(MEMBERS) and status

        return self.job.until("an intact epoch with all agents", current)


def ready(status):
    return next(each for each in status["conditions"] if each["type"] == "Ready")


def test_member_that_cannot_start_after_its_restart_is_evicted_and_is_missed_until_its_replacement_serves(job):
    service, member = Service(job), "store-1"
    uid = job.pod(member)["metadata"]["uid"]

    def assert_is_missed():
        status = service.until_all_agents_share_an_epoch()
        assert (ready(status)["status"], status["members"]["healthy"]) == ("False", 2)
        assert member in ready(status)["message"]
        assert not any(true_condition(change.object, "Ready") for change in job.history[failed:])

    service.file(member, "damaged").touch()
    service.file(member, "healthz").unlink()
    job.until("the failure", lambda: job.history[-1].object["status"].get("suspects"))
    failed = len(job.history) - 1
    job.until("a new pod after the crash loop", lambda: service.said(member, "starts")[-1].uid != uid)
    service.file(member, "loading").touch()
    assert_is_missed()
    assert service.repairs() == [("Evict", uid), ("Restart", uid)]

    service.file(member, "damaged").unlink()
    service.file(member, "loading").unlink()
    service.until_whole()


def test_pod_whose_init_container_cannot_run_twice_comes_back_and_the_used_up_budget_fails_no_helm_upgrade(job):
    chart, member = job.folder / "chart", "store-1"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: store, version: 1.0.0}")

    def deploy(manifests, *options):
        for each in manifests:
            (chart / "templates" / f"{each['kind']}.yaml").write_text(json.dumps(each))
        job.cluster.output("helm", "upgrade", "--install", "store", str(chart), "--namespace", job.namespace, *options)

    service = Service(job, deploy, "busybox ln -s /etc/hosts /settings/hosts", maxActions=1)
    uid = job.pod(member)["metadata"]["uid"]

    service.file(member, "healthz").unlink()
    job.until("the new pod's server", lambda: service.said(member, "serves")[-1].uid != uid)
    service.until_whole()
    assert service.repairs() == [("Evict", uid), ("Restart", uid)]
    reasons = {each["type"]: each["reason"] for each in job.status()["conditions"]}
    assert (reasons["RemediationAllowed"], reasons["Stalled"]) == ("BudgetExhausted", "NotStalled")

    fix = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "fix"}}
    deploy([fix], "--wait", "--timeout=120s", "--rollback-on-failure")
    assert "fix" in [each["metadata"]["name"] for each in job.items("v1", "configmaps")]


def test_running_member_that_fails_its_check_is_restarted_only_after_a_loading_member_serves(job):
    service, failing, loading = Service(job), "store-1", "store-2"
    uid = job.pod(failing)["metadata"]["uid"]

    def is_held_back():
        obstacles = {each["podName"]: each.get("blockedBy") for each in job.status().get("suspects", [])}
        return obstacles.get(failing) == "OtherMemberStarting" and not true_condition(job.pod(failing), "Ready")

    service.replace_by_loading_pod(loading)
    service.until_all_agents_share_an_epoch()
    service.file(failing, "healthz").unlink()
    job.until("the operator's decision", lambda: is_held_back() or service.repairs())
    assert service.repairs() == []
    assert ready(job.status())["status"] == "False"

    service.file(loading, "loading").unlink()
    job.until("the restart", lambda: len(service.said(failing, "serves")) == 2)
    service.until_whole()
    assert service.said(loading, "serves")[-1].at < service.said(failing, "starts")[1].at
    assert service.repairs() == [("Restart", uid)]
    restarts = {pod["metadata"]["name"]: pod["status"]["containerStatuses"][0]["restartCount"] for pod in job.pods()}
    assert restarts == {"store-0": 0, failing: 1, loading: 0}
