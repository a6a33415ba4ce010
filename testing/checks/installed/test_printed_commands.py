"""Runs the commands of the guides as printed, on the embedded cluster. Each case follows one page."""

import json
import subprocess

import pytest
from driver import until
from driver.cluster import TIMEOUT
from driver.host_pods import host_spec
from driver.manifests import failure_group
from driver.node_marks import MARK, RECORD
from driver.waiting import WAIT_SECONDS
from printed_page import Page, until_prints

pytestmark = [
    pytest.mark.long,
    pytest.mark.rotating("printed commands", cases=3),
    pytest.mark.usefixtures("empty_cluster"),
]

OTHER_WAYS = "docs/reference/other-ways.md"
SNIPPET = "kubectl -n fusebox-system get configmap"
DEPLOYED = "STATUS: deployed"
# A job whose members pass a block around a ring. The file /dev/shm/hang makes one of them read from a dead pipe.
RING = """
import os, socket, time
members, rank = os.environ["FUSEBOX_MEMBERS"].split(","), int(os.environ["FUSEBOX_RANK"])
server = socket.create_server(("", 9000))
while (following := socket.socket()).connect_ex((members[(rank + 1) % len(members)], 9000)):
    time.sleep(0.1)
previous = server.accept()[0]
while True:
    time.sleep(0.2)
    if os.path.exists("/dev/shm/hang"):
        os.unlink("/dev/shm/hang")
        os.read(os.pipe()[0], 1)
    following.sendall(bytes(16384))
    previous.recv(16384, socket.MSG_WAITALL)
"""


def await_rollout(cluster, namespace, deployment):
    cluster.kubectl("-n", namespace, "rollout", "status", f"deployment/{deployment}", TIMEOUT)


def deploy(cluster, name, *command):
    """Creates a Deployment of three pods in the namespace ml, without an agent. It runs this machine's programs."""
    pod = {"metadata": {"labels": {"app": name}}, "spec": host_spec(command, {}) | {"terminationGracePeriodSeconds": 3}}
    spec = {"replicas": 3, "selector": {"matchLabels": {"app": name}}, "template": pod}
    cluster.apply("ml", {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec})


def test_repairs_guide_sets_the_mode_and_grants_the_right(cluster, tmp_path):
    cluster.install()
    assert "missing" not in Page(cluster, "docs/start/install.md").run("kubectl fusebox check")
    page = Page(cluster, "docs/guides/repairs.md")
    cluster.kubectl("create", "namespace", "ml")
    assert "created" in page.apply(tmp_path)
    page.run("kubectl -n ml get events")
    assert "patched" in page.run("kubectl -n ml patch")
    assert DEPLOYED in page.run("helm upgrade")


def test_guides_add_the_agent_and_a_check_to_a_deployment_and_curl_sees_the_check_fail(cluster, tmp_path):
    page, api = Page(cluster, "docs/guides/add-fusebox.md"), Page(cluster, "docs/reference/agent-api.md")
    cluster.install()
    cluster.kubectl("create", "namespace", "ml")
    deploy(cluster, "train", "sh", "-c", "cd /dev/shm; touch healthz; exec /usr/bin/python3 -m http.server 8080")
    assert "patched" in Page(cluster, OTHER_WAYS).run(SNIPPET)
    (agent,) = cluster.get("-n", "ml", "deployment/train")["spec"]["template"]["spec"]["initContainers"]
    actions = [rule["action"] for rule in agent.get("restartPolicyRules", [])]
    assert actions == (["RestartAllContainers"] if cluster.minor_version() >= 36 else [])
    assert "created" in page.apply(tmp_path)
    assert "condition met" in page.run("kubectl -n ml wait")
    await_rollout(cluster, "ml", "train")
    page.await_output("FUSE", page.printed("kubectl -n ml get"))
    checks = Page(cluster, "docs/guides/application-checks.md")
    assert "configured" in checks.apply(tmp_path)
    assert "patched" in Page(cluster, "docs/guides/tuning.md").run("kubectl -n ml patch")

    until_prints(cluster, "kubectl -n ml get pods --no-headers | wc -l", r"\A3\n")
    pod = cluster.kubectl("-n", "ml", "get", "pods", "--output=name").split()[0]
    inside = f"kubectl -n ml exec {pod} -c app -- "
    group = json.loads(api.run("curl http", prefix=inside))
    assert "ml/train" in group.values()
    assert "Burnt" in checks.run("curl -H", prefix=inside)
    until("the next epoch", lambda: json.loads(api.run("curl http", prefix=inside))["epoch"] > group["epoch"])
    until_prints(cluster, f"kubectl -n ml logs {pod} -c app", '/healthz HTTP/1.1" 200')

    follow = ["timeout", str(WAIT_SECONDS), *inside.split(), *api.printed("curl -N http").split()]
    with subprocess.Popen(follow, env=cluster.environment, stdout=subprocess.PIPE, text=True) as stream:
        try:
            assert "event: snapshot\n" in stream.stdout
            cluster.output(*inside.split(), "rm", "/dev/shm/healthz")
            assert "event: fuse-burnt\n" in stream.stdout
            assert any("ApplicationFailed" in line for line in stream.stdout)
        finally:
            stream.terminate()
    checks.await_output("ApplicationFailed", checks.printed("kubectl -n ml get"))


def test_hangs_guide_names_the_hung_member_from_tcp_traffic_and_cost_counts_the_restart(cluster, injection):
    page, inside = Page(cluster, "docs/guides/hangs.md"), "kubectl -n ml exec deploy/trainer -c app -- "
    cluster.install()
    cluster.kubectl("create", "namespace", "ml")
    assert "labeled" in Page(cluster, "docs/guides/add-fusebox.md").run("kubectl label")
    cluster.apply("ml", failure_group("trainer", minMembers=3))
    deploy(cluster, "trainer", "/var/run/fusebox/bin/fusebox-run", "--", "/usr/bin/python3", "-c", RING)
    assert "patched" in Page(cluster, OTHER_WAYS).run("kubectl -n ml patch", GROUP="trainer")
    cluster.kubectl("-n", "ml", "wait", "fgrp/trainer", "--for=condition=ApplicationProgressing", TIMEOUT)
    until_prints(cluster, inside + "cat /var/run/fusebox/trainer/fuse", "Intact")

    cluster.output(*inside.split(), "touch", "/dev/shm/hang")
    page.await_output("members wait", "kubectl fusebox why trainer -n ml")

    cluster.run(*inside.split(), "busybox", "killall", "-9", "python3")
    until_prints(cluster, "kubectl fusebox cost -n ml", r"ml/trainer +[1-9]")


def test_emergency_stop_pauses_with_and_without_the_plugin_and_stops_the_operator(cluster):
    def pauses():
        return cluster.get("-n", "ml", "fgrp/trainer")["spec"]["remediation"]["pauseRequests"]

    page = Page(cluster, "docs/operate/stop.md")
    cluster.install()
    cluster.kubectl("create", "namespace", "ml")
    cluster.apply("ml", failure_group("trainer"))
    assert "trainer" in page.run("kubectl fusebox pause")
    assert len(pauses()) == 1
    assert "trainer" in page.run("kubectl fusebox resume")
    assert pauses() == []
    assert "patched" in page.run("kubectl -n NAMESPACE", NAMESPACE="ml", NAME="trainer")
    assert len(pauses()) == 1
    assert "scaled" in page.run("kubectl -n fusebox-system scale")


@pytest.mark.parametrize("name", ["tenants", "sizing", "upgrade"])
def test_printed_helm_upgrade_leaves_a_ready_operator(cluster, version, name):
    cluster.install()
    assert DEPLOYED in Page(cluster, f"docs/operate/{name}.md").run("helm upgrade fusebox helm/fusebox", TAG=version)
    await_rollout(cluster, "fusebox-system", "fusebox-operator")


def test_uninstall_page_removes_the_operator_its_namespace_the_definition_and_the_marks_of_nodes(cluster):
    page = Page(cluster, "docs/operate/upgrade.md")
    # Without replicas, only the chart's hook can clean the node.
    cluster.install("--set=replicas=0,unattended.namespaces={default}")
    cluster.kubectl("label", "namespace", "fusebox-system", "pod-security.kubernetes.io/enforce=restricted")
    cluster.avoid("node2", "default/train")
    assert cluster.node_marks("node2") >= {MARK, RECORD, "PreferNoSchedule"}
    page.run("helm uninstall")
    assert cluster.node_marks("node2") == set()
    cluster.avoid("node2", "default/train")
    page.run("kubectl get nodes")
    page.run("kubectl annotate nodes")
    assert cluster.node_marks("node2") == set()
    for kind in ("customresourcedefinition", "configmaps", "namespace"):
        page.run(f"kubectl delete {kind}")
    assert "namespace/fusebox-system" not in cluster.namespaces()
    assert "fusebox" not in cluster.kubectl("get", "customresourcedefinitions,clusterroles", "--output=name")


def test_install_page_without_helm_runs_the_sample_without_the_restart_rule(cluster):
    page = Page(cluster, "docs/start/install.md")
    assert "serverside-applied" in page.run("kubectl apply --server-side", prefix="cd deploy; ")
    await_rollout(cluster, "fusebox-system", "fusebox-operator")
    assert "job.batch/ranks created" in page.run("sed")
    cluster.kubectl("-n", "fusebox-run", "wait", "--for=condition=Ready", "failuregroup/ranks", TIMEOUT)
