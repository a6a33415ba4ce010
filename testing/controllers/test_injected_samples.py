"""Every sample runs after kubectl fusebox inject. The cases use the cluster and the chart that are there, if any.

To run them on Kubernetes 1.33, which has no injection by label, first: ./fusebox cluster up --kubernetes FOLDER
"""

import re
import uuid
from pathlib import Path

import pytest
import yaml
from cluster_client import ClusterClient, until

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).resolve().parents[2] / "deploy/samples"
# A sample without a group, such as Kueue's urgent job, has nothing to form.
WORKLOADS = sorted(
    str(file.relative_to(SAMPLES))
    for file in SAMPLES.rglob("*.yaml")
    if "containers:" in (text := file.read_text()) and "fusebox.dev/" in text
)
CONTROLLERS = {"JobSet": "jobset", "LeaderWorkerSet": "lws", "TrainJob": "trainjob", "PyTorchJob": "pytorchjob"}


@pytest.fixture(scope="module")
def client(root, cluster):
    kube = ClusterClient(root, cluster)
    kube.output("./fusebox", "cluster", "pytorch")
    had_chart = "namespace/fusebox-system" in kube.namespaces()
    if not had_chart:
        kube.install("--set=replicas=1,crds.keep=false")
    yield kube
    if not had_chart:
        kube.uninstall()
        kube.kubectl("delete", "namespace", "fusebox-system")


@pytest.fixture
def namespace(client):
    name = f"inject-{uuid.uuid4().hex[:6]}"
    client.kubectl("create", "namespace", name)
    yield name
    print(client.kubectl("-n", name, "get", "fgrp,pods,events"))
    client.kubectl("delete", "namespace", name, "--wait=false")


def for_this_cluster(manifest, namespace):
    """Moves the sample into the namespace. The cluster has no GPU and no image busybox, and the job skips Kueue."""
    for each in yaml.safe_load_all(manifest):
        if each["kind"] == "Namespace":
            manifest = re.sub(rf"(?m)^(  name(space)?: ){each['metadata']['name']}$", rf"\1{namespace}", manifest)
    manifest = re.sub(r"image: busybox:.*", "image: pytorch.test/pytorch:cpu", manifest)
    return re.sub(r".*(limits: \{nvidia.com/gpu|kueue.x-k8s.io/queue-name).*\n", "", manifest)


def formed_pods(client, namespace):
    """The pods, once all of them run and are healthy members of one intact group."""
    items = client.get("-n", namespace, "fgrp,pods")["items"]
    pods = [each for each in items if each["kind"] == "Pod"]
    statuses = [each.get("status", {}) for each in items if each["kind"] == "FailureGroup"]
    groups = [(status.get("fuse"), status.get("members", {}).get("healthy")) for status in statuses]
    containers = [each for pod in pods for each in pod["status"].get("containerStatuses", [{}])]
    return groups == [("Intact", len(pods))] and all(each.get("started") for each in containers) and pods


@pytest.mark.parametrize("sample", WORKLOADS)
def test_pods_start_and_form_their_group_and_a_second_inject_changes_nothing(
    client, namespace, kubectl_fusebox, sample
):
    inject = [str(kubectl_fusebox), "inject", "-n", namespace, "-f"]
    injected = client.output(*inject, str(SAMPLES / sample))
    assert client.output(*inject, "-", stdin=injected) == injected

    kinds = {each["kind"] for each in yaml.safe_load_all(injected)}
    for kind in kinds & CONTROLLERS.keys():
        client.output("./fusebox", "cluster", "up", "--controllers", CONTROLLERS[kind])
    if "ConfigMap" not in kinds:
        client.kubectl("-n", namespace, "create", "configmap", "train", f"--from-file={SAMPLES}/tutorial/train.py")
    client.kubectl("-n", namespace, "apply", "-f", "-", stdin=for_this_cluster(injected, namespace))

    for pod in until("the group to form", lambda: formed_pods(client, namespace)):
        assert [each["name"] for each in pod["spec"]["initContainers"]].count("fusebox-agent") == 1
        wrappers = str(pod["spec"]["containers"][0].get("command")).count("fusebox-run")
        assert wrappers == (sample != "trainer.yaml")
