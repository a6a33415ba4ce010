"""The chart, the sample and the images on the embedded cluster. The cases of a class share one installation."""

import json
import re

import pytest
from driver import until
from driver.cluster import TIMEOUT
from driver.manifests import FUSEBOX_API, manifest

pytestmark = pytest.mark.long

DEMO = "--namespace=fusebox-demo"


def pods_told(cluster, event):
    """The sample's pods whose application has logged that event."""
    options = ["--container=app", "--prefix", "--tail=-1", "--max-log-requests=20"]
    lines = cluster.kubectl(DEMO, "logs", "--selector=app=trainer", *options).splitlines()
    return {line.split()[0] for line in lines if f" told {event} " in line}


def sample_group(cluster):
    return cluster.get(DEMO, "fgrp/trainer")


def pauses(cluster):
    return sample_group(cluster)["spec"]["remediation"]["pauseRequests"]


@pytest.fixture(scope="class")
def sample(cluster, empty_cluster):
    """The operator and the sample run, both in namespaces that demand restricted pods."""
    cluster.kubectl("create", "namespace", "fusebox-system")
    cluster.kubectl("label", "namespace", "fusebox-system", "pod-security.kubernetes.io/enforce=restricted")
    cluster.install()
    cluster.start_sample()
    until("six applications to log fuse-intact", lambda: len(pods_told(cluster, "fuse-intact")) == 6)


@pytest.mark.usefixtures("sample")
class TestDefaultInstallation:
    def test_all_six_applications_of_the_sample_are_told_that_the_fuse_is_intact(self, cluster):
        assert len(pods_told(cluster, "fuse-intact")) == 6

    def test_plugin_finds_the_cluster_ready(self, cluster):
        assert "ok       an operator that is ready" in cluster.kubectl("fusebox", "check")

    def test_plugin_shows_six_agents_that_each_see_six_healthy_members(self, cluster):
        def healthy_rows():
            return re.findall(r"^trainer-\S+ +6 +0 +0$", cluster.kubectl("fusebox", "matrix", "trainer", DEMO), re.M)

        until("six agents that see six healthy members", lambda: len(healthy_rows()) == 6)

    def test_plugin_shows_the_status_and_the_history_of_the_group(self, cluster):
        assert "trainer" in cluster.kubectl("fusebox", "status")
        assert "whether repairs are allowed now" in cluster.kubectl("fusebox", "why", "trainer", DEMO)

    def test_plugin_pauses_and_resumes_the_named_group(self, cluster):
        cluster.kubectl("fusebox", "pause", "trainer", DEMO, "--reason", 'Kim "looks"')
        paused = pauses(cluster)
        cluster.kubectl("fusebox", "resume", "trainer", DEMO)
        assert (paused, pauses(cluster)) == (['Kim "looks"'], [])

    def test_plugin_pauses_all_groups_once_and_resumes_them_without_ending_a_stall(self, cluster):
        cluster.kubectl(DEMO, "annotate", "--overwrite", "fgrp/trainer", "fusebox.dev/resume=before")
        cluster.kubectl("fusebox", "pause", "--all", "--reason", "an upgrade")
        cluster.kubectl("fusebox", "pause", "--all", "--reason", "an upgrade")
        paused = sample_group(cluster)
        cluster.kubectl("fusebox", "resume", "--all")
        assert paused["spec"]["remediation"]["pauseRequests"] == ["an upgrade"]
        assert "fusebox-pause" in [entry["manager"] for entry in paused["metadata"]["managedFields"]]
        assert pauses(cluster) == []
        assert sample_group(cluster)["metadata"]["annotations"]["fusebox.dev/resume"] == "before"

    def test_snippet_of_the_config_map_adds_the_agent_to_a_deployment(self, cluster):
        cluster.kubectl(DEMO, "create", "deployment", "plain", "--image=app", "--replicas=0")
        snippet = cluster.get("-n", "fusebox-system", "configmap/fusebox-sidecar")["data"]["sidecar.yaml"]
        cluster.kubectl(DEMO, "patch", "deployment/plain", "--patch", snippet)
        (agent,) = cluster.get(DEMO, "deployment/plain")["spec"]["template"]["spec"]["initContainers"]
        assert agent["name"] == "fusebox-agent"

    def test_group_without_a_selector_is_refused_with_the_name_of_the_field(self, cluster):
        done = cluster.run(
            "kubectl",
            DEMO,
            "apply",
            "-f",
            "-",
            stdin=json.dumps(manifest(FUSEBOX_API, "FailureGroup", "bad", minMembers=2)),
        )
        assert done.returncode != 0
        assert "spec.selector" in done.stderr


@pytest.mark.usefixtures("sample")
@pytest.mark.rotating("set-ups", cases=3)
def test_group_keeps_its_epoch_through_upgrades_and_a_reinstallation(cluster):
    def epoch_once_intact():
        cluster.kubectl(DEMO, "wait", "fgrp/trainer", "--for=condition=FuseIntact", TIMEOUT)
        return sample_group(cluster)["status"]["epoch"]

    epoch = epoch_once_intact()
    cluster.kubectl("-n", "fusebox-system", "scale", "deployment/fusebox-operator", "--replicas=0")
    cluster.install("--force-conflicts")
    assert cluster.get("-n", "fusebox-system", "deployment/fusebox-operator")["spec"]["replicas"] == 2

    cluster.install("--set=resources.requests.cpu=60m,metrics.enabled=false")
    assert epoch_once_intact() == epoch

    cluster.uninstall()
    assert sample_group(cluster)["status"]["epoch"] == epoch

    cluster.install()
    assert epoch_once_intact() == epoch
    assert pods_told(cluster, "fuse-burnt") == set()
