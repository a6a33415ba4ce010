"""Printed commands and examples, as far as they can be checked without a cluster."""

import json
import os
import re
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from repository_text import FENCED_BLOCK, FILES, PAGES, ROOT, code_lines, read, section

# What the example of "Report steps" takes from the reader's own program: two passes over three batches.
TRAINING_PROGRAM = """
import fusebox.progress

class Loss:
    # A step that is faster than the agent's answer would be replaced by the next one.
    def backward(self): fusebox.progress.flush(agent.address)

fusebox.progress.FLUSH_SECONDS = 100

def model(batch): return Loss()

loader, passes, checkpoint_step = ["a", "b", "c"], 2, 40
"""


def printed_lines():
    return [(page, line) for page in PAGES for line in code_lines(read(page))]


@pytest.fixture
def fake_agent():
    """A server on loopback that records the path and the body of each POST in its list `posts`."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            self.server.posts.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.posts = []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def test_example_of_report_steps_reports_a_step_that_rises_across_passes(fake_agent):
    blocks = FENCED_BLOCK.findall(section("docs/guides/hangs.md", "Report steps"))
    (example,) = (code for language, code in blocks if language == "python")
    environment = os.environ | {
        "PYTHONPATH": str(ROOT / "client/python/src"),
        "FUSEBOX_ENDPOINT": f"http://127.0.0.1:{fake_agent.server_port}",
    }
    subprocess.run([sys.executable, "-c", TRAINING_PROGRAM + example], env=environment, check=True, timeout=120)
    assert fake_agent.posts == [("/v1/progress", {"step": step}) for step in range(40, 46)]


def test_printed_agent_commands_with_a_roster_choose_insecure_or_tls():
    commands = [(page, line.partition("#")[0]) for page, line in printed_lines() if "fusebox-agent" in line]
    assert [
        (page, line) for page, line in commands if "--roster" in line and not re.search("--(insecure|tls)", line)
    ] == []


def test_printed_commands_use_no_glob_that_misses_the_archive_of_the_sample_image():
    assert [(page, line) for page, line in printed_lines() if "-image.tar" in line and "*/target" in line] == []


def test_printed_commands_tag_images_with_the_current_version(version):
    tags = [(page, tag) for page, line in printed_lines() for tag in re.findall(r"fusebox/[\w${}]+:(\d[\d.]+)", line)]
    assert [(page, tag) for page, tag in tags if tag != version] == []


def test_samples_of_more_than_five_pods_follow_logs_with_max_log_requests():
    mistakes = []
    for sample in (name for name in FILES if re.fullmatch(r"deploy/samples/[^/]+\.yaml", name)):
        text = read(sample)
        if max(map(int, re.findall(r"(?:replicas|completions): (\d+)", text)), default=0) > 5:
            commands = re.findall(r"kubectl .* logs .* -f\b.*", text)
            mistakes += [(sample, command) for command in commands if "--max-log-requests" not in command]
    assert mistakes == []
