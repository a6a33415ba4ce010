"""What the probe concludes from a real stack."""

import gc
import threading
import time
from types import SimpleNamespace

import pytest
from fusebox_probe.stack import MainThread


@pytest.mark.parametrize(
    "code, waits_in, is_elsewhere",
    [
        ("native.sleep()", "", True),
        ("native.acquire(\nTrue,\n)", "", True),
        ("event.wait()", "", True),
        ("native.wait()", "wait", False),
        ("native.sleep() or native.is_completed()", "wait", False),
        ("native.item()", "", False),
    ],
)
def test_blocking_call_tells_whether_a_thread_waits_for_a_peer(code, waits_in, is_elsewhere):
    lock, event, watched = threading.Lock(), threading.Event(), MainThread(None)
    native = SimpleNamespace(**dict.fromkeys(["sleep", "acquire", "wait", "item"], lock.acquire))
    program = compile(f"earlier = native.sleep, native.wait\n{code}", "/job/data.py", "exec")
    thread = threading.Thread(target=exec, args=[program, {"native": native, "event": event}], daemon=True)
    wanted = {"location": "data.py:2", "waits_in": waits_in, "is_elsewhere": is_elsewhere}
    with lock:
        thread.start()
        watched.identity, deadline = thread.ident, time.monotonic() + 60
        while (place := vars(watched.place())) != wanted:
            assert time.monotonic() < deadline, place
    event.set()
    thread.join()


@pytest.mark.parametrize("switch", [gc.disable, gc.enable])
def test_reading_the_stack_leaves_the_collector_as_the_program_has_set_it(switch, request):
    request.addfinalizer(gc.enable)
    switch()
    MainThread(threading.get_ident()).place()
    assert gc.isenabled() == (switch is gc.enable)


@pytest.mark.parametrize(
    "file, function, found",
    [
        ("/torch/autograd/graph.py", "_engine_run_backward", (True, False)),
        ("/job/model.py", "backward", (True, False)),
        ("/torch/autograd/function.py", "save_for_backward", (False, False)),
        ("/torch/distributed/distributed_c10d.py", "recv", (False, True)),
    ],
)
def test_innermost_call_tells_a_backward_pass_and_an_operation(file, function, found):
    lock, watched = threading.Lock(), MainThread(None)
    program = compile(f"def {function}():\n    lock.acquire()\n{function}()", file, "exec")
    thread = threading.Thread(target=exec, args=[program, {"lock": lock}], daemon=True)
    with lock:
        thread.start()
        watched.identity, deadline = thread.ident, time.monotonic() + 60
        while [code.co_name for code, _, _ in watched.calls()[:1]] != [function]:
            assert time.monotonic() < deadline
        watched.position()
        assert watched.innermost_call() == found
    thread.join()
