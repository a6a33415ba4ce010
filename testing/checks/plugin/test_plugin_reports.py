"""kubectl fusebox cost, why, matrix, check and version."""

import json

import pytest
from plugin_selectors import PODS, SELECTORS


def test_cost_lists_each_group_and_the_sum_of_all(program):
    lost = {"interruptions": 3, "measuredInterruptions": 3, "lastSeconds": 7, "seconds": 3725, "memberSeconds": 3725000}
    program.groups()["a/first"]["status"] = {"timeLost": lost}
    program.groups()["b/third"]["status"] = {"timeLost": lost}
    first = "a/first 3 0:00:07 1:02:05 1034:43:20"
    second = "a/second 0 0:00:00 0:00:00 0:00:00"
    third = "b/third 3 0:00:07 1:02:05 1034:43:20"
    assert program.rows("cost") == [first, second, third, "all groups 6 2:04:10 2069:26:40"]
    assert program.rows("cost", "-n", "b") == [third]
    assert program.rows("cost", "first", "-n", "a") == [first]


def test_cost_says_since_when_a_group_is_interrupted(program):
    program.groups()["b/third"]["status"] = {"timeLost": {"ongoing": {"since": "2026-01-01T00:00:00Z"}}}
    assert program.rows("cost", "-n", "b")[0].endswith(" 2026-01-01T00:00:00Z")


def test_cost_says_so_when_the_namespace_has_no_group(program):
    assert program.output("cost", "-n", "c") == "There is no FailureGroup in namespace c.\n"


def test_why_removes_control_characters_from_the_status(program):
    text = "epoch 3: \33]0;title\7\33[2Jmüde, 木\r\x7f\x9b1m\tend"
    program.groups()["a/first"]["status"] = {"incidents": [{"firstError": {"pod": "p", "errorLines": text}}]}
    assert "epoch 3: ]0;title[2Jmüde, 木1m\tend" in program.output("why", "first", "-n", "a").splitlines()


@pytest.mark.parametrize("form", [*SELECTORS, "empty"])
def test_matrix_lists_exactly_the_pods_that_the_selector_selects(program, form):
    selector, selected = SELECTORS.get(form, ({}, set(PODS)))
    program.groups()["a/first"]["spec"]["selector"] = selector
    for name, labels in PODS.items():
        program.add("pods", f"a/{name}", labels)
        program.add("pods", f"b/other-{name}", labels)
    assert {row.split()[0] for row in program.rows("matrix", "first", "-n", "a")} == selected


def test_matrix_counts_only_the_members_of_the_named_group_and_marks_a_silent_agent(program):
    program.add("pods", "a/answers")
    program.add("pods", "a/silent")
    program.state["metrics"]["a/answers"] = (
        'fusebox_group_members{group="a/first",state="healthy"} 4\n'
        'fusebox_group_members{group="a/first",state="failed"} 1\n'
        'fusebox_group_members{group="a/second",state="healthy"} 9\n'
    )
    assert program.rows("matrix", "a/first") == ["answers 4 0 1", "silent its agent does not answer"]


def add_observer(cluster, pod, *subjects):
    """An agent that sees those subjects in a/first, each as name, phi, state and link, and another in a/second."""
    seen = [dict(zip(("name", "phi", "state", "link"), subject, strict=True)) for subject in subjects]
    groups = [
        {"group": "a/second", "detector": "Ping", "threshold": 1, "subjects": [{"name": "other", "phi": 7}]},
        {"group": "a/first", "detector": "PhiAccrual", "threshold": 8.0, "subjects": seen},
    ]
    cluster.add("pods", f"a/{pod}")
    cluster.state["metrics"][f"a/{pod}"] = 'fusebox_group_members{group="a/first",state="healthy"} 2\n'
    cluster.state["views"][f"a/{pod}"] = {"groups": groups}
    return seen


def test_matrix_shows_the_phi_of_each_observer_by_member_below_the_counts(program):
    add_observer(program, "web-0", ("web-2", 300, "Failed", "Unresponsive"), ("web-1", 0.004, "Healthy", "Direct"))
    add_observer(program, "web-1", ("web-0", 0.31, "Healthy", "Direct"), ("web-2", 12.5, "Suspected", "Silent"))
    assert program.output("matrix", "a/first").splitlines() == [
        "SEEN BY   HEALTHY   SUSPECT   FAILED",
        "web-0           2         0        0",
        "web-1           2         0        0",
        "",
        "MEMBER   OBSERVER      PHI   STATE       LINK",
        "web-0    web-1        0.31   Healthy     Direct",
        "web-1    web-0        0.00   Healthy     Direct",
        "web-2    web-0      300.00   Failed      Unresponsive",
        "web-2    web-1       12.50   Suspected   Silent",
        "Phi is an observer's level of suspicion, from the detector PhiAccrual. At 8, the observer probes the member.",
    ]


def test_matrix_as_json_has_the_subjects_of_each_agent_beside_its_counts(program):
    subjects = add_observer(program, "web-0", ("web-1", 0, "Healthy", "Direct"))
    sees = {"healthy": 2, "suspected": 0, "failed": 0}
    assert json.loads(program.output("matrix", "a/first", "-o", "json"))["agents"] == [
        {"pod": "web-0", "sees": sees, "detector": "PhiAccrual", "threshold": 8, "subjects": subjects}
    ]


@pytest.mark.parametrize("answer", [404, 429, "no JSON"])
def test_matrix_keeps_the_counts_of_an_agent_without_a_view_and_says_why(program, answer):
    add_observer(program, "web-0")
    program.state["views"]["a/web-0"] = answer
    done = program.run("matrix", "a/first")
    assert (done.returncode, done.stdout.split()[-4:]) == (0, ["web-0", "2", "0", "0"])
    assert "the phi that web-0 sees is left out: its agent gave no view" in done.stderr


@pytest.mark.parametrize("kind", ["initContainers", "containers"])
def test_matrix_asks_the_health_port_that_the_agents_container_names(program, kind):
    ports = [{"containerPort": 7946}, {"name": "fusebox-health", "containerPort": 7200}]
    spec = {"containers": [{"name": "app"}], "restartPolicy": "Never"}
    spec.setdefault(kind, []).append({"name": "fusebox-agent", "ports": ports})
    program.add("pods", "a/pod", spec=spec, status={"phase": "Running"})
    program.state["metrics"]["a/pod"] = ""
    program.rows("matrix", "a/first")
    asked = {path.split("/pods/")[1].split("/")[0] for _, path in program.requests if "/proxy/" in path}
    assert asked == {"pod:7200"}


def test_matrix_prints_no_control_character_of_a_view(program):
    add_observer(program, "web-0", ("web-1\nforged\33[2J", 1, "Healthy\33", "Direct\r"))
    assert program.rows("matrix", "a/first")[3] == "web-1 forged[2J web-0 1.00 Healthy Direct"


def test_matrix_names_the_missing_right_when_the_proxy_to_pods_is_forbidden(program):
    program.add("pods", "a/pod")
    program.state["forbidden"] = ["pods/proxy"]
    assert program.rows("matrix", "a/first") == ["pod your account may not get pods/proxy"]


def test_matrix_fails_without_a_table_when_pods_may_not_be_listed(program):
    program.state["forbidden"] = ["pods"]
    done = program.run("matrix", "a/first")
    assert (done.returncode, done.stdout) == (1, "")
    assert "pods is forbidden" in done.stderr


@pytest.mark.parametrize(
    ("minor", "exit_code", "has_note"), [("32", 1, True), ("33", 0, True), ("35+", 0, True), ("36", 0, False)]
)
def test_check_needs_kubernetes_1_33_and_notes_what_needs_1_36(program, minor, exit_code, has_note):
    program.state["minor"] = minor
    done = program.run("check")
    assert (done.returncode, "note " in done.stdout) == (exit_code, has_note)


@pytest.mark.parametrize("own_namespace", [None, "a"], ids=["administrator", "tenant"])
def test_check_fails_when_the_definition_is_missing(program, own_namespace):
    program.state |= {"has_crd": False, "own_namespace": own_namespace}
    done = program.run("check")
    assert done.returncode == 1
    assert "missing  the CustomResourceDefinition" in done.stdout


def test_check_fails_when_no_replica_of_the_operator_is_ready(program):
    program.state["deployments"][0]["status"] = {}
    done = program.run("check")
    assert done.returncode == 1
    assert "missing  an operator that is ready" in done.stdout


def test_check_fails_with_the_reason_when_the_cluster_does_not_answer(program):
    program.stop()
    done = program.run("check")
    assert (done.returncode, done.stdout) == (1, "")
    assert "refused" in done.stderr.splitlines()[-1]


@pytest.mark.parametrize("word", ["version", "--version"])
def test_version_prints_the_version_of_the_project_without_a_cluster(program, version, word):
    program.stop()
    assert program.output(word) == f"kubectl-fusebox {version}\n"
