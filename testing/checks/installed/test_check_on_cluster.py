"""kubectl fusebox check on a real cluster: a protected job, and the faulty set-ups that only a cluster shows."""

import json
import signal

import pytest
import yaml
from checked_workload import check, until_found, until_protected
from driver import ROOT, Cluster, Job, until
from driver.cluster import ONE_OPERATOR
from driver.host import processes_in, send
from driver.manifests import FUSEBOX_API, IMAGE, INJECT, headless_service, manifest, pair_of

pytestmark = pytest.mark.usefixtures("injection")
SETUPS = ROOT / "testing/checks/plugin/faulty-setups"
DEVICE = "nvidia.com/gpu"


def setup(name, **labels):
    """The set-up's workload, with an image that the nodes have. `group` replaces its profile."""
    workload = yaml.safe_load((SETUPS / f"{name}.yaml").read_text(encoding="utf-8"))
    template = workload["spec"]["template"]
    template["metadata"]["labels"] |= {f"fusebox.dev/{key}": value for key, value in labels.items()}
    for container in template["spec"]["containers"]:
        container["image"] = IMAGE
    return workload


def sound_job():
    return setup("unknown-profile", group="training")


def found(job, workload, words):
    return until_found(job.cluster, job.namespace, workload, words)


def protected(job, workload):
    return until_protected(job.cluster, job.namespace, workload)


def as_viewer(job):
    """The option with which kubectl has only the role view in the job's namespace."""
    job.kubectl("create", "rolebinding", "viewer", "--clusterrole=view", "--user=viewer")
    can_list = ["kubectl", "auth", "can-i", "list", "fgrp", "-n", job.namespace, "--as=viewer"]
    until("the viewer's rights", lambda: job.cluster.run(*can_list).returncode == 0)
    return "--as=viewer"


def test_check_finds_an_unknown_profile_and_then_predicts_the_restart_that_follows_a_crash(job, version):
    assert f"ok       injection by label in namespace {job.namespace}" in job.plugin("check")
    job.apply([setup("unknown-profile")])
    assert found(job, "job/train", "FailureGroupProfile").outcomes()["Crash"] == "Unnoticed"
    job.apply([manifest(FUSEBOX_API, "FailureGroupProfile", "patient", extends="training")])
    forecast = protected(job, "job/train").forecast()
    assert (forecast["profile"], forecast["wrappedContainers"]) == ("patient", ["trainer"])
    assert forecast["agentVersions"] == [version]

    pods = [pod["metadata"]["uid"] for pod in job.pods()]

    def programs():
        return [pid for uid in pods for pid in processes_in(uid, "sleep")]

    job.until("both programs", lambda: len(programs()) == 2)
    before = programs()
    send(signal.SIGKILL, before[:1])
    job.until("two new programs in the same pods", lambda: len(set(programs()) - set(before)) == 2)


def test_check_finds_an_autoscaler_in_the_cluster_whose_target_the_agent_shifts(job):
    servers = pair_of("Deployment", "store", "sleep 600", INJECT)
    servers["spec"]["replicas"] = 0
    servers["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "50m"}}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "store"}
    autoscaler = manifest("autoscaling/v2", "HorizontalPodAutoscaler", "store", scaleTargetRef=target, maxReplicas=4)
    job.apply([servers, autoscaler])

    report = job.cluster.run("kubectl", "fusebox", "check", "-n", job.namespace, "deployment/store").stdout

    assert "AutoscalerCountsAgent" in report
    assert "ContainerResource" in report


@pytest.mark.long
@pytest.mark.rotating("set-ups", cases=3)
class TestFaultySetUps:
    def test_namespace_without_injection_is_found_and_inject_helps(self, installed: Cluster, request):
        def delete():
            installed.kubectl("-n", "kube-system", "delete", "job/train", "--ignore-not-found", "--cascade=foreground")

        request.addfinalizer(delete)
        workload = setup("namespace-without-injection")
        refused = installed.run("kubectl", "apply", "-n", "kube-system", "-f-", stdin=json.dumps(workload))
        assert "kubectl fusebox inject" in refused.stderr
        installed.apply("kube-system", setup("namespace-without-injection", run="plain"))
        until_found(installed, "kube-system", "job/train", "kubectl fusebox inject")
        assert "gets no agent" in installed.kubectl("fusebox", "check", "-n", "kube-system")
        delete()
        injected = installed.kubectl("fusebox", "inject", "-n", "kube-system", "-f-", stdin=json.dumps(workload))
        installed.kubectl("apply", "-n", "kube-system", "-f-", stdin=injected)
        until_protected(installed, "kube-system", "job/train")

    def test_pods_from_before_the_labels_are_found_and_deleting_them_helps(self, job):
        unlabelled = setup("labelled-after-start")
        unlabelled["spec"]["template"]["metadata"]["labels"] = {"app": "train"}
        job.apply([unlabelled])
        job.until("two pods", lambda: len(job.pods()) == 2)
        assert check(job.cluster, job.namespace, "sts/train").reasons() == {"NoGroup"}
        job.apply([setup("labelled-after-start")])
        assert "PodsOlderThanLabels" in found(job, "sts/train", "Delete the pods").reasons()
        job.kubectl("delete", "pods", "--all")
        protected(job, "sts/train")

    def test_service_that_hides_unready_pods_is_found_and_publishing_them_helps(self, job):
        job.apply([headless_service("shards"), setup("service-hides-unready-pods")])
        found(job, "sts/shards", "publishNotReadyAddresses")
        job.patch("service/shards", spec={"publishNotReadyAddresses": True})
        protected(job, "sts/shards")
        assert job.group()["metadata"]["annotations"]["fusebox.dev/readiness"] == "group"

    def test_crash_of_the_unwrapped_device_container_is_never_green_and_the_annotation_helps(self, job, request):
        def offer_devices(count):
            patch = json.dumps({"status": {"capacity": {DEVICE: count}, "allocatable": {DEVICE: count}}})
            job.cluster.kubectl("patch", "node/node2", "--subresource=status", "--type=merge", "-p", patch)

        request.addfinalizer(lambda: offer_devices(None))
        offer_devices("4")
        workload = sound_job()
        template = workload["spec"]["template"]
        template["spec"]["containers"][0]["resources"] = {"limits": {DEVICE: 1}}
        # Without a stated rank, kubectl apply would refuse this job.
        template["spec"]["containers"][0]["env"] = [{"name": "RANK", "value": "0"}]
        template["spec"]["containers"].insert(
            0, {"name": "daemon", "image": IMAGE, "command": ["busybox", "tail", "-f", "/dev/null"]}
        )
        job.apply([workload])
        annotation = "kubectl.kubernetes.io/default-container"
        assert "DeviceContainerNotWrapped" in found(job, "job/train", annotation).reasons()
        job.until("an intact group", lambda: job.group_is("Ready", 2))
        send(signal.SIGKILL, job.until("a trainer", lambda: processes_in(job.pods()[0]["metadata"]["uid"], "sleep")))

        job.until("the operator to report the crash", lambda: "DeviceContainerFailed" in str(job.status()))
        assert "DeviceContainerFailed" in check(job.cluster, job.namespace, "job/train").reasons()
        assert "Ready=False DeviceContainerFailed" in job.plugin("status")

        job.kubectl("delete", "job/train", "--cascade=foreground")
        job.until("the group to go", lambda: not job.groups())
        template["metadata"]["annotations"] = {annotation: "trainer"}
        job.apply([workload])
        assert protected(job, "job/train").forecast()["wrappedContainers"] == ["trainer"]

    def test_option_without_a_unit_is_named_in_an_event_and_only_the_unit_brings_the_promise_of_a_save(self, job):
        for name, time in {"wrong": "90", "right": "90s"}.items():
            workload = sound_job()
            workload["metadata"]["name"] = name
            annotations = {"fusebox.dev/run-options": f"--save-within={time}"}
            workload["spec"]["template"]["metadata"]["annotations"] = annotations
            job.apply([workload])
        events = "get", "events", "--field-selector=reason=OptionIgnored"
        job.until("the event", lambda: "with its unit" in job.kubectl(*events))
        job.until("the promise", lambda: "can save" in str(protected(job, "job/right").forecast()))
        assert "can save" not in str(found(job, "job/wrong", "--save-within=90").forecast())

    def test_suspended_job_and_job_of_one_pod_say_why_they_have_no_group(self, job):
        suspended, single = sound_job(), sound_job()
        suspended["spec"]["suspend"] = True
        single["metadata"]["name"] = "single"
        single["spec"] |= {"completions": 1, "parallelism": 1}
        job.apply([suspended, single])
        waiting = check(job.cluster, job.namespace, "train")
        assert (waiting.exit_code, waiting.reasons(), waiting.outcomes()["Crash"]) == (0, {"Suspended"}, "Unknown")
        assert found(job, "single", "pods").reasons() == {"GroupNotCreated"}

    def test_viewer_gets_the_same_forecast_and_is_told_what_it_may_not_see(self, job):
        job.apply([sound_job()])
        forecast = protected(job, "job/train").forecast()
        viewer = as_viewer(job)
        seen = check(job.cluster, job.namespace, "job/train", viewer)
        assert (seen.exit_code, seen.forecast()) == (0, forecast)
        assert any(sentence.startswith("Whether the operator runs") for sentence in seen.report["unknown"])
        assert "unknown  injection by label" in job.plugin("check", viewer)


@pytest.mark.long
@pytest.mark.rotating("set-ups", cases=3)
def test_unattended_without_the_grant_is_found_and_the_grant_helps(empty_cluster, cluster, job: Job):
    cluster.install(ONE_OPERATOR)
    job.apply([setup("unattended-without-grant")])
    assert found(job, "job/train", "unattended.namespaces").outcomes()["LostNode"] != "Replace"
    cluster.install(ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}")
    assert protected(job, "job/train").outcomes()["LostNode"] == "Replace"


@pytest.mark.long
@pytest.mark.rotating("set-ups", cases=3)
def test_unattended_job_is_promised_no_restart_without_probes_and_no_pod_against_a_budget(
    empty_cluster, cluster, job: Job
):
    cluster.install(ONE_OPERATOR, f"--set=unattended.namespaces={{{job.namespace}}}")
    job.apply([setup("unattended-without-grant", run="torchrun")])
    outcomes = protected(job, "job/train").outcomes()
    assert (outcomes["Hang"], outcomes["FrozenPod"]) == ("Unknown", "Replace")
    job.apply([manifest("policy/v1", "PodDisruptionBudget", "all", selector={}, minAvailable=2)])
    assert found(job, "job/train", "PodDisruptionBudget all").outcomes()["FrozenPod"] == "Wait"
