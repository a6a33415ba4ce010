"""kubectl fusebox inject: its files, its settings and its refusals. test_pod_labels.py compares it with admission."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml

SAMPLES = Path(__file__).resolve().parents[3] / "deploy/samples"
JOB = """\
apiVersion: batch/v1
kind: Job
metadata: {name: train}  # für Kim
spec:
  parallelism: 2
  template:
    spec:
      containers:
      - name: app
        command: [work]
"""
OFFLINE = ["inject", "--offline", "-f"]
LABELS = ["--group=training", "--run=torchrun"]


def pod_specs(value):
    if isinstance(value, dict):
        return [value] if "containers" in value else pod_specs(list(value.values()))
    return [spec for item in value for spec in pod_specs(item)] if isinstance(value, list) else []


def specs_in(text):
    return pod_specs(list(yaml.safe_load_all(text)))


def refusal(done):
    assert (done.returncode != 0, done.stdout, len(done.stderr.splitlines())) == (True, "", 1), done.stderr
    return done.stderr


@pytest.fixture
def install(program, root, helm):
    """Puts a release for Kubernetes 1.33 into the fake cluster, and returns its ConfigMap."""

    def install_release(*options, name="fusebox", namespace="fusebox-system"):
        command = [helm, "template", name, root / "helm/fusebox", "-n", namespace, "--kube-version=1.33.0", *options]
        command += ["-s", "templates/sidecar.yaml", "-s", "templates/rbac.yaml"]
        rendered = list(filter(None, yaml.safe_load_all(subprocess.check_output(command, timeout=120))))
        for role in (each["metadata"] for each in rendered if each["kind"] == "ClusterRole"):
            program.add("clusterroles", role["name"], role["labels"])
        (found,) = (each for each in rendered if each["kind"] == "ConfigMap")
        return program.add("configmaps", f"{namespace}/{name}-sidecar", found["metadata"]["labels"], data=found["data"])

    return install_release


@pytest.mark.parametrize("options", [[], LABELS], ids=["plain", "with-labels"])
@pytest.mark.parametrize("name", sorted(str(file.relative_to(SAMPLES)) for file in SAMPLES.rglob("*.yaml")))
def test_sample_gets_one_agent_per_template_keeps_its_lines_and_does_not_change_again(program, name, options):
    once = program.output(*OFFLINE, SAMPLES / name, *options)
    # This job has a single pod, which cannot be a group.
    agents = [] if options and name == "kueue/urgent.yaml" else ["fusebox-agent"]
    for spec in specs_in(once):
        assert [each["name"] for each in spec.get("initContainers", [])] == agents
    remaining = iter(once.splitlines())
    for line in (SAMPLES / name).read_text().splitlines():
        assert "command: [" in line or (options and "fusebox.dev/" in line) or line in remaining
    assert program.output(*OFFLINE, "-", *options, stdin=once) == once
    assert program.requests == []


@pytest.mark.parametrize("name", ["jobset", "trainjob", "pytorchjob", "leaderworkerset"])
def test_options_give_the_same_result_as_the_labels_of_the_sample(program, name):
    labelled = (SAMPLES / f"{name}.yaml").read_text().replace("group: serving", "group: unattended")
    plain = "".join(line for line in labelled.splitlines(keepends=True) if "fusebox.dev/" not in line)
    by_options = program.output(*OFFLINE, "-", "--group=unattended", "--run=torchrun", stdin=plain)
    by_labels = program.output(*OFFLINE, "-", stdin=labelled)
    assert list(yaml.safe_load_all(by_options)) == list(yaml.safe_load_all(by_labels))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_file_from_windows_gives_the_same_result_with_its_line_ends(program, tmp_path, encoding):
    (tmp_path / "my job.yaml").write_text(JOB.rstrip(), encoding=encoding, newline="\r\n")
    expected = program.output(*OFFLINE, "-", stdin=JOB).replace("\n", "\r\n")
    assert program.output(*OFFLINE, tmp_path / "my job.yaml") == expected


@pytest.mark.parametrize("dump", [json.dumps, yaml.safe_dump])
def test_list_and_further_file_are_injected_like_single_objects(program, tmp_path, dump):
    (tmp_path / "list").write_text(dump({"apiVersion": "v1", "kind": "List", "items": [yaml.safe_load(JOB)] * 2}))
    single = specs_in(program.output(*OFFLINE, "-", stdin=JOB))
    assert specs_in(program.output(*OFFLINE, tmp_path / "list", "-f", "-", stdin=JOB)) == single * 3


@pytest.mark.parametrize(
    ("text", "options", "reason"),
    [
        ("# nothing\n", [], "standard input: it holds no object"),
        (JOB + "---\nkind: Job\n\tspec: 1\n", [], "not valid YAML: line 13"),
        (JOB + "---\nreplicas: 2\n", [], "line 11 has no kind"),
        (JOB + "---\n" + JOB.replace("[work]", "work"), [], 'spec.containers[0].command has the value "work"'),
        (JOB + "      -\n", [], "containers with names"),
        (JOB + "---\n" + JOB.replace("containers", "container"), [], "Job train: found no pod template with spec."),
        (f"kind: Service\n---\n{JOB}".replace("\n", "\r"), [], "save the file with LF or CRLF"),
        (f"kind: Service\n...\n{JOB}", [], "begin each document with ---"),
        (JOB.replace("kind: Job", "kind: JOB"), [], "write the kind Job and the apiVersion batch/v1"),
        (JOB.replace("batch/v1", "v1"), [], "write the kind Job and the apiVersion batch/v1"),
        (JOB.replace("kind: Job", "kind: Jobs"), [], 'apiVersion "batch/v1" has no kind "Jobs"'),
        (JOB.replace("parallelism: 2", "parallelism: ${N}"), LABELS, 'spec.parallelism has the value "${N}"'),
        ("\0\1", [], "not text"),
        (JOB, ["-f", "absent.yaml"], "absent.yaml: no such file"),
        (JOB, ["-f", "."], "is a directory"),
        (JOB, ["job.yaml"], "as -f FILE"),
        (JOB, ["--run=mpi"], "torchrun or plain"),
        (JOB, ["--group=My Group"], "must name a profile"),
        (JOB, ["--release=fusebox"], "NAMESPACE/NAME"),
        (JOB, ["--settings", SAMPLES / "jobset.yaml"], "lacks the chart's ConfigMap"),
    ],
    ids=range(20),
)
def test_bad_input_gets_one_line_and_no_manifest(program, text, options, reason):
    assert reason in refusal(program.run(*OFFLINE, "-", *options, stdin=text))


@pytest.mark.parametrize(
    ("value", "advice"), [('"16GB"', "a quantity, such as 16Gi"), ('"${MEMORY}"', "envsubst"), ("true", "a quantity")]
)
def test_quantity_that_cannot_be_read_is_named_with_its_field(program, value, advice):
    text = JOB + f"      - name: second\n        resources: {{limits: {{cpu: 1, memory: {value}}}}}\n"
    line = refusal(program.run(*OFFLINE, "-", stdin=text))
    assert f"Job train: spec.template.spec.containers[1].resources.limits.memory has the value {value}" in line
    assert advice in line


def test_size_that_is_no_number_is_named_and_is_no_failure_where_nothing_depends_on_it(program):
    done = program.run(*OFFLINE, "-", stdin=JOB.replace("parallelism: 2", "parallelism: ${N}"))
    assert done.returncode == 0
    assert 'added the agent; its size is not checked: spec.parallelism has the value "${N}"' in done.stderr


def test_each_object_that_is_left_out_gets_a_line(program):
    others = "---\nkind: Service\nmetadata: {name: peers}\n---\n" + JOB.replace("batch/v1", "a.example/v1")
    done = program.run(*OFFLINE, "-", stdin=JOB + others)
    assert (done.returncode, done.stdout.endswith(others)) == (0, True)
    assert done.stderr.splitlines() == [
        "Job train: added the agent",
        "Service peers: unchanged: found no pod template",
        "Job train: unchanged: this kind is not known; to add the agent, label its pod template "
        "fusebox.dev/inject=true",
    ]


@pytest.mark.parametrize(
    ("limits", "warning"), [("{cpu: 1}", "app, which is a guess"), ("{a.example/gpu: 1}", "but train has the devices")]
)
def test_first_of_several_containers_is_wrapped_with_a_warning(program, limits, warning):
    text = JOB + f"      - {{name: train, resources: {{limits: {limits}}}}}\n"
    done = program.run(*OFFLINE, "-", "--group=training", "--run=plain", stdin=text)
    outcome, second = done.stderr.splitlines()
    assert (done.returncode, outcome.endswith("wrapped the command of app")) == (0, True)
    assert (second.startswith("Warning: Job train: "), warning in second) == (True, True)


def test_agent_has_the_settings_of_the_installed_chart_also_from_a_file(program, install, tmp_path):
    values = "--set=agentImage.registry=registry.example,agent.peerPort=8000,imagePullSecrets[0].name=login"
    (tmp_path / "settings").write_text(json.dumps(install(values, name="own", namespace="ops")))
    output = program.output("inject", "-f", "-", stdin=JOB)
    (spec,) = specs_in(output)
    assert spec["imagePullSecrets"] == [{"name": "login"}]
    assert spec["initContainers"][0]["image"].startswith("registry.example/")
    assert {"--operator=own-operator.ops.svc:7443", "--peer-port=8000"} <= set(spec["initContainers"][0]["args"])
    assert {method for method, _ in program.requests} == {"GET"}
    program.stop()
    assert program.output("inject", "-f", "-", "--settings", tmp_path / "settings", stdin=JOB) == output


def test_image_from_the_command_line_may_be_pulled(program):
    (spec,) = specs_in(program.output(*OFFLINE, "-", "--agent-image=registry.example/agent:1", stdin=JOB))
    (agent,) = spec["initContainers"]
    assert (agent["image"], agent["imagePullPolicy"]) == ("registry.example/agent:1", "IfNotPresent")


def test_defaults_are_not_used_when_the_settings_cannot_be_read(program):
    assert "there is no ConfigMap" in refusal(program.run("inject", "-f", "-", stdin=JOB))
    program.state["own_namespace"] = "a"
    assert "may not get ConfigMap" in refusal(program.run("inject", "-f", "-", stdin=JOB))
    program.stop()
    assert "--offline" in refusal(program.run("inject", "-f", "-", stdin=JOB))


def test_one_of_two_releases_must_be_chosen(program, install):
    install()
    install(name="own", namespace="ops")
    assert "fusebox-system/fusebox, ops/own" in refusal(program.run("inject", "-f", "-", stdin=JOB))
    assert "own-operator.ops" in program.output("inject", "-f", "-", "--release=ops/own", stdin=JOB)


def copy_as_tenant(program, config_map):
    data = {key: text.replace("fusebox/agent", "tenant/agent") for key, text in config_map["data"].items()}
    program.add("configmaps", "tenant/fusebox-sidecar", config_map["metadata"]["labels"], data=data)


@pytest.mark.parametrize("namespace", ["fusebox-system", "ops"])
def test_tenants_copy_of_the_settings_is_no_release(program, install, namespace):
    config_map = install(namespace=namespace)
    expected = program.output("inject", "-f", "-", stdin=JOB)
    copy_as_tenant(program, config_map)
    assert program.output("inject", "-f", "-", stdin=JOB) == expected
    program.delete("configmaps", config_map)
    assert "there is no ConfigMap" in refusal(program.run("inject", "-f", "-", stdin=JOB))


def test_account_that_sees_no_cluster_roles_must_choose_between_a_release_and_its_copy(program, install):
    config_map = install(namespace="ops")
    program.state["forbidden"] = ["clusterroles"]
    assert "fusebox-operator.ops" in program.output("inject", "-f", "-", stdin=JOB)
    copy_as_tenant(program, config_map)
    assert "choose one with --release" in refusal(program.run("inject", "-f", "-", stdin=JOB))


def test_chart_without_groups_by_label_gives_the_agent_but_no_labels(program, install):
    install("--set=groupsByLabel.enabled=false")
    assert "fusebox-agent" in program.output("inject", "-f", "-", stdin=JOB)
    assert "groupsByLabel" in refusal(program.run("inject", "-f", "-", *LABELS, stdin=JOB))


@pytest.mark.parametrize("key", ["inject.yaml", "sidecar-guaranteed.yaml"])
def test_incomplete_settings_are_refused_with_the_remedy(program, install, key):
    del install()["data"][key]
    assert "run helm upgrade" in refusal(program.run("inject", "-f", "-", stdin=JOB))


def test_job_is_unchanged_in_a_namespace_that_the_operator_does_not_watch(program, install):
    install("--set=watchNamespaces={a}")
    assert program.output("inject", "-f", "-", "-n", "b", *LABELS, stdin=JOB) == JOB


def test_labels_of_the_current_namespace_count(program, install):
    install()
    program.add("namespaces", "default", {"istio-injection": "enabled"})
    assert "excludeInboundPorts" in program.output("inject", "-f", "-", stdin=JOB)


@pytest.mark.parametrize(("kubernetes", "stays"), [("1.33.0", False), ("1.36.0", True)])
def test_restart_rule_of_an_existing_agent_stays_only_where_the_cluster_has_it(program, install, kubernetes, stays):
    install(f"--kube-version={kubernetes}")
    (agent,) = specs_in(program.output("inject", "-f", SAMPLES / "run.yaml"))[0]["initContainers"]
    assert ("restartPolicyRules" in agent, "--restart-in-place" in agent["args"]) == (stays, stays)
