"""Real agents that form one group on loopback, and the processes that a test runs beside them."""

import contextlib
import http.client
import json
import os
import queue
import shutil
import signal
import socket
import subprocess
import threading
import time

import pytest

DEADLINE_SECONDS = 120
GROUP = "trainer"

# A busy machine must not make a member look unreachable.
PATIENT_DETECTION = {"suspicionTimeoutMilliseconds": 60_000, "startupGraceSeconds": 600}


def program(name, package=None):
    """Returns the path of a program that the tests need."""
    return shutil.which(name) or pytest.fail(f"{name} is missing: install the Debian package {package or name}")


def wait_for(what, read):
    """Returns the first true result of read()."""
    deadline = time.monotonic() + DEADLINE_SECONDS
    while not (result := read()):
        assert time.monotonic() < deadline, f"waited {DEADLINE_SECONDS} s for {what}"
        time.sleep(0.02)
    return result


class Process:
    """A command in a process group of its own, whose output is read line by line with a deadline."""

    def __init__(self, command, **environment):
        inherited = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        self.popen = subprocess.Popen(
            command,
            env=inherited | {name: str(value) for name, value in environment.items()},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self._lines = queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        with self.popen.stdout:
            for line in self.popen.stdout:
                self._lines.put(line.rstrip("\n"))
        self._lines.put(None)

    def line(self):
        """Returns the next line of the output, or None at its end."""
        return self._lines.get(timeout=DEADLINE_SECONDS)

    def tell(self, line):
        print(line, file=self.popen.stdin, flush=True)

    def wait(self):
        return self.popen.wait(DEADLINE_SECONDS)

    def kill(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.popen.pid, signal.SIGKILL)
        self.wait()
        self.popen.stdin.close()


class Agent:
    """The local API of one running agent."""

    def __init__(self, port, processes):
        self.port = port
        self.endpoint = f"http://127.0.0.1:{port}"
        self._processes = processes

    def start(self, command, **environment):
        """Starts a program of this agent's pod. It is killed at the end of the test."""
        process = Process(command, FUSEBOX_ENDPOINT=self.endpoint, **environment)
        self._processes.callback(process.kill)
        return process

    def request(self, method, path, body=None, headers=None):
        """Returns the response with its body unread. Closing it closes the connection."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_SECONDS)
        connection.request(method, path, body and json.dumps(body), headers or {})
        with connection.sock:  # The response holds the socket open until it is closed itself.
            return self._processes.enter_context(connection.getresponse())

    def get(self, path):
        with self.request("GET", path) as response:
            assert response.status == 200, response.read()
            return json.load(response)

    def post(self, path, body=None, headers=None):
        """Returns the status."""
        with self.request("POST", path, body, headers) as response:
            return response.status

    def group(self):
        return self.get(f"/v1/groups/{GROUP}")

    def outcome(self):
        """Waits until the first member has left or the fuse has burnt. Returns "Left", or the cause of the burn."""

        def read():
            snapshot = self.get("/v1/groups")
            group = snapshot["groups"][0]
            if group["fuse"] == "Burnt":
                return group["cause"].get("verdict", group["cause"]["kind"])
            # An agent shows its own leave as "leaving", and that of a peer as the peer's state.
            first = group["members"][0]
            return (snapshot["leaving"] if first["self"] else first["state"] == "Left") and "Left"

        return wait_for("a leave or a burn", read)


def start_group(homes, folder, processes, options=(), detection=lambda home: PATIENT_DETECTION):
    """Starts one agent from each home, and returns them when the group is intact. The ExitStack ends them."""
    with contextlib.ExitStack() as reserved:
        ports = [reserved.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in homes * 2]
    members = [{"id": f"m{n}", "address": f"127.0.0.1:{ports.pop()}", "node": f"n{n}"} for n in range(len(homes))]
    agents = []
    for home, member, port in zip(homes, members, ports):
        roster = folder / f"{member['id']}.json"
        roster.write_text(json.dumps({"group": GROUP, "epoch": 1, "members": members, "detection": detection(home)}))
        command = [home / "bin/fusebox-agent", "--roster", roster, "--self", member["id"], "--insecure"]
        process = Process([*command, "--local-port", str(port), "--health-port", "0", *options])
        processes.callback(process.kill)
        agents.append((Agent(port, processes), process))
    for agent, process in agents:
        _await_intact(agent, process)
    return [agent for agent, _ in agents]


def _await_intact(agent, process):
    def is_intact():
        assert process.popen.poll() is None, "an agent ended at its start; its log is in the captured output"
        with contextlib.suppress(ConnectionRefusedError), agent.request("GET", f"/v1/groups/{GROUP}") as response:
            return json.load(response).get("fuse") == "Intact"

    wait_for("the group to become intact", is_intact)
