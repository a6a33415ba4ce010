"""The agent's container, in the snippet and in the injection policy."""

import pytest
import yaml
from rendered_chart import named

DIGEST = "sha256:" + "7".zfill(64)


def test_agent_image_uses_the_given_registry_repository_and_digest(render):
    chart = render(f"--set=agentImage.registry=r.example,agentImage.repository=a,agentImage.digest={DIGEST}")
    assert chart.agent["image"] == f"r.example/a@{DIGEST}"


def test_agent_connects_to_the_operator_of_its_release(render):
    assert "--operator=fusebox-operator.fusebox-system.svc:7443" in render().agent["args"]


def test_agent_gets_no_peer_port_option_by_default(render):
    chart = render()
    assert "--peer-port" not in " ".join(chart.agent["args"]) + chart.injection


def test_peer_port_reaches_the_option_and_the_container_port_of_the_agent(render):
    agent = render("--set=agent.peerPort=17946").agent
    assert "--peer-port=17946" in agent["args"]
    assert named(agent["ports"], "fusebox-peers")["containerPort"] == 17946


def test_requests_and_limits_reach_the_agent(render):
    resources = render("--set=agent.resources.requests.cpu=130m,agent.resources.limits.memory=200Mi").agent["resources"]
    assert (resources["requests"]["cpu"], resources["limits"]["memory"]) == ("130m", "200Mi")


def test_guaranteed_snippet_uses_the_cpu_limit_as_request_and_limit(render):
    (agent,) = render("--set=agent.cpuLimit=700m").snippet("sidecar-guaranteed.yaml")["spec"]["initContainers"]
    assert agent["resources"]["limits"]["cpu"] == "700m"
    assert agent["resources"]["requests"] == agent["resources"]["limits"]


@pytest.mark.parametrize(("kubernetes", "value"), [("1.36.0", "auto"), ("v1.37.2-gke.1", "auto"), ("1.35.9", "true")])
def test_exit_code_88_restarts_all_containers_from_kubernetes_1_36_or_when_forced(render, kubernetes, value):
    agent = render(f"--kube-version={kubernetes}", f"--set=agent.restartInPlace={value}").agent
    rule = {"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [88]}}
    assert agent["restartPolicyRules"] == [rule]
    assert "--restart-in-place" in agent["args"]


@pytest.mark.parametrize(("kubernetes", "value"), [("1.35.9", "auto"), ("1.36.0", "false")])
def test_agent_does_not_restart_in_place_before_kubernetes_1_36_or_when_disabled(render, kubernetes, value):
    chart = render(f"--kube-version={kubernetes}", f"--set=agent.restartInPlace={value}")
    assert "restartPolicyRules" not in chart.agent
    assert "--restart-in-place" not in chart.agent["args"]
    assert "RestartAllContainers" not in chart.injection
    assert "--restart-in-place" not in chart.injection


def test_agent_accepts_the_prestop_call_only_from_the_hook_in_its_own_container(render):
    agent = render().agent
    assert agent["lifecycle"]["preStop"]["exec"]["command"] == ["/fusebox/bin/fusebox-run", "--prestop"]
    assert "--local-prestop" in agent["args"]


def test_empty_mount_hides_the_api_token_of_the_application_from_the_agent(render):
    mounts = {mount["mountPath"]: mount for mount in render().agent["volumeMounts"]}
    mount = mounts["/var/run/secrets/kubernetes.io/serviceaccount"]
    assert (mount["name"], mount["readOnly"]) == ("fusebox-state", True)


def test_snippet_names_a_user_id_for_pods_that_run_as_root(render):
    assert render().agent["securityContext"]["runAsUser"] == 65532


@pytest.mark.parametrize("option", ["--api-versions=security.openshift.io/v1", "--set=openShift=true"])
@pytest.mark.parametrize("key", ["sidecar.yaml", "sidecar-guaranteed.yaml"])
def test_snippet_names_no_user_or_group_id_on_openshift(render, option, key):
    (agent,) = render(option).snippet(key)["spec"]["initContainers"]
    assert not {"runAsUser", "runAsGroup"} & agent["securityContext"].keys()


def test_agent_has_no_network_probe_or_hook_that_istio_would_redirect(render):
    agent = render().agent
    for handler in [*agent["lifecycle"].values(), *(agent[key] for key in agent if key.endswith("Probe"))]:
        assert not {"httpGet", "tcpSocket", "grpc"} & handler.keys()


def test_volumes_of_the_snippet_do_not_keep_the_autoscaler_from_removing_a_node(render):
    annotations = render().snippet()["metadata"]["annotations"]
    assert annotations["cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"] == "fusebox-state,fusebox-files"


def test_agent_gets_a_token_for_the_audience_of_fusebox(render):
    sources = named(render().snippet()["spec"]["volumes"], "fusebox-identity")["projected"]["sources"]
    assert [each["serviceAccountToken"]["audience"] for each in sources if "serviceAccountToken" in each] == [
        "fusebox.dev"
    ]


def test_neither_agent_nor_operator_uses_plain_text_by_default(render):
    assert "--insecure" not in render().agent["args"] + render().operator["args"]


@pytest.mark.parametrize("values", ["identity.enabled=false", "watchNamespaces={a},nodeFacts.enabled=false"])
def test_agent_and_operator_use_plain_text_without_identity(render, values):
    chart = render(f"--set={values}")
    assert "--insecure" in set(chart.agent["args"]) & set(chart.operator["args"])
    assert render(f"--set={values},insecure=true").objects == chart.objects


def test_injection_policy_exists_from_kubernetes_1_36(render):
    assert "fusebox-agent" in render("--kube-version=1.36.0").injection


@pytest.mark.parametrize("option", ["--kube-version=1.35.0", "--set=injection=off"])
def test_injection_policy_is_left_out_before_kubernetes_1_36_or_when_off(render, option):
    assert render(option).all("MutatingAdmissionPolicy") == []


@pytest.mark.parametrize(
    ("kubernetes", "value", "versions"),
    [("1.34.0", "on", {"v1beta1"}), ("1.34.0", "auto", set()), ("1.36.0", "on", {"v1"})],
)
def test_injection_uses_a_served_beta_api_only_on_request_and_before_1_36(render, kubernetes, value, versions):
    beta = "--api-versions=admissionregistration.k8s.io/v1beta1/MutatingAdmissionPolicy"
    chart = render(beta, f"--kube-version={kubernetes}", f"--set=injection={value}")
    objects = chart.all("MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding")
    assert {each["apiVersion"].partition("/")[2] for each in objects} == versions


@pytest.mark.parametrize("kubernetes", ["1.35.0", "1.36.0"])
def test_policy_for_warnings_can_refuse_nothing(render, kubernetes):
    chart = render(f"--kube-version={kubernetes}")
    name = "fusebox-operator-fusebox-system-warnings"
    policy, binding = chart.one("ValidatingAdmissionPolicy", name), chart.one("ValidatingAdmissionPolicyBinding", name)
    assert (policy["spec"]["failurePolicy"], binding["spec"]["validationActions"]) == ("Ignore", ["Warn"])


@pytest.mark.parametrize("values", ["watchNamespaces={a},nodeFacts.enabled=false", "groupsByLabel.enabled=false"])
def test_only_the_policy_for_ranks_is_left_without_cluster_wide_rights_or_groups_by_label(render, values):
    assert render(f"--set={values}").one("ValidatingAdmissionPolicy")["metadata"]["name"].endswith("-ranks")


def test_policy_for_ranks_leaves_the_namespaces_of_other_releases_alone(render):
    policy = render("--set=watchNamespaces={a},nodeFacts.enabled=false").one("ValidatingAdmissionPolicy")
    (rule,) = policy["spec"]["matchConstraints"]["namespaceSelector"]["matchExpressions"]
    assert (rule["operator"], rule["values"]) == ("In", ["a"])


@pytest.mark.parametrize(
    "values",
    ["agentImage.registry=r.example", f"agentImage.digest={DIGEST},agentImage.tag=%s", "agentImage.tag=%s-1234"],
)
def test_injection_can_install_fusebox_run_by_a_hook_with_an_agent_of_the_charts_version(render, version, values):
    chart = render("--kube-version=1.36.0", "--set=" + values.replace("%s", version))
    assert "/lifecycle/postStart" in chart.injection


@pytest.mark.parametrize("values", ["agentImage.tag=0.6.0", f"agentImage.digest={DIGEST}"])
def test_injection_keeps_the_startup_probe_with_an_agent_of_another_or_unknown_version(render, values):
    injection = render("--kube-version=1.36.0", f"--set={values}").injection
    assert "startupProbe" in injection
    assert "postStart" not in injection


def test_snippet_starts_the_application_only_after_the_agent_answers(render):
    agent = render().agent
    assert agent["startupProbe"]["exec"]["command"] == ["/fusebox/bin/probe", "7118"]
    assert "postStart" not in agent["lifecycle"]


def test_serving_snippet_adds_only_the_readiness_probe(render):
    (agent,) = render().snippet("sidecar-serving.yaml")["spec"]["initContainers"]
    probe = agent.pop("readinessProbe")
    assert (probe["httpGet"], probe["timeoutSeconds"]) == ({"path": "/readyz?awaitGroup=10", "port": 7118}, 2)
    assert agent == render().agent


@pytest.mark.parametrize("value", ["tag=0.6.0", "tag=dev", f"digest={DIGEST}"])
def test_agent_gets_the_readiness_probe_whatever_its_image_is_called(render, value):
    chart = render(f"--set=agentImage.{value}")
    assert "readinessProbe" in chart.injection
    assert "readinessProbe" in chart.snippet("sidecar-serving.yaml")["spec"]["initContainers"][0]


def test_settings_allow_the_plugin_of_the_previous_release_to_wrap_commands(render):
    assert yaml.safe_load(render().one("ConfigMap", "fusebox-sidecar")["data"]["inject.yaml"])["wraps"] is True


@pytest.mark.parametrize(("value", "obeyed"), [("groupsByLabel=null", True), ("groupsByLabel.enabled=false", False)])
def test_injection_obeys_the_group_and_run_labels_unless_they_are_turned_off(render, value, obeyed):
    chart = render(f"--set={value}")
    assert ("fusebox.dev/group" in str(chart.all("MutatingAdmissionPolicyBinding"))) == obeyed
    assert ("variables.wrapper" in chart.injection) == obeyed
