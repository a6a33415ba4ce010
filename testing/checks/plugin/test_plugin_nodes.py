"""The nodes that kubectl fusebox status lists below the groups."""

import json
import re
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from fake_api_server import FakeApiServer


def record(*entries: str, boot: str = "1f3a9c02", days: int = 20) -> str:
    at = (datetime.now(UTC) - timedelta(days=days)).strftime("%Y-%m-%dT%H:%M:%SZ")
    return json.dumps([{"at": at, "what": what, "group": "a/first", "boot": boot} for what in entries])


def add_node(api: FakeApiServer, name: str, effect: str = "", cordoned: bool = False, **marks: str) -> None:
    taints = [{"key": "fusebox.dev/unreachable", "value": "true", "effect": effect}] if effect else []
    status: dict[str, Any] = {"nodeInfo": {"bootID": "1f3a9c02-77aa"}}
    node = api.add("nodes", name, spec={"taints": taints, "unschedulable": cordoned}, status=status)
    node["metadata"]["annotations"] = {f"fusebox.dev/{key.replace('_', '-')}": text for key, text in marks.items()}


def test_status_says_what_happened_on_each_node_and_how_to_clear_it(program):
    since = int((datetime.now(UTC) - timedelta(days=30)).timestamp())
    add_node(program, "sound")
    add_node(program, "damaged", record='[{"at": "\33[2J')
    add_node(program, "old", was_bad=f"b/third/move-7-1f3a9c02-1.RepeatedFailure.{since}.taint")
    add_node(program, "rebooted", cordoned=True, record=record("Hang", "Later", boot="5e5e5e5e"))
    avoided = record("Left", "LostPod", "NoRoom", "Left", "RefusedPod")
    add_node(program, "avoided", "PreferNoSchedule", record=avoided, cordoned_by="a/first/avoid.taint")
    add_node(program, "closed", "NoSchedule", record=record("Left", "Crash", "Crash", days=21))
    assert program.rows("status")[3:] == [
        "",
        "Nodes with a record: 1 closed to new pods, 1 avoided (the scheduler's last choice), 3 open.",
        "NODE STATE LAST ENTRY LAST GROUP WHAT HAPPENED",
        "closed Closed 21d ago a/first crash (2 times), pod moved away",
        "avoided Avoided 20d ago a/first ..., pod moved away, reopened for lack of room, lost pod, pod moved away",
        "rebooted Open,Cordoned 20d ago a/first Later, hang, reboot",
        "old Open 30d ago b/third pod moved away",
        "damaged Open unknown: the annotation fusebox.dev/record is damaged",
        "To clear a closed or avoided node after its repair: kubectl taint node NAME fusebox.dev/unreachable-",
        "To clear the record of an open node: kubectl annotate node NAME fusebox.dev/record- fusebox.dev/was-bad-",
    ]


def test_status_names_the_entries_about_a_jobs_pace_in_plain_words(program):
    add_node(program, "mended", record=record("SoundLinks", "Slow"))
    assert "mended Open 20d ago a/first slowed a job, links sound again" in program.rows("status")


def test_thousand_nodes_cost_one_request_and_twenty_rows_and_the_json_has_all(program):
    program.state["failuregroups"].clear()
    for number in range(1000):
        add_node(program, f"gpu-{number}", "NoSchedule" if number == 999 else "", record=record("Crash"))
    rows = program.rows("status")
    assert [row.split()[0] for row in rows if row.startswith("gpu-")][::20] == ["gpu-999"]
    assert "... and 980 more; -o json lists all." in rows
    assert sum("/nodes" in path for _, path in program.requests) == 1
    nodes = json.loads(program.output("status", "-o", "json"))["nodes"]
    assert (len(nodes), nodes[0]["clear"]) == (1000, "kubectl taint node gpu-999 fusebox.dev/unreachable-")


def test_account_that_may_not_list_nodes_gets_the_groups_and_no_note(program):
    add_node(program, "closed", "NoSchedule", record=record("Left"))
    program.state["forbidden"] = ["nodes"]
    done = program.run("status")
    assert (done.returncode, len(done.stdout.splitlines()), done.stderr) == (0, 4, "")
    assert list(json.loads(program.output("status", "-o", "json"))) == ["groups"]


def test_failed_list_of_nodes_gives_a_note_and_the_groups(program):
    program.add("nodes", "unreadable", spec="no object")
    done = program.run("status")
    assert (done.returncode, len(done.stdout.splitlines())) == (0, 4)
    assert done.stderr.startswith("kubectl fusebox: the records of nodes are left out: ")


@pytest.mark.parametrize("words", ["-n a", "a/first"])
def test_status_of_a_namespace_or_group_reads_no_nodes(program, words):
    program.output("status", *words.split())
    assert not [path for _, path in program.requests if "/nodes" in path]


@pytest.mark.parametrize("output", ["text", "json"])
def test_entry_cannot_add_a_line_or_control_the_terminal(program, output):
    add_node(program, "n", record=record("x\nforged\33[2J\u202e\x9b"))
    assert not re.search("^forged|[\33\u202e\x9b]", program.output("status", "-o", output), re.MULTILINE)
