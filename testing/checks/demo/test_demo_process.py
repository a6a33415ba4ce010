"""How ./fusebox demo --web starts and ends."""

import contextlib
import os
import select
import signal
import socket
import subprocess
from pathlib import Path

import httpx
import pytest
import web_demo
from embedded import pidfd

pytestmark = pytest.mark.usefixtures("agent_home")


def processes_of(demo):
    """Returns the state letter of each process in the demo's session, by pid."""
    states = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            state, _, _, session, *_ = (folder / "stat").read_text().rpartition(")")[2].split()
            if int(session) == demo.process.pid:
                states[int(folder.name)] = state
    return states


def ends(pid):
    try:
        handle = pidfd.open_process(pid)
    except ProcessLookupError:
        return True
    try:
        return bool(select.select([handle], [], [], web_demo.DEADLINE_SECONDS)[0])
    finally:
        os.close(handle)


@pytest.fixture
def demo(tmp_path):
    with web_demo.running(JDK_JAVA_OPTIONS=f"-Djava.io.tmpdir={tmp_path}") as started:
        yield started


def test_ctrl_c_leaves_no_process_and_no_file_while_a_member_is_frozen(demo, tmp_path):
    demo.await_ready()
    assert demo.request("POST", "fault?action=freeze&member=trainer-0").status_code == 204
    next(message for message in demo.messages() if "T" in processes_of(demo).values())
    assert list(tmp_path.glob("fusebox-demo-*"))

    os.killpg(demo.process.pid, signal.SIGINT)

    assert demo.process.wait(web_demo.DEADLINE_SECONDS) == 128 + signal.SIGINT
    assert all(map(ends, processes_of(demo)))
    assert not list(tmp_path.glob("fusebox-demo-*"))


@pytest.mark.long
def test_stream_ends_without_an_incident_when_the_demo_is_stopped(demo):
    demo.await_ready()
    messages = demo.messages()
    statuses = [next(messages)["groups"][web_demo.GROUP]["status"]]

    demo.process.terminate()

    with contextlib.suppress(httpx.TransportError):
        statuses.extend(message["groups"][web_demo.GROUP]["status"] for message in messages)
    assert [status["incidents"] for status in statuses if status["incidents"]] == []


def test_agents_end_when_the_demo_is_killed(demo):
    next(message for message in demo.messages() if message["views"][web_demo.GROUP])

    demo.process.kill()

    assert all(map(ends, processes_of(demo)))


def refusal(*options):
    done = subprocess.run([*web_demo.COMMAND, *options], capture_output=True, text=True, timeout=900)
    assert done.stdout == ""
    (line,) = [line for line in done.stderr.splitlines() if "] building" not in line]
    return done.returncode, line


@pytest.mark.parametrize("option", ["--cluster", "--port=65536", "--port=any"])
def test_bad_option_gets_one_line_that_names_it(option):
    code, line = refusal(option)
    assert code == 2
    assert option.split("=")[0] in line


def test_port_in_use_gets_one_line():
    with socket.create_server(("127.0.0.1", 0)) as taken:
        code, line = refusal(f"--port={taken.getsockname()[1]}")
    assert code == 1
    assert line.endswith("choose another --port")
