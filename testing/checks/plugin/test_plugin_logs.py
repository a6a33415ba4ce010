"""kubectl fusebox why reads a program's text from its pod's log."""

import json
from urllib.parse import parse_qsl, urlsplit

import pytest

FIRST, SECOND = "2026-01-01T02:00:00.000001Z", "2026-01-01T03:00:00.500000Z"
SUMMARY = "KeyError at train.py:3"


def entry(at, *lines):
    body = "".join(f"  | {line}\n" for line in lines)
    return f"fusebox-run: the last error lines ({len(lines)} at {at}):\n{body}"


def pointer(at):
    return f"its text is in the pod's log at {at}"


@pytest.fixture
def pod(program):
    """Has failed twice in its container `train`, which does not name fusebox-run, beside a container without a log."""
    errors = [{"pod": "p", "errorLines": f"{SUMMARY}\n{pointer(at)}"} for at in (SECOND, FIRST)]
    program.groups()["a/first"]["status"] = {"incidents": [{"firstError": error} for error in errors]}
    program.state["logs"]["a/p/train"] = entry(FIRST, "KeyError: one") + "step 1\n" + entry(SECOND, "KeyError: two")
    return program.add("pods", "a/p", spec={"containers": [{"name": "waits"}, {"name": "train"}]}, status={})


def errors(program):
    return [line for line in program.output("why", "a/first").splitlines() if line.startswith(("KeyError", "The text"))]


def test_each_incident_shows_its_own_text_from_a_limited_part_of_the_log(program, pod):
    assert errors(program) == ["KeyError: two", "KeyError: one"]
    queries = [dict(parse_qsl(urlsplit(path).query)) for _, path in program.requests if "/log?" in path]
    assert {(query["sinceTime"], query["limitBytes"]) for query in queries} == {
        ("2026-01-01T01:59:59Z", "8388608"),
        ("2026-01-01T02:59:59Z", "8388608"),
    }


def test_text_is_found_in_the_previous_container(program, pod):
    pod["status"]["containerStatuses"] = [{"name": "train", "restartCount": 1}]
    program.state["logs"] = {"a/p/train/previous": entry(FIRST, "KeyError: 1"), "a/p/train": entry(SECOND, "KeyError")}
    assert errors(program) == ["KeyError", "KeyError: 1"]


def test_hang_shows_both_texts_of_its_first_pod_without_control_characters(program, pod):
    hang = {"pods": ["p", "q"], "errorLines": pointer(FIRST), "output": pointer(SECOND)}
    program.groups()["a/first"]["status"] = {"hang": hang}
    program.state["logs"]["a/p/train"] = entry(FIRST, "a\33[2J\u202eb") + entry(SECOND, "one", "two")
    assert "its last error lines:\na[2Jb\n\noutput of --on-hang:\none\ntwo\n" in program.output("why", "a/first")


@pytest.mark.parametrize(
    ("case", "words"),
    [
        ("deleted", f"but that pod is gone. If you collect logs, search them for {SECOND}."),
        ("replaced", "but that pod is gone."),
        ("forbidden", "your account may not get pods and pods/log"),
        ("rotated", "was not found in the log of p"),
        ("unreachable", "cannot be read now"),
    ],
)
def test_missing_text_leaves_the_summary_and_the_reason(program, pod, case, words):
    program.state["logs"]["a/p/train"] = 500 if case == "unreachable" else "step 1\n"
    program.state["forbidden"] = ["pods/log"] if case == "forbidden" else []
    if case == "deleted":
        program.delete("pods", pod)
    if case == "replaced":
        pod["metadata"]["creationTimestamp"] = "2026-01-01T04:00:00Z"
    summary, reason, *_ = errors(program)
    assert (summary, words in reason) == (SUMMARY, True), reason


def test_json_has_the_texts_beside_the_unchanged_status(program, pod):
    result = json.loads(program.output("why", "a/first", "-o", "json"))
    assert result["status"] == program.groups()["a/first"]["status"]
    assert result["texts"][0] == {"pod": "p", "report": f"{SUMMARY}\n{pointer(SECOND)}", "lines": "KeyError: two"}


def test_no_log_is_read_for_a_report_or_for_a_status_that_has_the_text(program, pod):
    assert SUMMARY in program.output("report", "a/first", "--file", "-")
    program.groups()["a/first"]["status"] = {"incidents": [{"firstError": {"pod": "p", "errorLines": "KeyError: 3"}}]}
    assert errors(program) == ["KeyError: 3"]
    assert not any("/log?" in path for _, path in program.requests)
