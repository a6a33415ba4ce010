"""The label fusebox.dev/inject leaves every pod valid and schedulable, and its workload forms a group."""

import copy
from pathlib import Path

import pytest
import yaml
from admission import APP, PREFIX, agent
from driver import until
from driver.api import RefusedError
from driver.cluster import SYSTEM, TIMEOUT
from driver.fixtures import PULL_SECRET
from driver.manifests import (
    FUSEBOX_RUN,
    IMAGE,
    INJECT,
    PATIENT,
    STAY,
    batch_job,
    failure_group,
    manifest,
    pair_of,
    pod_specs,
    true_condition,
)

pytestmark = pytest.mark.usefixtures("injection")

TEMPLATES = yaml.safe_load(Path(__file__).with_name("pod-templates.yaml").read_text())
POLICIES = list(yaml.safe_load_all(Path(__file__).with_name("pod-policies.yaml").read_text()))
SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"
QOS_CLASSES = ["BestEffort", "Burstable", "Guaranteed"]
OWN_LABEL = "fusebox.dev/inject: 'true'"


def pod_of(name, labelled=True):
    """The pod is labelled by its namespace, unless it opts out."""
    entry, name = copy.deepcopy(TEMPLATES[name]), name if labelled else f"{name}-plain"
    metadata = entry.get("metadata", {}) | {"name": name}
    metadata.setdefault("labels", {}).update({"app": name} | ({} if labelled else {"fusebox.dev/inject": "false"}))
    for container in entry["spec"]["containers"] + entry["spec"].get("initContainers", []):
        container.update({"image": IMAGE, "command": ["sleep", "3600"]} | container)
    return manifest("v1", "Pod", name, **entry["spec"]) | {"metadata": metadata}


def mounts(container):
    return {mount["mountPath"]: mount["name"] for mount in container.get("volumeMounts", [])}


def own_parts(pod):
    containers = [each | {"volumeMounts": None} for each in pod["spec"]["containers"]]
    return pod["spec"] | {"containers": containers} | dict.fromkeys(("initContainers", "volumes", "imagePullSecrets"))


@pytest.fixture(scope="class")
def strict(admit):
    """A dry run under a quota and a rule for user IDs."""

    def refuses(name, reason, **container):
        pod = pod_of(name, labelled=False)
        pod["spec"]["containers"][0].update(container)
        try:
            admit.dry_run(pod, "strict")
        except RefusedError as refusal:
            return reason in str(refusal)

    admit.cluster.apply(PREFIX + "strict", *POLICIES)
    until("the rule", lambda: refuses("openshift", "must be in the ranges", securityContext={"runAsUser": 65532}))
    until("the quota", lambda: refuses("cpu-quota", "must specify limits.cpu", resources={}))
    return lambda pod: admit.dry_run(pod, "strict")


class TestTemplates:
    @pytest.mark.parametrize("name", TEMPLATES)
    def test_pod_is_admitted_and_keeps_its_spec_and_qos_class(self, strict, name):
        plain, pod = strict(pod_of(name, labelled=False)), strict(pod_of(name))
        assert QOS_CLASSES.index(pod["status"]["qosClass"]) >= QOS_CLASSES.index(plain["status"]["qosClass"])
        assert own_parts(pod) == own_parts(plain)
        if reason := TEMPLATES[name].get("skipped"):
            assert "initContainers" not in pod["spec"]
            assert "/var/run/fusebox" not in mounts(pod["spec"]["containers"][0])
            assert reason in pod["metadata"]["annotations"]["fusebox.dev/not-injected"]
        else:
            assert pod["spec"]["initContainers"][-1] == agent(pod)
            assert not any("hostPort" in port for port in agent(pod)["ports"])
            assert pod["metadata"]["annotations"][SAFE_TO_EVICT].endswith("fusebox-state,fusebox-files")

    @pytest.mark.parametrize("name", TEMPLATES)
    def test_inject_and_admission_agree(self, admit, name):
        assert bool(agent(admit.compared(pod_of(name), "meshed"))) == ("skipped" not in TEMPLATES[name])

    @pytest.mark.parametrize("name", [name for name in TEMPLATES if "skipped" not in TEMPLATES[name]])
    def test_containers_wait_for_the_agent_unless_all_run_fusebox_run_with_warm(self, strict, name):
        added = agent(strict(pod_of(name)))
        assert ("startupProbe" not in added) == ("postStart" in added["lifecycle"]) == (name == "warm")
        assert "preStop" in added["lifecycle"]

    @pytest.mark.parametrize("name", ["best-effort", "pod-resources", "kept-volumes"])
    def test_application_gets_the_agents_files_and_the_agent_not_its_api_token(self, strict, name):
        pod = strict(pod_of(name))
        own = mounts(pod["spec"]["containers"][0])
        assert "/var/run/fusebox" in own
        assert own["/var/run/secrets/kubernetes.io/serviceaccount"].startswith("kube-api-access")
        assert not any(volume.startswith("kube-api-access") for volume in mounts(agent(pod)).values())

    def test_pod_keeps_its_own_pull_secrets_and_safe_to_evict_volumes(self, strict):
        assert strict(pod_of("database"))["metadata"]["annotations"][SAFE_TO_EVICT].startswith("cache,fusebox-state")
        assert strict(pod_of("private-registry"))["spec"]["imagePullSecrets"] == [
            {"name": "own"},
            {"name": PULL_SECRET},
        ]

    @pytest.mark.parametrize(("name", "rules"), [("batch", 1), ("gpu-training", 0)])
    def test_agent_gets_no_restart_rule_when_the_pod_opts_out_by_label(self, strict, name, rules):
        added = agent(strict(pod_of(name)))
        assert len(added.get("restartPolicyRules", [])) == added["args"].count("--restart-in-place") == rules

    def test_agent_gets_no_cpu_limit_when_the_pod_has_none(self, strict):
        assert agent(strict(pod_of("web")))["resources"]["limits"].keys() == {"memory"}

    def test_operator_is_admitted_under_openshifts_rule_for_user_ids(self, strict, cluster):
        (spec,) = pod_specs([cluster.get(SYSTEM, "deployment/fusebox-operator")])
        pod = pod_of("openshift-unassigned", labelled=False) | {"spec": spec | {"serviceAccountName": "default"}}
        assert strict(pod)["spec"]["containers"][0]["securityContext"]["runAsNonRoot"]


def test_pod_with_its_own_agent_stays_as_it_is(admit):
    spec = admit(OWN_LABEL, "containers: [{name: fusebox-agent}]")["spec"]
    assert "initContainers" not in spec and not mounts(spec["containers"][0])


@pytest.mark.parametrize("labels", ["", OWN_LABEL])
def test_pod_on_the_host_network_gets_an_agent_only_by_its_own_label(admit, labels):
    assert bool(agent(admit(labels, APP + ", hostNetwork: true", namespace="strict"))) == bool(labels)


def test_pod_in_a_service_mesh_gets_the_agents_ports_added_to_its_excluded_ports(admit):
    def annotations(labels, own):
        return admit(labels, metadata=f"annotations: {{{own}}}", namespace="strict")["metadata"]["annotations"]

    istio, linkerd = "traffic.sidecar.istio.io/exclude", "config.linkerd.io/skip"
    found = annotations("sidecar.istio.io/inject: 'true'", f"{istio}InboundPorts: '9090'")
    assert (found[f"{istio}InboundPorts"], found[f"{istio}OutboundPorts"]) == ("9090,7946,7118", "7946,7443")
    found = annotations("", "linkerd.io/inject: enabled")
    assert (found[f"{linkerd}-inbound-ports"], found[f"{linkerd}-outbound-ports"]) == ("7946,7118", "7946,7443")
    assert annotations("", "").keys() == {SAFE_TO_EVICT}


def form_groups(job, *workloads):
    groups = [failure_group(each["metadata"]["name"], minMembers=2, detection=PATIENT) for each in workloads]
    job.apply([*groups, *workloads], INJECT)
    job.until("intact groups", lambda: all(true_condition(group, "FuseIntact") for group in job.groups()))


def test_deployment_stateful_set_and_job_form_groups_with_their_commands_unchanged(job):
    plain, warm = (batch_job(name, 2, STAY, {"app": name}) for name in ("job", "warm"))
    # It starts before its agent answers, and would fail its pod if fusebox-run were missing or did not wait.
    pod_specs([warm])[0]["containers"][0]["command"][:0] = [FUSEBOX_RUN, "--warm", "--agent-wait=0s"]
    form_groups(job, pair_of("Deployment", "web", STAY, {}), pair_of("StatefulSet", "set", STAY, {}), plain, warm)
    assert len(job.pods()) == 8
    for pod in job.pods():
        (own,), is_warm = pod["spec"]["containers"], pod["metadata"]["labels"]["app"] == "warm"
        assert pod["spec"]["initContainers"] == [agent(pod)] and len(mounts(own)) == 2
        assert (own["command"] == ["sh", "-c", STAY]) == ("startupProbe" in agent(pod)) == (not is_warm)


def test_member_is_notified_when_its_label_is_removed_or_its_group_is_deleted(job):
    script = "busybox grep Removed /var/run/fusebox/*/fuse && wget -qO- http://127.0.0.1:7117/v1/groups; exit 0"
    form_groups(job, pair_of("StatefulSet", "set", STAY, {}, podManagementPolicy="Parallel"))
    job.kubectl("wait", "pods", "--all", "--for=condition=Ready", TIMEOUT)
    job.kubectl("label", "pod", "set-0", "app-")
    job.until("set-0 to be notified", lambda: "NotSelected" in job.shell("set-0", script))
    job.kubectl("delete", "fgrp", "set")
    job.until("set-1 to be notified", lambda: "GroupDeleted" in job.shell("set-1", script))


def test_status_names_a_failed_pod_that_uses_fusebox_run_but_got_no_agent(job):
    def explanation():
        found = {each["type"]: each for each in job.status().get("conditions", []) if each["status"] == "False"}
        return found.get("Ready", {}).get("reason") == "NoPodsSelected" and found.get("MembersInjected")

    pod = pod_of("memberlist")
    pod["spec"]["restartPolicy"], pod["spec"]["containers"][0]["command"] = "Never", [FUSEBOX_RUN]
    job.apply([failure_group("memberlist", minMembers=2), pod], INJECT)
    message = job.until("an explanation", explanation)["message"]
    assert all(part in message for part in ("memberlist", "7946", "remove fusebox-run"))


@pytest.mark.long
@pytest.mark.parametrize(
    "job",
    [
        pytest.param(True, id="with", marks=pytest.mark.rotating(cases=3)),
        pytest.param(
            False,
            id="without",
            marks=pytest.mark.when_changed(
                "testing/checks/installed/pod-templates.yaml", "testing/checks/installed/pod-policies.yaml"
            ),
        ),
    ],
    indirect=True,
)
@pytest.mark.parametrize("name", [name for name in TEMPLATES if TEMPLATES[name].get("runs", True)])
def test_pod_template_becomes_ready(job, name):
    gpu = '--patch={"status": {"capacity": {"nvidia.com/gpu": "1"}}}'
    job.kubectl("patch", "node", "node1", "node2", "node3", "--subresource=status", "--type=merge", gpu)
    job.apply(POLICIES, INJECT)
    job.until("the quota", lambda: job.items("v1", "resourcequotas")[0]["status"].get("used"))
    pod = workload = pod_of(name)
    if kind := TEMPLATES[name].get("owner"):
        version, more = ("batch/v1", {}) if kind == "Job" else ("apps/v1", {"selector": {"matchLabels": {"app": name}}})
        workload = manifest(version, kind, name, template={"metadata": pod["metadata"], "spec": pod["spec"]}, **more)
    job.apply([workload])
    job.until("ready pods", lambda: (pods := job.pods()) and all(true_condition(each, "Ready") for each in pods))
