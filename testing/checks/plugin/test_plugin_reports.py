"""kubectl fusebox cost, why, matrix, check and version."""

import pytest
from plugin_selectors import PODS, SELECTORS


def test_cost_lists_each_group_and_the_sum_of_all(fake):
    lost = {"interruptions": 3, "measuredInterruptions": 3, "lastSeconds": 7, "seconds": 3725, "memberSeconds": 3725000}
    fake.groups()["a/first"]["status"] = {"timeLost": lost}
    fake.groups()["b/third"]["status"] = {"timeLost": lost}
    first = "a/first 3 0:00:07 1:02:05 1034:43:20"
    second = "a/second 0 0:00:00 0:00:00 0:00:00"
    third = "b/third 3 0:00:07 1:02:05 1034:43:20"
    assert fake.rows("cost") == [first, second, third, "all groups 6 2:04:10 2069:26:40"]
    assert fake.rows("cost", "-n", "b") == [third]
    assert fake.rows("cost", "first", "-n", "a") == [first]


def test_cost_says_since_when_a_group_is_interrupted(fake):
    fake.groups()["b/third"]["status"] = {"timeLost": {"ongoing": {"since": "2026-01-01T00:00:00Z"}}}
    assert fake.rows("cost", "-n", "b")[0].endswith(" 2026-01-01T00:00:00Z")


def test_cost_says_so_when_the_namespace_has_no_group(fake):
    assert fake.output("cost", "-n", "c") == "There is no FailureGroup in namespace c.\n"


def test_why_removes_control_characters_from_the_status(fake):
    text = "epoch 3: \33]0;title\7\33[2Jmüde, 木\r\x7f\x9b1m\tend"
    fake.groups()["a/first"]["status"] = {"incidents": [{"firstError": {"pod": "p", "errorLines": text}}]}
    assert fake.output("why", "first", "-n", "a").splitlines()[2] == "epoch 3: ]0;title[2Jmüde, 木1m\tend"


@pytest.mark.parametrize("form", [*SELECTORS, "empty"])
def test_matrix_lists_exactly_the_pods_that_the_selector_selects(fake, form):
    selector, selected = SELECTORS.get(form, ({}, set(PODS)))
    fake.groups()["a/first"]["spec"]["selector"] = selector
    for name, labels in PODS.items():
        fake.add("pods", f"a/{name}", labels)
        fake.add("pods", f"b/other-{name}", labels)
    assert {row.split()[0] for row in fake.rows("matrix", "first", "-n", "a")} == selected


def test_matrix_counts_only_the_members_of_the_named_group_and_marks_a_silent_agent(fake):
    fake.add("pods", "a/answers")
    fake.add("pods", "a/silent")
    fake.state["metrics"]["a/answers"] = (
        'fusebox_group_members{group="a/first",state="healthy"} 4\n'
        'fusebox_group_members{group="a/first",state="failed"} 1\n'
        'fusebox_group_members{group="a/second",state="healthy"} 9\n'
    )
    assert fake.rows("matrix", "a/first") == ["answers 4 0 1", "silent its agent does not answer"]


def test_matrix_names_the_missing_right_when_the_proxy_to_pods_is_forbidden(fake):
    fake.add("pods", "a/pod")
    fake.state["forbidden"] = ["pods/proxy"]
    assert fake.rows("matrix", "a/first") == ["pod your account may not get pods/proxy"]


def test_matrix_fails_without_a_table_when_pods_may_not_be_listed(fake):
    fake.state["forbidden"] = ["pods"]
    done = fake.run("matrix", "a/first")
    assert (done.returncode, done.stdout) == (1, "")
    assert "pods is forbidden" in done.stderr


@pytest.mark.parametrize(
    ("minor", "exit_code", "has_note"), [("32", 1, True), ("33", 0, True), ("35+", 0, True), ("36", 0, False)]
)
def test_check_needs_kubernetes_1_33_and_notes_what_needs_1_36(fake, minor, exit_code, has_note):
    fake.state["minor"] = minor
    done = fake.run("check")
    assert (done.returncode, "note " in done.stdout) == (exit_code, has_note)


@pytest.mark.parametrize("own_namespace", [None, "a"], ids=["administrator", "tenant"])
def test_check_fails_when_the_definition_is_missing(fake, own_namespace):
    fake.state |= {"has_crd": False, "own_namespace": own_namespace}
    done = fake.run("check")
    assert done.returncode == 1
    assert "missing  the CustomResourceDefinition" in done.stdout


def test_check_fails_when_no_replica_of_the_operator_is_ready(fake):
    fake.state["deployments"][0]["status"] = {}
    done = fake.run("check")
    assert done.returncode == 1
    assert "missing  an operator that is ready" in done.stdout


def test_check_fails_with_the_reason_when_the_cluster_does_not_answer(fake):
    fake.stop()
    done = fake.run("check")
    assert (done.returncode, done.stdout) == (1, "")
    assert "refused" in done.stderr.splitlines()[-1]


@pytest.mark.parametrize("word", ["version", "--version"])
def test_version_prints_the_version_of_the_project_without_a_cluster(fake, version, word):
    fake.stop()
    assert fake.output(word) == f"kubectl-fusebox {version}\n"
