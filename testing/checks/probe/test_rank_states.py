"""The probe's reports in virtual time. The dumps are written from PyTorch's source; none was recorded on a GPU."""

import json
import sys
from types import SimpleNamespace

import pytest
from fusebox_probe.rank import Rank
from fusebox_probe.recorder import Captures, Recorder
from fusebox_probe.stack import Place

MAIN, OTHER_THREAD = 1, 2


class Group:
    count = 0

    def _get_sequence_number_for_group(self):
        return self.count

    def size(self):
        return 4


class Cuda:
    """Stands for torch.cuda and torch._C in the probe's thread. A selection or a query creates a context."""

    def __init__(self):
        self.contexts, self.device, self.selections, self.initialized = {2}, 0, 0, True

    def is_initialized(self):
        return self.initialized

    def device_count(self):
        return 4

    def _cuda_hasPrimaryContext(self, device):
        return device in self.contexts

    def set_device(self, device):
        self.device, self.selections, self.initialized = device, self.selections + 1, True
        self.contexts.add(device)

    def query_events(self):
        self.contexts.add(self.device)


class Process:
    """Stands for PyTorch and for the main thread, which stays at its instruction unless a test moves it."""

    identity = MAIN
    instruction = 1
    is_in_backward = False

    def __init__(self, native, backend="gloo", recorder="gloo"):
        self.groups = {"0": Group(), "1": Group()}
        self.entries, self.statuses, self.readings, self.now, self.at = [], {}, 0, 0, Place("train.py:8")

        def generic(entries, only_active, backend="gloo"):
            """_dump_fr_trace_json(includeCollectives: bool, onlyActive: bool, backend: str = 'gloo')"""
            return self._dump(entries) if backend == recorder else "{}"

        def legacy(entries, only_active):
            if entries:
                self.cuda.query_events()
            return self._dump(entries)

        self.cuda = sys.modules["torch.cuda"]
        native._dump_fr_trace_json = generic
        if recorder == "legacy":
            native._dump_nccl_trace_json = legacy
        names = {group: name for name, group in self.groups.items()}
        world = SimpleNamespace(pg_names=names, default_pg=self.groups["0"], pg_backend_config={0: f"cuda:{backend}"})
        c10d = SimpleNamespace(_world=world, get_rank=lambda: 2, get_world_size=lambda: 4)
        self.captures = Captures()
        self.recorder = Recorder(c10d, 100, self.captures)
        self._rank = Rank(self.recorder, self)

    def _dump(self, entries):
        self.readings += entries
        return json.dumps({"pg_status": self.statuses, "entries": self.entries if entries else [], "unknown": {}})

    def position(self):
        return self.instruction

    def move(self):
        self.instruction += 1

    def innermost_call(self):
        return self.is_in_backward, bool(self.at.waits_in)

    def place(self):
        return self.at

    def call(self, name, group="0", **fields):
        self.groups[group].count += 1
        count = self.statuses[group] = self.groups[group].count
        entry = {"pg_id": group, "process_group": [group, ""], "profiling_name": f"any:{name}", "is_p2p": False}
        entry |= {"collective_seq_id": count, "p2p_seq_id": 0, "op_id": count, "thread_id": str(MAIN)}
        self.entries.append(entry | {"retired": True, "state": "scheduled", "time_created_ns": 100} | fields)

    def after(self, seconds, each_tick=lambda: None):
        for _ in range(int(2 * seconds)):
            each_tick()
            self.now += 0.5
            report = self._rank.sample(self.now)
        return report


@pytest.fixture
def native(monkeypatch):
    monkeypatch.setenv("TORCH_FR_BUFFER_SIZE", "2000")
    monkeypatch.setitem(sys.modules, "torch._C._distributed_c10d", SimpleNamespace())
    monkeypatch.setitem(sys.modules, "torch.cuda", Cuda())
    monkeypatch.setitem(sys.modules, "torch._C", sys.modules["torch.cuda"])
    return sys.modules["torch._C._distributed_c10d"]


@pytest.fixture
def process(native):
    return Process(native)


@pytest.mark.parametrize("kind", [("gloo", "gloo"), ("nccl", "legacy"), ("nccl", "nccl2"), ("nccl-lazy", "nccl-lazy")])
def test_rank_waits_in_its_oldest_open_collective_after_one_reading(native, kind):
    process = Process(native, *kind)
    process.call("recv 0<-1", is_p2p=True, retired=False)
    process.call("all_reduce", retired=False, input_sizes=[[8]])
    process.call("barrier", retired=False)
    assert process.after(1)["state"] == "moving"
    report = process.after(60)
    assert (report["state"], process.readings) == ("waiting", 1)
    assert report["operation"] == {"name": "all_reduce", "group": "0", "groupSize": 4, "sequence": 2, "shape": "[[8]]"}


def test_rank_works_despite_parts_of_an_ended_batch_and_entries_of_destroyed_groups(process):
    batch = {"is_p2p": True, "collective_seq_id": 0, "p2p_seq_id": 1}
    process.call("barrier", retired=False, time_created_ns=99)
    process.call("barrier", retired=False, process_group=["destroyed", ""])
    process.call("send 0->1", retired=False, **batch)
    process.call("coalesced", retired=False, state="completed", **batch)
    assert process.after(2)["state"] == "working"


def test_end_of_an_operation_on_the_device_is_movement(process):
    process.call("all_reduce", retired=False)
    assert process.after(2)["state"] == "waiting"
    process.entries[0]["retired"], process.statuses["0"] = True, "ended"
    assert process.after(0.5)["state"] == "moving"
    assert process.after(1)["state"] == "working"


def test_rank_is_never_called_working_if_its_backend_has_no_recorder(native):
    assert Process(native, "mpi").after(9)["state"] == "moving"


def test_rank_is_never_called_working_if_its_operations_are_not_recorded(native):
    process = Process(native, "nccl", "legacy")
    process.groups["0"].count = 5
    assert process.after(9)["state"] == "moving"


@pytest.mark.parametrize("size", ["0", "1000000"])
def test_probe_refuses_a_recorder_that_is_off_or_too_large_to_read(native, monkeypatch, size):
    monkeypatch.setenv("TORCH_FR_BUFFER_SIZE", size)
    with pytest.raises(ValueError, match="set TORCH_FR_BUFFER_SIZE"):
        Process(native)


def test_rank_that_sleeps_with_an_open_operation_is_elsewhere(process):
    process.call("all_reduce", retired=False)
    process.at = Place(is_elsewhere=True)
    assert process.after(2)["state"] == "elsewhere"


def test_traffic_of_another_thread_hides_no_pause_and_is_no_wait(process):
    process.call("barrier")
    report = process.after(60, lambda: process.call("all_reduce", "1", thread_id=OTHER_THREAD, retired=False))
    assert (report["state"], report["mainStillMilliseconds"], process.readings) == ("working", 59_500, 1)


@pytest.mark.parametrize("thread", [{}, {"thread_id": OTHER_THREAD, "thread_name": "pt_autograd_0"}])
def test_main_thread_that_trains_in_another_group_moves_although_it_is_always_seen_in_one_call(process, thread):
    process.call("barrier", retired=False)
    report = process.after(60, lambda: process.call("all_reduce", "1", **thread))
    assert (report["state"], report["mainStillMilliseconds"], process.readings) == ("moving", 0, 1)


def test_slow_steps_soon_cost_no_reading_but_a_longer_pause_does(process):
    for _ in range(200):
        process.call("all_reduce")
        process.after(4)
    assert process.readings <= 6
    assert process.after(3)["state"] == "working"


@pytest.mark.parametrize("gathers, usual", [(1, None), (2, {"name": "barrier", "group": "0"})])
def test_history_tells_which_collective_a_rank_has_left_out(process, gathers, usual):
    for call in 3 * [("all_gather", "1"), ("all_gather", "1"), ("barrier", "0")] + gathers * [("all_gather", "1")]:
        process.call(*call)
    process.call("all_gather", "1", retired=False)
    assert process.after(2).get("usual") == usual


@pytest.mark.parametrize("sends, usual", [(4, None), (5, {"name": "barrier", "group": "0"})])
def test_count_of_unrecorded_sends_tells_which_collective_a_rank_has_left_out(process, sends, usual):
    for following in (4, 4, sends):
        process.call("barrier")
        process.groups["0"].count += following
    process.at = Place(waits_in="recv")
    assert process.after(2).get("usual") == usual


@pytest.mark.parametrize(("recorder", "state", "readings"), [("legacy", "moving", 0), ("nccl2", "waiting", 1)])
def test_entries_of_the_older_backend_are_not_read_after_the_capture_of_a_graph(native, recorder, state, readings):
    process = Process(native, "nccl", recorder)
    process.captures.begin()
    process.call("send 0->1", is_p2p=True, retired=False)
    report = process.after(5)
    assert (report["state"], process.readings, "CUDA graphs" in report.get("note", "")) == (
        state,
        readings,
        not readings,
    )


@pytest.mark.parametrize("contexts", [{0}, {2}, {1, 3}])
def test_readings_of_the_older_backend_create_no_cuda_context_and_select_a_device_once(native, contexts):
    process = Process(native, "nccl", "legacy")
    process.cuda.contexts = set(contexts)
    for seconds in (5, 60):
        process.call("all_reduce", retired=False)
        assert process.after(seconds)["state"] == "waiting"
    assert (process.readings, process.cuda.contexts, process.cuda.selections) == (2, contexts, 1)


def test_entries_of_the_older_backend_are_read_only_once_the_program_has_a_cuda_context(native):
    process = Process(native, "nccl", "legacy")
    process.cuda.contexts = set()
    assert (process.after(5)["state"], process.cuda.contexts) == ("working", set())
    process.cuda.contexts = {3}
    process.call("all_reduce", retired=False)
    assert (process.after(60)["state"], process.cuda.contexts) == ("waiting", {3})


def test_probe_does_not_initialise_cuda_and_never_calls_such_a_rank_working(native):
    process = Process(native, "nccl", "legacy")
    process.cuda.initialized = False
    process.call("barrier", retired=False)
    assert (process.after(5)["state"], process.cuda.initialized, process.cuda.contexts) == ("moving", False, {2})


@pytest.mark.parametrize(
    ("backend", "recorder", "captures"), [("gloo", "gloo", False), ("nccl", "nccl2", False), ("nccl", "legacy", True)]
)
def test_probe_selects_no_device_if_it_queries_no_cuda_events(native, backend, recorder, captures):
    process = Process(native, backend, recorder)
    if captures:
        process.captures.begin()
    process.call("all_reduce", retired=False)
    process.after(5)
    assert process.cuda.selections == 0


def test_costly_reading_is_not_repeated_in_a_familiar_pause_but_is_in_a_longer_one(process):
    process.call("barrier")
    process.after(5)
    process.recorder.entry_seconds = 0.6
    process.after(55, lambda: process.call("barrier"))
    assert (process.after(5)["state"], process.readings) == ("moving", 1)
    assert (process.after(5)["state"], process.readings) == ("working", 2)


@pytest.mark.parametrize("place, state", [(Place(), "working"), (Place(waits_in="wait"), "waiting")])
def test_rank_that_only_sends_and_receives_under_gloo_is_judged_without_entries(process, place, state):
    process.groups["0"].count, process.at = 5, place
    assert process.after(2)["state"] == state


def test_rank_that_computes_with_an_open_operation_waits_only_once_its_main_thread_has_settled(process):
    process.call("all_reduce", retired=False, timeout_ms=7)
    assert process.after(20, process.move)["state"] == "elsewhere"
    assert process.after(3)["state"] == "elsewhere"
    report = process.after(2)
    assert (report["state"], report["timeoutMilliseconds"]) == ("waiting", 7)


def test_rank_that_polls_its_open_operation_waits(process):
    process.call("all_reduce", retired=False)
    process.at = Place(waits_in="wait")
    assert process.after(20, process.move)["state"] == "waiting"


def status(enqueued, completed):
    return {"last_enqueued_collective": str(enqueued), "last_completed_collective": str(completed)}


def test_work_is_the_collectives_of_all_groups_and_the_time_since_the_last(process):
    assert process.after(1)["work"] is None
    for group in "0", "1", "1":
        process.call("all_reduce", group)
    work = process.after(2)["work"]
    assert (work["collectives"], work["stillMilliseconds"]) == (3, 1500)
    del process.recorder._c10d._world.pg_names[process.groups["1"]]
    process.call("barrier")
    assert process.after(1)["work"]["collectives"] == 4, "the collectives of a destroyed group stay counted"


def test_side_group_is_left_out_of_the_work_without_a_pause_that_reveals_it(process):
    def step():
        process.move()
        process.call("all_reduce")
        process.call("all_reduce", "1", thread_id=OTHER_THREAD)
        process.statuses = {"0": status(process.now, process.now), "1": status(2, 1)}

    before, after = (process.after(10, step)["work"] for _ in range(2))
    assert [after[name] - before[name] for name in ("collectives", "samples", "outside")] == [20, 20, 20]
    assert process.readings == 1


@pytest.mark.parametrize(
    ("statuses", "waits_in", "samples", "outside"),
    [
        ({"0": status(5, 5), "1": status(-1, -1)}, "", 1, 1),
        ({"0": status(5, 5), "1": status(3, 2)}, "", 1, 0),
        ({"0": status(5, 900)}, "", 1, 0),
        ({"0": status(5, 5)}, "recv", 1, 0),
        ({"0": {"later": "form"}}, "", 0, 0),
        ({}, "", 0, 0),
    ],
)
def test_sample_counts_as_outside_only_if_no_operation_is_open(process, statuses, waits_in, samples, outside):
    process.call("all_reduce")
    process.statuses, process.at = statuses, Place(waits_in=waits_in)
    work = process.after(0.5)["work"]
    assert (work["samples"], work["outside"]) == (samples, outside)


def test_statuses_that_a_large_job_has_not_read_again_count_for_no_sample(process):
    process.call("all_reduce")
    process.statuses = {"0": status(1, 1)}
    process.after(0.5)
    process.recorder.status_seconds, process.is_in_backward = 0.01, True
    work = process.after(5, lambda: process.call("all_reduce"))["work"]
    assert work == {"collectives": 11, "stillMilliseconds": 0, "samples": 1, "outside": 1, "inBackward": 10}


def test_rank_whose_graphs_hide_its_operations_counts_no_sample(native):
    process = Process(native, "nccl", "legacy")
    process.captures.begin()
    process.call("all_reduce")
    process.statuses = {"0": status(1, 1)}
    assert process.after(2)["work"]["samples"] == 0
