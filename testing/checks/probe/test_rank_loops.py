"""Whether a real thread that is always found in the same stack has advanced. The test ends each of its waits."""

import dis
import queue
import sys
import threading
import time
import weakref
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any

import pytest
from fusebox_probe.signs import Signs
from fusebox_probe.stack import MainThread

LIBRARY = """
def request(*_):
    wait()

def poll():
    while goes_on():
        request()
"""
PROGRAM = """
def grade():
    wait()

def asks_a_server():
    while goes_on():
        request(make_tensor())

def calls_native_code():
    while goes_on():
        grade()

def waits_in_a_library():
    poll()
"""


class Tensor:
    pass


class Program:
    """Runs one function of PROGRAM in a thread."""

    def __init__(self) -> None:
        self.tensors: list[weakref.ref[Tensor]] = []
        self._answers: queue.SimpleQueue[None] = queue.SimpleQueue()
        self._rounds, self._ends = 0, False

    def start(self, function: str, library: str) -> None:
        names: dict[str, Any] = {"wait": self._answers.get, "goes_on": self._goes_on, "make_tensor": self._make_tensor}
        exec(compile(LIBRARY, f"/lib/site-packages/{library}", "exec"), names)
        exec(compile(PROGRAM, "/job/train.py", "exec"), names)
        self._thread = threading.Thread(target=names[function], daemon=True)
        self._thread.start()
        self.watched = MainThread(self._thread.ident)
        self._await_wait(1)

    def answer(self) -> None:
        """Ends one wait, and returns when the thread is in the next."""
        rounds = self._rounds
        self._answers.put(None)
        self._await_wait(rounds + 1)

    def end(self) -> None:
        self._ends = True
        self._answers.put(None)
        self._thread.join()

    def _goes_on(self) -> bool:
        self._rounds += 1
        return not self._ends

    def _make_tensor(self) -> Tensor:
        self.tensors.append(weakref.ref(tensor := Tensor()))
        return tensor

    def _await_wait(self, rounds: int) -> None:
        deadline = time.monotonic() + 60
        while self._rounds < rounds or not self._waits():
            assert time.monotonic() < deadline

    def _waits(self) -> bool:
        code, _, offset = self.watched.calls()[0]
        return code.co_name in ("request", "grade") and "CALL" in dis.opname[code.co_code[offset]]


@pytest.fixture
def program() -> Iterator[Program]:
    running = Program()
    yield running
    running.end()


def quiet_seconds(program: Program, between_samples: Callable[[], object], state: str = "working") -> object:
    """Takes 21 samples, a virtual second apart."""
    signs = Signs(lambda now: {"state": state, "mainStillMilliseconds": 1000 * now}, program.watched)
    for now in range(1, 21):
        signs.sample(now)
        between_samples()
    return signs.sample(21)["quietMilliseconds"] / 1000


@pytest.mark.parametrize("state", ["working", "elsewhere"])
def test_loop_of_short_requests_is_alive(program: Program, state: str) -> None:
    program.start("asks_a_server", "client.py")
    assert quiet_seconds(program, program.answer, state) == 0


@pytest.mark.skipif(sys.version_info < (3, 10), reason="the program's own frames get no mark")
def test_loop_over_an_own_function_that_waits_is_alive(program: Program) -> None:
    program.start("calls_native_code", "client.py")
    assert quiet_seconds(program, program.answer) == 0


@pytest.mark.parametrize("function", ["asks_a_server", "calls_native_code"])
def test_one_long_wait_is_lifeless(program: Program, function: str) -> None:
    program.start(function, "client.py")
    assert quiet_seconds(program, lambda: None) == 21


def test_polling_within_one_call_of_a_library_is_lifeless(program: Program) -> None:
    program.start("waits_in_a_library", "torch/utils/data/dataloader.py")
    assert quiet_seconds(program, program.answer) == 21


def test_repeated_tries_for_a_lock_file_are_lifeless(program: Program) -> None:
    program.start("asks_a_server", "filelock/_api.py")
    assert quiet_seconds(program, program.answer) == 20


@pytest.mark.parametrize("state", ["waiting", "joining"])
def test_rank_that_polls_for_its_peers_is_lifeless(program: Program, state: str) -> None:
    program.start("asks_a_server", "client.py")
    assert quiet_seconds(program, program.answer, state) == 21


@pytest.mark.parametrize("wait, awaits_thread", [("future", True), ("join", True), ("event", False)])
def test_only_a_wait_for_a_result_awaits_a_thread(wait: str, awaits_thread: bool) -> None:
    future: Future[None] = Future()
    event = threading.Event()
    other = threading.Thread(target=event.wait, daemon=True)
    waits: dict[str, Callable[[], object]] = {"future": future.result, "join": other.join, "event": event.wait}
    waiter = threading.Thread(target=lambda: waits[wait](), daemon=True)
    other.start()
    waiter.start()
    watched, deadline = MainThread(waiter.ident), time.monotonic() + 60
    while not {"wait", "join"} & {code.co_name for code, _, _ in watched.calls()}:
        assert time.monotonic() < deadline

    report = Signs(lambda _: {"state": "working", "mainStillMilliseconds": 5000}, watched).sample(5)

    future.set_result(None)
    event.set()
    assert report["awaitsThread"] is awaits_thread


def test_sampled_call_frees_its_arguments_when_it_returns(program: Program) -> None:
    program.start("asks_a_server", "client.py")
    assert program.watched.has_new_call()
    program.answer()
    assert [tensor() is None for tensor in program.tensors] == [True, False]


def test_trace_function_of_a_debugger_stays(program: Program) -> None:
    program.start("asks_a_server", "client.py")
    frame, trace = sys._current_frames()[program.watched.identity], lambda *_: None
    frame.f_trace = trace
    assert not program.watched.has_new_call()
    assert frame.f_trace is trace
