"""A release's images, chart and manifests work on a cluster."""

import pytest
from driver import until
from driver.cluster import SYSTEM, TIMEOUT
from driver.manifests import one
from release_support import objects_in

pytestmark = pytest.mark.long


@pytest.fixture
def install_chart(release, cluster, empty_cluster, version):
    chart = ["fusebox", release / f"fusebox-{version}.tgz", SYSTEM, "--create-namespace", "--set=replicas=1"]
    return lambda *options: cluster.output("helm", "install", *chart, *options)


@pytest.mark.parametrize("name", ["agent", "operator", "sample"])
def test_image_archive_loads_into_the_nodes_under_its_default_name(release, cluster, version, name):
    assert cluster.control("load", release / f"{name}-image.tar").endswith(f"fusebox/{name}:{version}\n")


def test_chart_archive_installs_becomes_ready_and_passes_the_plugins_check(install_chart, cluster):
    install_chart("--wait", TIMEOUT)
    assert cluster.get(SYSTEM, "deployment/fusebox-operator")["status"]["readyReplicas"] == 1
    assert "operator" in cluster.kubectl("fusebox", "check")


@pytest.mark.rotating("set-ups", cases=3)
def test_operator_is_not_pulled_by_default_when_the_node_lacks_its_image(install_chart, cluster):
    install_chart("--set=image.tag=absent")
    reason = [SYSTEM, "get", "pods", "-o=jsonpath={..waiting.reason}"]
    until("the kubelet to look for the image", lambda: cluster.kubectl(*reason) not in ("", "ContainerCreating"))
    assert cluster.kubectl(*reason) == "ErrImageNeverPull"


@pytest.mark.rotating("set-ups", cases=3)
def test_snippet_adds_an_agent_that_starts_beside_the_sample_application(release, job):
    sample = one(objects_in((release / "trainer.yaml").read_text()), "Deployment")
    sample["spec"]["replicas"] = 0
    del sample["spec"]["template"]["spec"]["initContainers"]
    job.apply([sample])
    job.kubectl("patch", "deployment/trainer", f"--patch-file={release}/sidecar-snippet.yaml")
    job.kubectl("scale", "deployment/trainer", "--replicas=1")
    started = ["get", "pods", "-o=jsonpath={..initContainerStatuses[*].started}"]
    job.until("the agent to pass its startup probe", lambda: job.kubectl(*started) == "true")


def test_plain_manifest_applies_and_its_operator_becomes_ready(release, cluster, empty_cluster):
    cluster.kubectl("apply", "--server-side", f"-f={release}/fusebox.yaml")
    rollout = cluster.kubectl(SYSTEM, "rollout", "status", "deployment/fusebox-operator", TIMEOUT)
    assert "successfully rolled out" in rollout
