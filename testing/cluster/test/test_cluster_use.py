"""What a user of the cluster relies on: pods run, find each other by name, and are reached by kubectl."""

import pytest
from counting_pods import ON_HOST, SILENCE_SECONDS, answers, request
from driver import until
from driver.host import in_node
from driver.manifests import IMAGE

pytestmark = pytest.mark.long


def container(name, script, **more):
    return {"name": name, "image": IMAGE, "imagePullPolicy": "Never", "command": ["sh", "-c", script], **more}


def test_pods_reach_each_other_on_one_node_and_across_nodes(counting, pods):
    one, two, three = pods
    assert answers(counting.in_pod(one), two.address)
    assert answers(counting.in_pod(one), three.address)
    assert answers(counting.in_pod(three), one.address)


def test_host_and_every_node_reach_a_pod(pods):
    for network in (ON_HOST, in_node("node1"), in_node("node2")):
        assert answers(network, pods[0].address)


def test_kubectl_exec_and_logs_work_on_a_running_pod(counting, pods):
    assert counting.kubectl("exec", "one", "--", "cat", "/index.html") == "one\n"
    assert counting.kubectl("logs", "one", "--tail=1").strip().isdigit()


def test_service_name_resolves_in_a_pod_and_its_address_answers(counting, pods):
    counting.create("Service", "counter", {"selector": {"app": "counter"}, "ports": [{"port": 80, "targetPort": 8080}]})
    try:
        address = counting.kubectl("get", "service", "counter", "--output=jsonpath={.spec.clusterIP}")
        look_up = ["exec", "one", "--", "sh", "-c", "nslookup counter.default.svc.cluster.local; exit 0"]
        until("CoreDNS knows the service", lambda: address in counting.kubectl(*look_up))
        network = counting.in_pod(pods[0])
        until("kube-proxy knows the service", lambda: request(network, address, 80, SILENCE_SECONDS) == "answered")
        assert all(answers(network, address, 80) for _ in range(9))
    finally:
        counting.kubectl("delete", "service", "counter")


def test_loaded_image_replaces_an_earlier_image_with_the_same_tag(running):
    for content in ("first", "second"):
        running.control("load", running.image(content))
        running.create("Pod", "reader", {"restartPolicy": "Never", "containers": [container("reader", "cat /content")]})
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
    running.control("load", running.image())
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
    running.create(
        "Pod", "restarts", {"containers": [fails_once, beside], "volumes": volumes, "terminationGracePeriodSeconds": 0}
    )
    try:
        running.wait("pod/restarts", "jsonpath={.status.containerStatuses[?(@.name=='beside')].restartCount}=1")
    finally:
        running.kubectl("delete", "pod", "restarts", "--now")
