"""What a user of the cluster relies on: pods run, find each other by name, and are reached by kubectl."""

import pytest
from cluster_driver import IMAGE, ON_HOST, SILENCE_SECONDS, answers, eventually, in_node, request

pytestmark = pytest.mark.cluster_lifecycle


def container(name, script, **more):
    return {"name": name, "image": IMAGE, "imagePullPolicy": "Never", "command": ["sh", "-c", script], **more}


def test_pods_reach_each_other_on_one_node_and_across_nodes(driver, pods):
    one, two, three = pods
    assert answers(driver.in_pod(one), two.address)
    assert answers(driver.in_pod(one), three.address)
    assert answers(driver.in_pod(three), one.address)


def test_host_and_every_node_reach_a_pod(pods):
    for network in (ON_HOST, in_node("node1"), in_node("node2")):
        assert answers(network, pods[0].address)


def test_kubectl_exec_and_logs_work_on_a_running_pod(driver, pods):
    assert driver.kubectl("exec", "one", "--", "cat", "/index.html") == "one\n"
    assert driver.kubectl("logs", "one", "--tail=1").strip().isdigit()


def test_service_name_resolves_in_a_pod_and_its_address_answers(driver, pods):
    driver.apply("Service", "counter", {"selector": {"app": "counter"}, "ports": [{"port": 80, "targetPort": 8080}]})
    try:
        address = driver.kubectl("get", "service", "counter", "--output=jsonpath={.spec.clusterIP}")
        look_up = ["exec", "one", "--", "sh", "-c", "nslookup counter.default.svc.cluster.local; exit 0"]
        eventually(lambda: address in driver.kubectl(*look_up), "CoreDNS knows the service")
        network = driver.in_pod(pods[0])
        eventually(lambda: request(network, address, 80, SILENCE_SECONDS) == "answered", "kube-proxy knows the service")
        assert all(answers(network, address, 80) for _ in range(9))
    finally:
        driver.kubectl("delete", "service", "counter")


def test_loaded_image_replaces_an_earlier_image_with_the_same_tag(running):
    for content in ("first", "second"):
        running.cluster("load", running.image(content))
        running.apply("Pod", "reader", {"restartPolicy": "Never", "containers": [container("reader", "cat /content")]})
        try:
            running.wait("pod/reader", "jsonpath={.status.phase}=Succeeded")
            assert running.kubectl("logs", "reader") == content
        finally:
            running.kubectl("delete", "pod", "reader", "--now")


def test_api_server_serves_its_request_metrics(running):
    assert "apiserver_request_total{" in running.kubectl("get", "--raw", "/metrics")


def test_cluster_supports_mutating_admission_policies_and_restarts_in_place(running):
    resources = running.kubectl("api-resources", "--api-group=admissionregistration.k8s.io", "--output=name")
    assert "mutatingadmissionpolicies" in resources
    running.cluster("load", running.image())
    idle = "while :; do sleep 1; done"
    mounts = [{"name": "shared", "mountPath": "/shared"}]
    # The first container fails only once the second runs, so that there is something to restart.
    fails_once = container(
        "fails-once",
        f"[ -e /shared/failed ] && {idle}; until [ -e /shared/started ]; do sleep 1; done;"
        " echo >/shared/failed; exit 88",
        volumeMounts=mounts,
        restartPolicy="Never",
        restartPolicyRules=[{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [88]}}],
    )
    beside = container("beside", f"echo >/shared/started; {idle}", volumeMounts=mounts)
    volumes = [{"name": "shared", "emptyDir": {}}]
    running.apply(
        "Pod", "restarts", {"containers": [fails_once, beside], "volumes": volumes, "terminationGracePeriodSeconds": 0}
    )
    try:
        running.wait("pod/restarts", "jsonpath={.status.containerStatuses[?(@.name=='beside')].restartCount}=1")
    finally:
        running.kubectl("delete", "pod", "restarts", "--now")
