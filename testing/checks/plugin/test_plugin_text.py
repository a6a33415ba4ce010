"""Markup, escape sequences and long lines from the cluster stay text in the terminal."""

import json
import re

import pytest

MARKUP = '<script>alert("x")</script> {{.x}} %s $(id) \\033[2J'
HOSTILE = f"{MARKUP}\33]0;title\7\33[2J\r\b\x7f\x9b1m{'x' * 2048}"
SHOWN = f"{MARKUP}]0;title[2J1m{'x' * 2048}"
CONTROL = re.compile("[\0-\b\v-\x1f\x7f-\x9f\u202e]")


def fill(cluster, text):
    """Puts the text into every field that can hold an application's output, a name or a pause's reason."""
    types = ["Ready", "ApplicationProgressing", "RemediationAllowed", "LinksHealthy"]
    problems = [each for each in types if each != "RemediationAllowed"]
    cluster.groups()["a/first"]["status"] = {
        "conditions": [{"type": each, "status": "False", "reason": "Reason", "message": text} for each in types],
        "problems": [{"condition": each, "reason": "Reason", "message": text} for each in problems],
        "incidents": [{"at": "now", "epoch": 1, "message": text, "firstError": {"pod": text, "errorLines": text}}],
        "hang": {"errorLines": text, "output": text},
    }
    cluster.add("events", "a/event", involvedObject={"kind": "FailureGroup", "name": "first"}, reason="R", message=text)


@pytest.mark.parametrize(("command", "fields"), [("status", 3), ("why", 10), ("matrix", 1)])
def test_each_field_is_printed_whole_and_without_control_characters(program, command, fields):
    fill(program, HOSTILE)
    output = program.output(command, "a/first")
    assert not CONTROL.search(output)
    assert output.count(SHOWN) == fields


def test_pause_stores_its_reason_as_text(program):
    program.output("pause", "a/first", "--reason", HOSTILE)
    assert program.pauses()["a/first"] == [SHOWN]


@pytest.mark.parametrize("command", ["status", "why", "matrix"])
def test_json_escapes_control_characters_and_loses_none(program, command):
    fill(program, HOSTILE + "\u202e")
    output = program.output(command, "a/first", "-o", "json")
    assert not CONTROL.search(output)
    assert json.dumps(HOSTILE + "\u202e") in json.dumps(json.loads(output))


@pytest.mark.parametrize("line", ["status", "cost", "pause --all", "resume --all"])
def test_name_cannot_add_a_line_or_control_the_terminal(program, line):
    program.groups()["b/third"]["metadata"]["name"] = "third\nforged\33[2J\u202e"
    done = program.run(*line.split())
    assert "third forged[2J" in done.stdout + done.stderr
    assert not CONTROL.search(done.stdout + done.stderr)
