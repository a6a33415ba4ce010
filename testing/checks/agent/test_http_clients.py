"""Common HTTP clients, with their default options and the header Fusebox-Client, against the real agent."""

import json
import sys
from pathlib import Path

import pytest
from client_programs import build, java, jdk_tool
from driver import ROOT
from driver.agents import GROUP

SOURCES = Path(__file__).resolve().parent / "http_clients"
HEADER = "Fusebox-Client: test"
PYTHON_LIBRARIES = ["urllib", "requests", "httpx"]
JAVA_CLASSES = ["HttpClient", "HttpURLConnection"]


@pytest.fixture(params=["curl", "wget", *PYTHON_LIBRARIES, "node", "go", *JAVA_CLASSES])
def command(request, tmp_path):
    """Returns the command for a GET, or with a body a POST. It prints the response, and fails on an error status."""
    name = request.param
    if name == "curl":
        return lambda url, *body: ["curl", "-fsSN", f"-H{HEADER}", url, *(f"-d{text}" for text in body)]
    if name == "wget":
        return lambda url, *body: ["wget", "-qO-", f"--header={HEADER}", url, *(f"--post-data={text}" for text in body)]
    if name in PYTHON_LIBRARIES:
        start = [sys.executable, "-u", SOURCES / "fetch.py", name]
    elif name in JAVA_CLASSES:
        build(jdk_tool("javac"), "-d", tmp_path, SOURCES / "Fetch.java")
        start = [*java(tmp_path, "Fetch"), name]
    elif name == "go":
        start = [tmp_path / "fetch"]
        # The module of fusebox-run selects the version of Go.
        build(ROOT / "tools/go", "build", "-o", *start, SOURCES / "fetch.go", cwd=ROOT / "run")
    else:
        start = ["node", SOURCES / "fetch.mjs"]
    return lambda url, *body: [*start, url, *body]


def test_http_client_with_the_client_header_works_on_reading_and_changing_routes(command, agent):
    def start(route, *body):
        return agent.start(command(f"{agent.endpoint}/v1/{route}", *body))

    def call(route, *body):
        process = start(route, *body)
        assert process.wait() == 0, route
        return json.loads(process.line() or "null")

    assert start("lifeline").line() == "held"
    events = start("events")
    assert "event: snapshot" in iter(events.line, None)
    assert call(f"groups/{GROUP}/await")["fuse"] == "Intact"
    assert call("progress", '{"step": 1}') is None
    assert call(f"groups/{GROUP}/signal", '{"reason": "NaN"}')["cause"]["detail"] == "NaN"
    assert "event: fuse-burnt" in iter(events.line, None)
    assert call("leave", '{"reason": "done"}') is None
    assert call("groups")["leaving"]
