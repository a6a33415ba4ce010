"""The chart, the sample and the images on the embedded cluster. The cases of a class share one installation."""

import json
import re

import pytest
from cluster_client import TIMEOUT, ClusterClient, failure_group, until

pytestmark = pytest.mark.long

DEMO = "--namespace=fusebox-demo"
AS_OPERATOR = "--as=system:serviceaccount:fusebox-system:fusebox-operator"
TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
APP = {"name": "app", "image": "app"}


def pods_told(kube, event):
    """The sample's pods whose application has logged that event."""
    options = ["--container=app", "--prefix", "--tail=-1", "--max-log-requests=20"]
    lines = kube.kubectl(DEMO, "logs", "--selector=app=trainer", *options).splitlines()
    return {line.split()[0] for line in lines if f" told {event} " in line}


def sample_group(kube):
    return kube.get(DEMO, "fgrp/trainer")


def pauses(kube):
    return sample_group(kube)["spec"]["remediation"]["pauseRequests"]


@pytest.fixture(scope="class")
def sample(kube):
    """The operator and the sample run, both in namespaces that demand restricted pods."""
    kube.kubectl("create", "namespace", "fusebox-system")
    kube.kubectl("label", "namespace", "fusebox-system", "pod-security.kubernetes.io/enforce=restricted")
    kube.install()
    kube.start_sample()
    until("six applications to log fuse-intact", lambda: len(pods_told(kube, "fuse-intact")) == 6)


@pytest.mark.usefixtures("sample")
class TestDefaultInstallation:
    def test_all_six_applications_of_the_sample_are_told_that_the_fuse_is_intact(self, kube):
        assert len(pods_told(kube, "fuse-intact")) == 6

    @pytest.mark.parametrize(
        "request_",
        [
            "get secrets",
            "create pods",
            "delete pods",
            "create pods --subresource=eviction",
            "patch nodes",
            "patch jobs",
            "create failuregroupprofiles",
        ],
    )
    def test_operator_lacks_the_right(self, kube, request_):
        assert kube.run("kubectl", "auth", "can-i", *request_.split(), AS_OPERATOR, "-A").stdout.strip() == "no"

    def test_plugin_finds_the_cluster_ready(self, kube):
        assert "ok       an operator that is ready" in kube.kubectl("fusebox", "check")

    def test_plugin_shows_six_agents_that_each_see_six_healthy_members(self, kube):
        def healthy_rows():
            return re.findall(r"^trainer-\S+ +6 +0 +0$", kube.kubectl("fusebox", "matrix", "trainer", DEMO), re.M)

        until("six agents that see six healthy members", lambda: len(healthy_rows()) == 6)

    def test_plugin_shows_the_status_and_the_history_of_the_group(self, kube):
        assert "trainer" in kube.kubectl("fusebox", "status")
        assert "whether repairs are allowed now" in kube.kubectl("fusebox", "why", "trainer", DEMO)

    def test_plugin_pauses_and_resumes_the_named_group(self, kube):
        kube.kubectl("fusebox", "pause", "trainer", DEMO, "--reason", 'Kim "looks"')
        paused = pauses(kube)
        kube.kubectl("fusebox", "resume", "trainer", DEMO)
        assert (paused, pauses(kube)) == (['Kim "looks"'], [])

    def test_plugin_pauses_all_groups_once_and_resumes_them_without_ending_a_stall(self, kube):
        kube.kubectl(DEMO, "annotate", "--overwrite", "fgrp/trainer", "fusebox.dev/resume=before")
        kube.kubectl("fusebox", "pause", "--all", "--reason", "an upgrade")
        kube.kubectl("fusebox", "pause", "--all", "--reason", "an upgrade")
        paused = sample_group(kube)
        kube.kubectl("fusebox", "resume", "--all")
        assert paused["spec"]["remediation"]["pauseRequests"] == ["an upgrade"]
        assert "fusebox-pause" in [entry["manager"] for entry in paused["metadata"]["managedFields"]]
        assert pauses(kube) == []
        assert sample_group(kube)["metadata"]["annotations"]["fusebox.dev/resume"] == "before"

    def test_snippet_of_the_config_map_adds_the_agent_to_a_deployment(self, kube):
        kube.kubectl(DEMO, "create", "deployment", "plain", "--image=app", "--replicas=0")
        snippet = kube.get("-n", "fusebox-system", "configmap/fusebox-sidecar")["data"]["sidecar.yaml"]
        kube.kubectl(DEMO, "patch", "deployment/plain", "--patch", snippet)
        (agent,) = kube.get(DEMO, "deployment/plain")["spec"]["template"]["spec"]["initContainers"]
        assert agent["name"] == "fusebox-agent"

    def test_group_without_a_selector_is_refused_with_the_name_of_the_field(self, kube):
        done = kube.run("kubectl", DEMO, "apply", "-f", "-", stdin=json.dumps(failure_group("bad", minMembers=2)))
        assert done.returncode != 0
        assert "spec.selector" in done.stderr


def admitted_pod(kube, spec, annotations=None):
    """The spec of a pod with the label fusebox.dev/inject, as the API server would store it."""
    metadata = {"name": "try", "labels": {"fusebox.dev/inject": "true"}, "annotations": annotations}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [APP]} | spec}
    created = kube.kubectl(
        "create", "-n", "default", "--dry-run=server", "-f", "-", "-o", "json", stdin=json.dumps(pod)
    )
    return json.loads(created)["spec"]


def mounts(container):
    return {mount["mountPath"]: mount["name"] for mount in container.get("volumeMounts", [])}


@pytest.fixture(scope="class")
def injection(kube):
    if kube.minor_version() < 36:
        pytest.skip("injection by label needs Kubernetes 1.36")
    kube.install()
    until("the API server to load the injection policy", lambda: "initContainers" in admitted_pod(kube, {}))


@pytest.mark.usefixtures("injection")
class TestInjection:
    GETS_THE_AGENT = {
        "plain": {},
        "pod-level-resources": {
            "resources": {"requests": {"cpu": 1, "memory": "1Gi"}, "limits": {"cpu": 2, "memory": "1Gi"}},
            "containers": [APP | {"resources": {"requests": {"cpu": "1", "memory": "1Gi"}}}],
        },
        "volumes-of-a-snippet": {
            "containers": [APP | {"volumeMounts": [{"name": "fusebox-files", "mountPath": "/var/run/fusebox"}]}],
            "volumes": [{"name": "fusebox-state", "emptyDir": {}}, {"name": "fusebox-files", "emptyDir": {}}],
        },
    }
    GETS_NO_AGENT = {
        "own-agent": ({"containers": [{"name": "fusebox-agent", "image": "agent"}]}, None),
        "windows": ({"os": {"name": "windows"}}, None),
        "windows-nodes": ({"nodeSelector": {"kubernetes.io/os": "windows"}}, None),
        "static-pod": ({"nodeName": "none"}, {"kubernetes.io/config.mirror": "x"}),
    }

    @pytest.mark.parametrize("kind", GETS_THE_AGENT)
    def test_labelled_pod_gets_the_agent_and_its_files(self, kube, kind):
        pod = admitted_pod(kube, self.GETS_THE_AGENT[kind])
        assert [container["name"] for container in pod["initContainers"]] == ["fusebox-agent"]
        assert "/var/run/fusebox" in mounts(pod["containers"][0])

    def test_injected_agent_does_not_get_the_api_token_of_the_application(self, kube):
        pod = admitted_pod(kube, {})
        token = mounts(pod["containers"][0])[TOKEN_PATH]
        assert token.startswith("kube-api-access")
        assert token not in mounts(pod["initContainers"][0]).values()

    @pytest.mark.parametrize("kind", GETS_NO_AGENT)
    def test_labelled_pod_that_cannot_take_the_agent_stays_as_it_is(self, kube, kind):
        pod = admitted_pod(kube, *self.GETS_NO_AGENT[kind])
        assert "initContainers" not in pod
        assert "/var/run/fusebox" not in mounts(pod["containers"][0])


def try_as_operator(kube, *words):
    """Sends a change with the operator's account. The API server checks it, and stores nothing."""
    return kube.run("kubectl", AS_OPERATOR, DEMO, *words, "--dry-run=server")


def patch_status(pod, patch):
    return ["patch", pod, "--subresource=status", "--patch", json.dumps(patch)]


@pytest.fixture(scope="class")
def targets(kube, sample):
    """A node and a pod, once the operator has the rights to repair them and the policies restrict those rights."""
    kube.install("--set=nodeActions.enabled=true,podActions.enabled=true")
    # kubectl reads the status before it patches it.
    kube.kubectl(DEMO, "create", "role", "reader", "--verb=get", "--resource=pods/status")
    account = "--serviceaccount=fusebox-system:fusebox-operator"
    kube.kubectl(DEMO, "create", "rolebinding", "reader", "--role=reader", account)
    node = kube.get("nodes")["items"][0]["metadata"]["name"]
    pod = kube.kubectl(DEMO, "get", "pods", "--selector=app=trainer", "--output=name").split()[0]
    for probe in (["label", "node", node, "probe=yes"], patch_status(pod, {"status": {"reason": "Probe"}})):
        until("the policies", lambda probe=probe: "denied request" in try_as_operator(kube, *probe).stderr)
    return {"node": node, "pod": pod}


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

    def test_operator_may_cordon_and_uncordon_a_node(self, kube, targets):
        assert " cordoned" in kube.kubectl(AS_OPERATOR, "cordon", targets["node"])
        assert " uncordoned" in kube.kubectl(AS_OPERATOR, "uncordon", targets["node"])

    @pytest.mark.parametrize(("verb", "value"), [("label", "x=y"), ("annotate", "x=y"), ("taint", "x=y:NoExecute")])
    def test_operator_may_not_change_anything_else_of_a_node(self, kube, targets, verb, value):
        assert "denied request: the operator may" in try_as_operator(kube, verb, "node", targets["node"], value).stderr

    def test_operator_may_mark_a_pod_as_the_target_of_a_disruption(self, kube, targets):
        mark = {"type": "DisruptionTarget", "status": "True", "reason": "FuseboxRemediation"}
        done = try_as_operator(kube, *patch_status(targets["pod"], {"status": {"conditions": [mark]}}))
        assert done.returncode == 0, done.stderr

    @pytest.mark.usefixtures("targets")
    def test_operator_may_mark_a_terminating_pod_as_failed_but_not_as_succeeded(self, kube: ClusterClient) -> None:
        # No kubelet ends a pod on a missing node, and the garbage collector leaves it for 40 s.
        spec = kube.get(DEMO, "deployment/trainer")["spec"]["template"]["spec"] | {"nodeName": "missing"}
        kube.apply("fusebox-demo", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stuck"}, "spec": spec})
        kube.kubectl(DEMO, *patch_status("pod/stuck", {"status": {"phase": "Running"}}))
        kube.kubectl(DEMO, "delete", "pod/stuck", "--wait=false")

        failed = try_as_operator(kube, *patch_status("pod/stuck", {"status": {"phase": "Failed"}}))
        succeeded = try_as_operator(kube, *patch_status("pod/stuck", {"status": {"phase": "Succeeded"}}))
        assert failed.returncode == 0, failed.stderr
        assert "denied request: the operator may change" in succeeded.stderr

    @pytest.mark.parametrize("change", OTHER_STATUS_CHANGES)
    def test_operator_may_not_change_anything_else_through_the_status_of_a_pod(self, kube, targets, change):
        done = try_as_operator(kube, *patch_status(targets["pod"], self.OTHER_STATUS_CHANGES[change]))
        assert "denied request: the operator may change" in done.stderr


@pytest.mark.usefixtures("sample")
def test_group_keeps_its_epoch_through_upgrades_and_a_reinstallation(kube):
    def epoch_once_intact():
        kube.kubectl(DEMO, "wait", "fgrp/trainer", "--for=condition=FuseIntact", TIMEOUT)
        return sample_group(kube)["status"]["epoch"]

    epoch = epoch_once_intact()
    kube.kubectl("-n", "fusebox-system", "scale", "deployment/fusebox-operator", "--replicas=0")
    kube.install("--force-conflicts")
    assert kube.get("-n", "fusebox-system", "deployment/fusebox-operator")["spec"]["replicas"] == 2

    kube.install("--set=resources.requests.cpu=60m,metrics.enabled=false")
    assert epoch_once_intact() == epoch

    kube.uninstall()
    assert sample_group(kube)["status"]["epoch"] == epoch

    kube.install()
    assert epoch_once_intact() == epoch
    assert pods_told(kube, "fuse-burnt") == set()
