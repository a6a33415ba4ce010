"""What the labels fusebox.dev/group and fusebox.dev/run make of a pod, in dry runs on a real API server.

Each pod that admission changes also goes through kubectl fusebox inject, which must give the same result.
"""

import pytest
import yaml
from admission import APP, OWNED, Admission, agent

RUN = "/var/run/fusebox/bin/fusebox-run"
WRAP = "fusebox.dev/group: training, fusebox.dev/run: torchrun"
UNATTENDED = "fusebox.dev/group: unattended, fusebox.dev/run: plain"


def commands(pod) -> list[str]:
    return [" ".join(each.get("command", [])) for each in pod["spec"]["containers"]]


@pytest.mark.parametrize(
    ("namespace", "owner", "injected"),
    [
        *[("training", owner, True) for owner in ["Job", "StatefulSet", "PyTorchJob"]],
        *[("training", owner, False) for owner in ["ReplicaSet", "DaemonSet", "MPIJob"]],
        ("custom", "MPIJob", True),
        ("custom", "ReplicaSet", False),
        ("plain", "Job", False),
    ],
)
def test_namespace_label_changes_only_pods_that_can_get_a_group(
    admit: Admission, namespace: str, owner: str, injected: bool
) -> None:
    owned = f"ownerReferences: [{{apiVersion: x/v1, kind: {owner}, name: o, uid: u}}]"
    pod = admit("fusebox.dev/run: plain", metadata=owned, namespace=namespace)
    assert bool(agent(pod)) == injected
    assert (commands(pod) != ["work"]) == injected
    assert ("annotations" in pod["metadata"]) == injected


@pytest.mark.parametrize(
    ("labels", "spec"),
    [
        (WRAP + ", fusebox.dev/inject: 'false'", APP),
        (WRAP, APP + ", nodeSelector: {kubernetes.io/os: windows}"),
        (WRAP, APP + ", initContainers: [{name: fusebox-agent}]"),
        ("fusebox.dev/run: plain", APP + ", hostNetwork: true"),
    ],
)
def test_command_is_not_wrapped_when_no_agent_is_added(admit: Admission, labels: str, spec: str) -> None:
    pod = admit(labels, spec, OWNED, namespace="custom")
    assert commands(pod) == ["work"]
    assert "args" not in agent(pod)


@pytest.mark.parametrize("labels", [WRAP, "fusebox.dev/inject: 'true'"])
def test_namespace_that_opts_out_wins_over_the_pods_labels(admit: Admission, labels: str) -> None:
    pod = admit(labels, metadata=OWNED, namespace="opted-out")
    assert (agent(pod), commands(pod)) == ({}, ["work"])
    assert "the namespace has the label" in pod["metadata"]["annotations"]["fusebox.dev/not-injected"]


def test_own_group_label_adds_the_agent_on_the_host_network_and_wraps_nothing(admit: Admission) -> None:
    pod = admit("fusebox.dev/group: training", APP + ", hostNetwork: true")
    assert agent(pod)
    assert commands(pod) == ["work"]


def test_job_is_wrapped_once_with_its_pods_grace_and_keeps_its_arguments(admit: Admission) -> None:
    torchrun = "containers: [{name: app, command: [torchrun, --nproc-per-node=8], args: [$(SCRIPT)]}]"
    pod = admit(WRAP, torchrun + ", restartPolicy: Never, terminationGracePeriodSeconds: 90", namespace="training")
    options = "--torchrun --watch-ranks --agent-wait=5m --restarts=3 --grace=90s --wait-for-all --wait=24h"
    assert commands(pod) == [f"{RUN} {options} -- torchrun --nproc-per-node=8"]
    assert pod["spec"]["containers"][0]["args"] == ["$(SCRIPT)"]


@pytest.mark.parametrize(
    ("containers", "early"),
    [
        ("command: [work]", True),
        ("command: [work], lifecycle: {preStop: {sleep: {seconds: 1}}}", True),
        ("command: [work], lifecycle: {postStart: {sleep: {seconds: 1}}}", False),
        *[
            (f"command: [work], {kind}Probe: {{tcpSocket: {{port: 80}}}}", False)
            for kind in ["startup", "liveness", "readiness"]
        ],
        ("command: [work]}, {name: exporter", False),
        ("args: [work]", False),
    ],
)
def test_only_a_wrapped_container_without_probes_or_neighbours_starts_with_its_agent(
    admit: Admission, containers: str, early: bool
) -> None:
    added = agent(admit(WRAP, f"containers: [{{name: app, {containers}}}]", OWNED))
    assert ("startupProbe" not in added) == ("postStart" in added["lifecycle"]) == early


@pytest.mark.parametrize(("period", "grace"), [("null", 30), ("0", 0), ("1000000", 86400)])
def test_server_is_wrapped_with_a_grace_of_at_most_a_day(admit: Admission, period: str, grace: int) -> None:
    pod = admit("fusebox.dev/group: serving, fusebox.dev/run: plain", f"{APP}, terminationGracePeriodSeconds: {period}")
    assert commands(pod) == [f"{RUN} --agent-wait=5m --restarts=3 --grace={grace}s -- work"]


@pytest.mark.parametrize(("default", "wrapped"), [("b", [False, True]), ("unknown", [True, False])])
def test_only_the_default_or_else_the_first_container_is_wrapped(
    admit: Admission, default: str, wrapped: list[bool]
) -> None:
    two = "containers: [{name: a, command: [ship]}, {name: b, command: [work]}]"
    pod = admit(WRAP, two, f"annotations: {{kubectl.kubernetes.io/default-container: {default}}}")
    assert [command.startswith(RUN) for command in commands(pod)] == wrapped


@pytest.mark.parametrize("injected", [False, True])
@pytest.mark.parametrize(("labels", "kept"), [(WRAP, False), ("fusebox.dev/group: training", True)])
def test_pod_with_the_run_label_loses_only_the_jobs_count_of_ignored_failures(
    admit: Admission, labels: str, kept: bool, injected: bool
) -> None:
    counted, ignored = (f"batch.kubernetes.io/job-index-{each}failure-count" for each in ("", "ignored-"))
    pod = yaml.safe_load(f"metadata: {{name: p, labels: {{{labels}}}}}\nspec: {{{APP}}}")
    pod = admit.inject(pod) if injected else pod
    pod["metadata"].setdefault("annotations", {}).update({counted: "2", ignored: "4"})
    annotations = admit.dry_run(pod, "plain")["metadata"]["annotations"]
    assert (annotations[counted], ignored in annotations) == ("2", kept)


@pytest.mark.parametrize("own", [f"command: [{RUN}, work]", "command: [sh, -c], args: ['cd /; exec fusebox-run work']"])
def test_pod_that_runs_fusebox_run_itself_is_not_wrapped_again(admit: Admission, own: str) -> None:
    pod = admit(WRAP, f"containers: [{{name: a, command: [ship]}}, {{name: b, {own}}}]")
    assert agent(pod)
    assert "--restarts" not in str(commands(pod))
    assert "fusebox.dev/not-wrapped" not in pod["metadata"]["annotations"]


@pytest.mark.parametrize(
    ("labels", "container", "reason"),
    [
        ("", "args: [work]", "container app has no command"),
        ("fusebox.dev/run: 'true'", "command: [work]", "must be torchrun or plain"),
        ("training.kubeflow.org/operator-name: mpi-operator", "command: [mpirun]", "MPI"),
        ("", "command: [/usr/sbin/sshd, -De]", "MPI"),
        ("ray.io/cluster: r", "command: [ray]", "Ray"),
        ("jobset.sigs.k8s.io/replicatedjob-name: model-initializer", "command: [fetch]", "initializer"),
        ("jobset.sigs.k8s.io/jobset-name: j", "command: [a], env: [{name: IN_PLACE_RESTART_EXIT_CODE}]", "in-place"),
        ("", "command: [work], volumeMounts: [{name: v, mountPath: /var/run, readOnly: true}]", "cannot get the mount"),
        ("", "command: [work], volumeMounts: [{name: v, mountPath: /var/run/fusebox}]", "cannot get the mount"),
    ],
)
def test_pod_that_cannot_be_wrapped_is_watched_and_says_why(
    admit: Admission, labels: str, container: str, reason: str
) -> None:
    pod = admit(f"{WRAP}, {labels}", f"containers: [{{name: app, {container}}}], volumes: [{{name: v}}]", OWNED)
    assert agent(pod)
    assert RUN not in commands(pod)[0]
    assert reason in pod["metadata"]["annotations"]["fusebox.dev/not-wrapped"]


@pytest.mark.parametrize(("operator", "code", "wrapped"), [("In", 137, True), ("In", 1, False), ("NotIn", 0, False)])
def test_restart_rule_prevents_wrapping_only_if_jobsets_agent_could_use_it(
    admit: Admission, operator: str, code: int, wrapped: bool
) -> None:
    rule = f"{{action: RestartAllContainers, exitCodes: {{operator: {operator}, values: [{code}]}}}}"
    container = f"{{name: app, command: [work], restartPolicy: Never, restartPolicyRules: [{rule}]}}"
    pod = admit(f"{WRAP}, jobset.sigs.k8s.io/jobset-name: j", f"restartPolicy: Never, containers: [{container}]", OWNED)
    assert (RUN in commands(pod)[0]) == wrapped


@pytest.mark.parametrize(
    ("labels", "path", "timeout"),
    [
        (WRAP, "/readyz", 3600),
        ("", "/readyz", 3600),
        ("fusebox.dev/run: plain", "/readyz?awaitGroup=always", 3600),
        ("fusebox.dev/group: serving", "/readyz?awaitGroup=10", 3600),
        ("fusebox.dev/group: serving, fusebox.dev/run: plain", "/readyz?awaitGroup=always", 3600),
    ],
)
def test_readiness_probe_is_strict_only_where_the_labels_ask_for_it(
    admit: Admission, labels: str, path: str, timeout: int
) -> None:
    probe = agent(admit(labels, namespace="custom"))["readinessProbe"]
    assert (probe["httpGet"]["path"], probe["timeoutSeconds"]) == (path, timeout)
    assert (probe["periodSeconds"], probe["failureThreshold"]) == (1, 1)


@pytest.mark.parametrize(
    ("labels", "restarts", "probed"),
    [
        ("fusebox.dev/inject: 'true'", True, False),
        ("fusebox.dev/group: custom", True, True),
        ("fusebox.dev/group: custom, fusebox.dev/run: plain", True, True),
        ("fusebox.dev/group: unattended", True, True),
        (UNATTENDED, False, True),
        (UNATTENDED + ", ray.io/cluster: r", True, True),
        (UNATTENDED + ", fusebox.dev/inject: 'true'", True, True),
        (UNATTENDED + ", fusebox.dev/restart-in-place: 'true'", True, True),
        ("fusebox.dev/group: training", False, True),
        ("fusebox.dev/group: training, fusebox.dev/restart-in-place: 'true'", True, True),
    ],
)
def test_group_label_brings_the_probe_and_a_built_in_profile_no_restart_rule(
    admit: Admission, labels: str, restarts: bool, probed: bool
) -> None:
    container = agent(admit(labels))
    assert ("restartPolicyRules" in container, "readinessProbe" in container) == (restarts, probed)


def test_wrapped_container_gets_the_annotations_options_beside_its_own_variables(admit: Admission) -> None:
    pod = admit(
        WRAP,
        "containers: [{name: app, command: [work], env: [{name: A}]}]",
        "annotations: {fusebox.dev/run-options: --warm}",
    )
    own, options, profile = pod["spec"]["containers"][0]["env"]
    assert (own["name"], options["name"]) == ("A", "FUSEBOX_RUN_OPTIONS")
    assert "fusebox.dev/run-options" in options["valueFrom"]["fieldRef"]["fieldPath"]
    assert profile["name"] == "FUSEBOX_RUN_PROFILE"
    assert "fusebox.dev/group" in profile["valueFrom"]["fieldRef"]["fieldPath"]
    assert "--warm" not in commands(pod)[0]


@pytest.mark.parametrize(
    ("spec", "wrapped"),
    [
        ("hostNetwork: true", False),
        ("dnsPolicy: Default", False),
        ("hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet", True),
        ("hostNetwork: true, dnsConfig: {nameservers: [10.0.0.10]}", True),
    ],
)
def test_command_is_wrapped_only_where_its_agent_can_find_the_operator(
    admit: Admission, spec: str, wrapped: bool
) -> None:
    assert commands(admit(WRAP, f"{APP}, {spec}", OWNED))[0].startswith(RUN) == wrapped


@pytest.mark.parametrize(
    ("labels", "path"),
    [
        ("", "/readyz"),
        ("fusebox.dev/run: plain", "/readyz?awaitGroup=always"),
    ],
)
def test_inherited_serving_makes_the_probe_strict_only_for_pods_that_need_each_other(
    admit: Admission, labels: str, path: str
) -> None:
    owned = "ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: o, uid: u}]"
    assert agent(admit(labels, metadata=owned, namespace="serving"))["readinessProbe"]["httpGet"]["path"] == path
