"""The signs of life that the probe reads from the main thread's stack, in virtual time."""

import threading
from datetime import timedelta
from itertools import cycle
from types import SimpleNamespace

import pytest
from fusebox_probe.signs import Signs, activity
from fusebox_probe.stack import MainThread, Place


def call(name="main", file="/job/train.py", line=1):
    return SimpleNamespace(co_name=name, co_filename=file), line, line


def after_a_minute(*stacks, **fields):
    """The thread is found in each of the stacks in turn."""
    thread = SimpleNamespace(calls=cycle(stacks).__next__, has_new_call=lambda: False, timeout_milliseconds=lambda: 0)
    signs = Signs(lambda now: {"state": "working", "mainStillMilliseconds": 1000 * now} | fields, thread)
    return [signs.sample(now) for now in range(61)][-1]


def test_still_stack_is_quiet_and_is_sent_for_the_log():
    report = after_a_minute([call()])
    assert (report["quietMilliseconds"], report["stack"]) == (60_000, '  File "/job/train.py", line 1 in main')


@pytest.mark.parametrize("state, quiet", [("working", 0), ("joining", 60_000)])
def test_move_of_an_outer_frame_is_life_except_in_a_rendezvous(state, quiet):
    stacks = ([call("get"), call(line=line)] for line in (1, 2))
    assert after_a_minute(*stacks, state=state)["quietMilliseconds"] == quiet


@pytest.mark.parametrize(
    "outer, excuse",
    [
        (call("_save_checkpoint"), "save"),
        (call("upload_file"), "save"),
        (call("trace_dispatch", "/lib/bdb.py"), "debugger"),
        (call("checkpoint"), ""),
        (call("_maybe_log_save_evaluate"), ""),
    ],
)
def test_save_or_debugger_anywhere_on_the_stack_excuses_a_pause(outer, excuse):
    assert after_a_minute([call("write"), outer, call()])["excuse"] == excuse


@pytest.mark.parametrize(
    "outer, waits_in, answer",
    [
        (call("_save_checkpoint", "/transformers/trainer.py"), "", "saves"),
        (call("upload_file"), "", "saves"),
        (call("save", "/torch/distributed/checkpoint/state_dict_saver.py"), "gather", "waits"),
        (call("save", "/fabric/loggers/csv_logs.py"), "", "works"),
        (call("save_metrics"), "", "works"),
        (call("save_for_backward"), "", "works"),
        (call(), "", "works"),
    ],
)
def test_rank_saves_only_in_a_function_that_writes_no_log_and_waits_for_no_peer(outer, waits_in, answer):
    thread = SimpleNamespace(calls=lambda: [call("write"), outer, call()], place=lambda: Place(waits_in=waits_in))
    assert activity(thread) == answer


def test_polling_for_a_lock_file_is_no_move():
    report = after_a_minute(*([call("wait", "/torch/utils/file_baton.py", line), call()] for line in (1, 2)))
    assert (report["quietMilliseconds"], report["pollsLock"]) == (60_000, True)


@pytest.mark.parametrize("timeout, sent", [(600_000, None), (1_800_000, None), (7_200_000, 7_200_000), (2**62, 2**40)])
def test_only_a_raised_timeout_is_sent(timeout, sent):
    assert after_a_minute([call()], timeoutMilliseconds=timeout).get("timeoutMilliseconds") == sent


def test_timeout_of_one_barrier_is_read_from_its_frame():
    names = {"read": MainThread(threading.get_ident()).timeout_milliseconds}
    exec(compile("def barrier(timeout): return read()", "/torch/distributed/distributed_c10d.py", "exec"), names)
    assert [names["barrier"](each) for each in (timedelta(hours=2), None)] == [7_200_000, 0]
