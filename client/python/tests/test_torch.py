from __future__ import annotations

import contextlib
import fcntl
import os
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Iterator
from pathlib import Path

from driver.host import free_port

import fusebox
from fusebox.torch import _end_connections, guard
from tests import testing_agent as answers
from tests.testing_agent import TestingAgent

MEMBER = '{"id":"b","name":"trainer-1","node":"n","address":"127.0.0.1:7946","self":false,"state":"Healthy"}'
GROUP = '{"group":"trainer","epoch":%d,"fuse":"%s","members":[' + MEMBER + "]}"
BURN = 'event: fuse-burnt\ndata: {"group":"trainer","epoch":%d,"cause":{"verdict":"Unreachable","subjects":[%s]}}\n\n'

CALLER = """
import socket, sys
import fusebox.torch

peer = socket.create_connection(("127.0.0.1", int(sys.argv[1])))

@fusebox.torch.guard()
def main():
    print("guarded", flush=True)
    if not peer.recv(1):
        raise ValueError("the peer is gone")

main()
"""

RANK = """
import os, signal
import torch, torch.distributed
import fusebox.torch

def main():
    torch.distributed.init_process_group("gloo")
    ones = torch.ones(1)
    torch.distributed.all_reduce(ones)
    print("reduced", flush=True)
    if os.environ["RANK"] == "1":
        os.kill(os.getpid(), signal.SIGSTOP)
    torch.distributed.all_reduce(ones)

(fusebox.torch.guard()(main) if os.environ["RANK"] == "0" else main)()
"""

OPTIONAL = """
import socket, sys
import fusebox.torch

peer = socket.create_connection(("127.0.0.1", int(sys.argv[1])))
try:
    with fusebox.torch.guard(optional=True):
        print("guarded", flush=True)
        peer.recv(1)
        raise ValueError("the peer is gone")
except fusebox.torch.FuseBurntError as error:
    print(error.cause.reason, error.cause.members[0].node)
"""

NCCL = """
import sys, types
import fusebox.torch

sys.modules["torch.distributed"] = types.SimpleNamespace(is_initialized=lambda: True, get_backend=lambda: "nccl")
with fusebox.torch.guard():
    pass
"""

LOCK = "import fcntl; fcntl.lockf(0, fcntl.LOCK_EX | fcntl.LOCK_NB)"


class DescriptorsTest(unittest.TestCase):
    """What a guard does to the descriptors of its process while the function goes on after a burn."""

    def assert_none_is_left_open(self) -> None:
        before = len(list(Path("/proc/self/fd").iterdir()))
        for _ in range(4):
            _end_connections(set(), 7117)
        self.assertEqual(before, len(list(Path("/proc/self/fd").iterdir())))

    def test_guard_leaves_no_duplicate_file_descriptor_open_when_it_ends_connections(self) -> None:
        with Path(os.devnull).open():
            self.assert_none_is_left_open()

    def test_guard_leaves_no_duplicate_of_a_socket_without_an_address_open(self) -> None:
        alg, xdp = (38, socket.SOCK_SEQPACKET), (44, socket.SOCK_RAW)
        for family, kind in (alg, xdp):
            with contextlib.suppress(OSError), socket.socket(family, kind):
                self.assert_none_is_left_open()
                return
        self.skipTest("the kernel lets this user open no such socket")

    def test_guard_keeps_the_programs_file_locks_when_it_ends_connections(self) -> None:
        with tempfile.TemporaryFile() as locked:
            fcntl.lockf(locked, fcntl.LOCK_EX | fcntl.LOCK_NB)

            _end_connections(set(), 7117)

            other = subprocess.run([sys.executable, "-c", LOCK], stdin=locked, stderr=subprocess.PIPE, check=False)
            self.assertIn(b"BlockingIOError", other.stderr)


class WithoutAgentTest(unittest.TestCase):
    def setUp(self) -> None:
        # Bound but not listening: connections are refused, and no other program can take the port.
        reserved = socket.socket()
        self.addCleanup(reserved.close)
        reserved.bind(("127.0.0.1", 0))
        self.absent = fusebox.Agent(f"http://127.0.0.1:{reserved.getsockname()[1]}")

    def test_guard_raises_before_the_function_runs_when_no_agent_answers(self) -> None:
        with self.assertRaises(fusebox.UnreachableError), guard(self.absent):
            self.fail("ran unguarded")

    def test_optional_guard_warns_and_runs_the_function_when_no_agent_answers(self) -> None:
        with self.assertLogs("fusebox", "WARNING") as logged:
            self.assertEqual(7, guard(self.absent, optional=True)(lambda: 7)())
        self.assertRegex(logged.output[0], "running without the Fusebox guard: cannot reach the agent at http:")

    def test_optional_guard_runs_the_function_when_the_agent_dies_before_the_lifeline_is_held(self) -> None:
        events = answers.held(answers.stream('event: snapshot\ndata: {"groups":[]}\n\n'))
        with TestingAgent(answers.json(200, '{"groups":[]}'), events, answers.text("")) as dying:
            with self.assertLogs("fusebox", "WARNING"):
                self.assertEqual(7, guard(fusebox.Agent(dying.endpoint, answers.GUARD), optional=True)(lambda: 7)())

    def test_optional_guard_without_an_agent_passes_on_the_functions_error(self) -> None:
        with self.assertRaisesRegex(ValueError, "a bad batch"), guard(self.absent, optional=True):
            raise ValueError("a bad batch")

    def test_optional_guard_raises_when_a_server_other_than_an_agent_answers(self) -> None:
        with TestingAgent(answers.json(200, "{}")) as other, self.assertRaises(fusebox.NotUnderstoodError):
            with guard(fusebox.Agent(other.endpoint, answers.GUARD), optional=True):
                self.fail("ran unguarded")


class GuardTest(unittest.TestCase):
    def setUp(self) -> None:
        self.burn = threading.Event()

    def agent(self, event: str = BURN % (4, MEMBER), host: str = "127.0.0.1") -> TestingAgent:
        """Answer as a guard asks: the groups, the events, the lifeline, and the groups again at each event."""
        group = GROUP.replace("127.0.0.1", host) % (3, "Burnt")

        def events(connection: socket.socket) -> None:
            answers.stream(f'event: snapshot\ndata: {{"groups":[{group}]}}\n\n')(connection)
            self.burn.wait(answers.GUARD)
            connection.sendall(f"{len(event):x}\r\n{event}\r\n".encode())
            answers.held(answers.text(""))(connection)

        now = answers.json(200, f'{{"groups":[{group}]}}')
        return TestingAgent(now, events, answers.held(answers.stream("held\n")), now, now, now)

    def test_guard_ends_connections_to_members_at_a_burn_and_names_the_failed_member(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as peer, self.agent() as agent:
            with _python(sys.executable, CALLER, agent, str(peer.getsockname()[1])) as caller:
                self.assertEqual("guarded", _line(caller))
                self.burn.set()
                _, said = caller.communicate(timeout=answers.GUARD)
        self.assertIn("ValueError: the peer is gone", said)
        burnt = "the fuse of trainer burnt in epoch 4: Unreachable trainer-1"
        self.assertEqual(f"fusebox.torch.FuseBurntError: {burnt}", said.strip().splitlines()[-1])

    def test_optional_guard_with_an_agent_raises_an_error_with_the_cause_of_the_burn(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as peer, self.agent() as agent:
            with _python(sys.executable, OPTIONAL, agent, str(peer.getsockname()[1])) as caller:
                self.assertEqual("guarded", _line(caller))
                self.burn.set()
                self.assertEqual("Unreachable n", caller.communicate(timeout=answers.GUARD)[0].strip())

    def errors_after_the_event(self, agent: TestingAgent, **environment: str) -> str:
        with socket.create_server(("127.0.0.1", 0)) as peer, agent:
            with _python(sys.executable, CALLER, agent, str(peer.getsockname()[1]), **environment) as caller:
                self.assertEqual("guarded", _line(caller))
                self.burn.set()
                return caller.communicate(timeout=answers.GUARD)[1]

    def test_guard_raises_when_the_member_is_removed_from_its_group(self) -> None:
        removal = 'event: group-removed\ndata: {"group":"trainer","epoch":4,"reason":"deleted"}\n\n'
        said = self.errors_after_the_event(self.agent(removal))
        self.assertIn("GroupRemovedError: this pod was removed from trainer in epoch 4: deleted", said)

    def test_guard_also_ends_connections_on_gloos_second_network_interface(self) -> None:
        said = self.errors_after_the_event(self.agent(host="127.0.0.9"), GLOO_SOCKET_IFNAME="lo")
        self.assertIn("connections ended: 1", said)
        self.assertIn("FuseBurntError", said)

    def test_guard_warns_when_it_finds_no_connection_to_end_at_a_burn(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as peer, self.agent(host="127.0.0.9") as agent:
            with _python(sys.executable, CALLER, agent, str(peer.getsockname()[1]), GLOO_SOCKET_IFNAME="") as caller:
                self.assertEqual("guarded", _line(caller))
                self.burn.set()
                assert caller.stderr
                self.assertIn("found no connection", caller.stderr.readline())

    def test_guard_warns_when_nccls_watchdog_would_end_the_process_first(self) -> None:
        for value, warns in (("3", True), ("0", False)):
            with self.subTest(value), self.agent() as agent:
                with _python(sys.executable, NCCL, agent, TORCH_NCCL_ASYNC_ERROR_HANDLING=value) as caller:
                    said = caller.communicate(timeout=answers.GUARD)[1]
                self.assertEqual(warns, "set TORCH_NCCL_ASYNC_ERROR_HANDLING=0" in said)

    def test_guard_ignores_an_earlier_burn_and_sends_a_leave_when_the_function_returns(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as peer, self.agent() as agent:
            with _python(sys.executable, CALLER, agent, str(peer.getsockname()[1])) as caller:
                connection, _ = peer.accept()
                self.assertEqual("guarded", _line(caller))
                asked = [agent.next_request() for _ in range(4)]
                connection.sendall(b"x")
                self.assertEqual(0, caller.wait(answers.GUARD))
                connection.close()
            self.assertEqual(["GET /v1/groups", "GET /v1/events", "GET /v1/lifeline", "GET /v1/groups"], asked)
            requests = iter(agent.next_request, 'POST /v1/leave {"reason": "finished"}')
            self.assertLessEqual({*requests}, {"GET /v1/groups"})

    def test_guarded_collective_raises_instead_of_waiting_for_a_frozen_rank(self) -> None:
        python = _python_with_torch()
        if not python:
            self.skipTest("no Python here has torch (Debian's package python3-torch)")
        with self.agent() as agent, contextlib.ExitStack() as ranks:
            port = free_port()
            rank0, rank1 = (
                ranks.enter_context(_python(python, RANK, agent, RANK=str(rank), MASTER_PORT=str(port)))
                for rank in (0, 1)
            )
            ranks.callback(rank1.send_signal, signal.SIGKILL)
            self.assertEqual("reduced", _line(rank0))
            self.assertEqual("reduced", _line(rank1))
            os.waitid(os.P_PID, rank1.pid, os.WSTOPPED | os.WNOWAIT)
            began = time.monotonic()
            self.burn.set()
            _, said = rank0.communicate(timeout=answers.GUARD)
            self.assertLess(time.monotonic() - began, answers.GUARD)
        self.assertIn("Connection closed by peer", said)
        self.assertIn("fusebox.torch.FuseBurntError: the fuse of trainer burnt in epoch 4", said)


@contextlib.contextmanager
def _python(
    python: str, program: str, agent: TestingAgent, *words: str, **more: str
) -> Iterator[subprocess.Popen[str]]:
    settings = {
        "FUSEBOX_ENDPOINT": agent.endpoint,
        "PYTHONPATH": str(Path(__file__).parent.parent / "src"),
        "PYTHONDONTWRITEBYTECODE": "1",
        "MASTER_ADDR": "127.0.0.1",
        "GLOO_SOCKET_IFNAME": "lo",
        "WORLD_SIZE": "2",
        "OMP_NUM_THREADS": "1",
    }
    process = subprocess.Popen(
        [python, "-c", program, *words],
        env={**os.environ, **settings, **more},
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )
    with process:
        try:
            yield process
        finally:
            process.kill()


def _line(process: subprocess.Popen[str]) -> str:
    assert process.stdout and process.stderr
    return process.stdout.readline().strip() or process.stderr.read()


def _python_with_torch() -> str | None:
    find = "import importlib.util, sys; sys.exit(importlib.util.find_spec('torch') is None)"
    for python in (sys.executable, "/usr/bin/python3"):
        if Path(python).exists() and subprocess.run([python, "-c", find], check=False).returncode == 0:
            return python
    return None
