"""What only the program has: timeline, goodput, JSON, kubectl's flags and completion."""

import json
import os
import subprocess

import pytest


def test_why_prints_the_timeline_and_an_unknown_event_by_its_name(program):
    points = [{"event": "LastHeard", "milliseconds": 0}, {"event": "Newer", "milliseconds": 2055}]
    incident = {"at": "now", "epoch": 3, "cause": "Left", "timeline": points, "lastStep": 12, "resumedStep": 0}
    program.groups()["a/first"]["status"] = {"incidents": [incident]}
    rows = program.rows("why", "a/first")
    assert rows[rows.index("now epoch 3: Left") + 1 :][:3] == [
        "0 ms last sign of life of the failed member",
        "2055 ms Newer",
        "The job had reached step 12, and went on at step 0.",
    ]


def test_why_prints_the_status_when_events_are_forbidden(program):
    program.state["forbidden"] = ["events"]
    done = program.run("why", "a/first")
    assert "whether repairs are allowed now" in done.stdout
    assert "the events of a/first are left out" in done.stderr


def test_status_names_the_paused_groups_with_their_reasons(program):
    for reason in ("Kim looks", "upgrade"):
        program.output("pause", "a/second", "--reason", reason)
    assert [row for row in program.rows("status") if "paused" in row] == ["a/second is paused: Kim looks; upgrade"]


@pytest.mark.parametrize("command", ["status", "why a/first", "cost", "report a/first --file -"])
def test_command_says_so_when_no_operator_keeps_the_status_current(program, command):
    words = "the operator is not ready, or the agents cannot reach it, so the status may be out of date"
    assert words not in program.run(*command.split()).stderr
    program.state["deployments"][0]["status"] = {}
    done = program.run(*command.split())
    assert (done.returncode, words in done.stderr) == (0, True)
    program.state["forbidden"] = ["deployments"]
    assert words not in program.run(*command.split()).stderr


@pytest.mark.parametrize("command", ["status -n a", "why a/first", "cost -n a", "report a/first --file -"])
def test_tenant_is_warned_if_two_agents_lack_the_operator_and_none_reaches_it(program, command):
    program.state["own_namespace"] = "a"
    for rank in range(3):
        program.add("pods", f"a/{rank}", spec={"containers": [{"name": "fusebox-agent"}]}, status={"phase": "Running"})

    def warns(*attached):
        program.state["metrics"] = {f"a/{i}": f"fusebox_operator_attached {each}\n" for i, each in enumerate(attached)}
        done = program.run(*command.split())
        assert done.returncode == 0, done.stderr
        return "the status may be out of date" in done.stderr

    assert [warns(0.0, 0.0), warns(0.0, 0.0, 1.0), warns(0.0), warns()] == [True, False, False, False]
    program.state["forbidden"] = ["pods/proxy"]
    assert not warns(0.0, 0.0)


@pytest.mark.parametrize("selected", [1, 2])
def test_why_prints_the_refusal_of_its_own_controller_only_while_a_pod_is_missing(program, selected):
    group = program.groups()["a/first"]
    group["spec"] |= {"minMembers": 2, "selector": {"matchLabels": {"app": "train"}}}
    group["status"] = {"members": {"selected": selected}}
    program.add("pods", "a/train-0", {"app": "train"})
    program.state["pods"][-1]["metadata"]["ownerReferences"] = [{"kind": "Job", "name": "train", "uid": "train"}]
    for job in ("train", "other"):
        event = {"type": "Warning", "reason": "FailedCreate", "message": f"{job}-1 exceeded quota"}
        program.add("events", f"a/{job}", involvedObject={"kind": "Job", "name": job, "uid": job}, **event)
    why = program.output("why", "a/first")
    assert ("train-1 exceeded quota" in why, "other-1" in why) == (selected == 1, False)


def test_cost_prints_the_goodput_of_the_groups_that_have_a_run_time(program):
    program.groups()["a/first"]["status"] = {"timeLost": {"seconds": 25}, "runTime": {"seconds": 1000}}
    program.groups()["a/second"]["status"] = {"timeLost": {"seconds": 500}}
    program.groups()["b/third"]["status"] = {"runTime": {"seconds": 1500}}
    assert [row.split()[-1] for row in program.rows("cost")] == ["97.5%", "unknown", "100.0%", "99.0%"]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("status -n c", {"groups": []}),
        ("cost -A", {"total": {"interruptions": 0, "seconds": 7, "memberSeconds": 0}}),
        ("why a/first", {"name": "first", "status": {"timeLost": {"seconds": 7}, "newer": 1}, "events": []}),
        ("matrix a/first", {"agents": [{"pod": "silent", "error": "its agent does not answer"}]}),
    ],
)
def test_json_holds_the_result(program, line, expected):
    program.groups()["a/first"]["status"] = {"timeLost": {"seconds": 7}, "newer": 1}
    program.add("pods", "a/silent")
    result = json.loads(program.output(*line.split(), "-o", "json"))
    assert {key: result[key] for key in expected} == expected


def test_check_as_json_keeps_its_exit_code(program):
    program.state["has_crd"] = False
    done = program.run("check", "-ojson")
    assert done.returncode == 1
    assert [each["result"] for each in json.loads(done.stdout)["checks"]] == ["ok", "ok", "missing", "ok", "ok"]


def test_flags_of_kubectl_choose_the_connection(program):
    server = f"--server=http://127.0.0.1:{program.port}"
    assert len(program.rows("status", f"--kubeconfig={os.devnull}", server, "--request-timeout=99s")) == 3
    assert program.requests[-1][1].endswith("timeout=1m39s")


@pytest.mark.parametrize(
    ("words", "offered"),
    [
        (["wh"], ["why"]),
        (["why", "a/"], ["a/first", "a/second"]),
        (["pause", "-n", "b", ""], ["third"]),
        (["status", "-n", ""], ["a"]),
        (["status", "--context", ""], ["fake"]),
        (["inject", "--run", ""], ["torchrun", "plain"]),
    ],
)
def test_completion_of_kubectl_offers_the_words_of_the_plugin(program, kubectl, monkeypatch, words, offered):
    program.add("namespaces", "a")
    monkeypatch.setenv("PATH", str(program.plugin.parent), prepend=":")
    program.plugin = "kubectl"
    *lines, _ = program.output("__complete", "fusebox", *words).splitlines()
    assert [line.split()[0] for line in lines] == offered


def test_launcher_installs_the_plugin_into_a_relative_folder_with_a_space(root, kubectl_fusebox, tmp_path):
    subprocess.run([root / "fusebox", "plugin", "My Tools"], cwd=tmp_path, check=True, timeout=600)
    installed = {file.name for file in (tmp_path / "My Tools").iterdir() if os.access(file, os.X_OK)}
    assert installed == {"kubectl-fusebox", "kubectl_complete-fusebox"}
