"""Reads PyTorch's process groups and flight recorders. All of that is private, so each feature is looked for."""

from __future__ import annotations

import os
import sys
import time
from _thread import allocate_lock

from .history import Entry

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

# Reading an entry holds the interpreter's lock for about 50 microseconds, and takes some kilobytes.
_MAX_ENTRIES = 20_000
_DEFAULT_ENTRIES = 2000
# Releases before 2.8 know only the second one.
_SIZE_VARIABLES = ("TORCH_FR_BUFFER_SIZE", "TORCH_NCCL_TRACE_BUFFER_SIZE")
_LONGEST_READING_SECONDS = 5
_AFTER_CAPTURE = (
    "--watch-ranks reads no operations of NCCL any more, because the program captures CUDA graphs; "
    "a rank that hangs in its own code is no longer named, and hangs in a wait for the GPU will not be restarted"
)


def switch_on() -> None:
    """Gives the recorder a size, unless the program or its container has."""
    if not any(name in os.environ for name in _SIZE_VARIABLES):
        is_older = not hasattr(sys.modules.get("torch._C._distributed_c10d"), "_dump_fr_trace_json")
        # Only native code reads it, so os.environ stays as it is.
        os.putenv(_SIZE_VARIABLES[is_older], str(_DEFAULT_ENTRIES))


def _select_device() -> bool:
    """Gives this thread a GPU on which the process already has a CUDA context, and returns whether there is one.

    A new thread has GPU 0, where a call of CUDA can create a context that takes 500 MiB from another rank. Selecting
    a GPU creates a context too, so neither LOCAL_RANK nor the main thread's device is safe to select.
    """
    cuda = sys.modules.get("torch.cuda")
    # Otherwise set_device would initialise CUDA, and run the program's deferred calls, in this thread.
    if cuda is None or not cuda.is_initialized():
        return False
    device = next(filter(sys.modules["torch._C"]._cuda_hasPrimaryContext, range(cuda.device_count())), None)
    if device is not None:
        cuda.set_device(device)
    return device is not None


class Captures:
    """A reading of the older NCCL backend's entries queries CUDA events, which can crash the capture of a graph."""

    def __init__(self) -> None:
        self.have_begun = False
        self.reading = allocate_lock()

    def begin(self) -> None:
        """Returns when no such reading runs, and none will."""
        self.have_begun = True
        if self.reading.acquire(timeout=_LONGEST_READING_SECONDS):
            self.reading.release()


class Recorder:
    """The recorders of all backends in use. It keeps no reference to a process group. Only one thread may use it."""

    def __init__(self, c10d: Any, made_at_nanos: int, captures: Captures | None = None) -> None:
        """Entries from before `made_at_nanos` belong to an earlier default group, whose names are used again."""
        self._c10d, self._made_at_nanos = c10d, made_at_nanos
        self._native = sys.modules["torch._C._distributed_c10d"]
        if not hasattr(self._native, "_dump_fr_trace_json") and not hasattr(self._native, "_dump_nccl_trace_json"):
            raise LookupError("this PyTorch has no flight recorder that the probe can read")
        size = int(next(filter(None, map(os.environ.get, _SIZE_VARIABLES)), _DEFAULT_ENTRIES))
        if not 0 < size <= _MAX_ENTRIES:
            raise ValueError(f"the flight recorder's size is {size}; set TORCH_FR_BUFFER_SIZE to 1 to {_MAX_ENTRIES}")
        self.rank: int = c10d.get_rank()
        self.world_size: int = c10d.get_world_size()
        self.default_group: str = c10d._world.pg_names[c10d._world.default_pg]
        # The processor time of the last call of `statuses`, and of `entries`.
        self.status_seconds = self.entry_seconds = 0.0
        self._captures = captures or Captures()
        self._has_all_backends = self._has_device = False
        self._configurations: set[str] = set()
        self._dumps: dict[str, Callable[[bool], bytes]] = {}
        self._uncounted: set[str] = set()

    @property
    def note(self) -> str:
        """A line for the log if the probe reads less than it could."""
        return _AFTER_CAPTURE if self._captures.have_begun and "nccl" in self._dumps else ""

    @property
    def is_complete(self) -> bool:
        """Whether the entries of every backend in use are read."""
        return self._has_all_backends and not self.note

    @property
    def sight(self) -> str:
        """What the probe can read, by the name that the agent knows."""
        if self.note:
            return "cudaGraph"
        return "operations" if self.is_complete else "unknown"

    @property
    def omits_sends(self) -> bool:
        """Whether a job that only sends and receives may have no entry at all."""
        return "gloo" in self._dumps

    def longest_timeout_milliseconds(self) -> int:
        """Stands in for the timeout of an operation that has no entry."""
        longest = 0.0
        for group in self._c10d._world.pg_names.copy():
            for device in getattr(group, "_device_types", ()):
                try:
                    longest = max(longest, group._get_backend(device).options._timeout.total_seconds())
                except (AttributeError, RuntimeError, TypeError):
                    continue
        return int(1000 * longest)

    def counts(self) -> dict[str, int]:
        """Returns, by group, how many operations this rank has issued. Some backends leave out sends, or say 0."""
        counts = {}
        for group, name in self._c10d._world.pg_names.copy().items():
            try:
                counts[name] = 0 if name in self._uncounted else group._get_sequence_number_for_group()
            except (AttributeError, RuntimeError):
                counts[name] = 0
                self._uncounted.add(name)
        return counts

    def statuses(self) -> dict[str, object]:
        """Returns, by `Entry.source`, a value that changes when an operation is issued or ends."""
        import json

        self._find_dumps()
        before = time.thread_time()
        found = {
            f"{backend} {number}": status
            for backend, dump in self._dumps.items()
            for number, status in (json.loads(dump(False)).get("pg_status") or {}).items()
        }
        self.status_seconds = time.thread_time() - before
        return found

    def entries(self) -> list[Entry]:
        """Returns the recorded operations, the oldest first. This holds up the program."""
        before = time.thread_time()
        found = [entry for backend in self._dumps for entry in self._entries_of(backend)]
        self.entry_seconds = time.thread_time() - before
        return sorted((each for each in found if each.nanos >= self._made_at_nanos), key=lambda each: each.nanos)

    def size_of(self, name: str) -> int:
        return next((group.size() for group, its in self._c10d._world.pg_names.copy().items() if its == name), 0)

    def _entries_of(self, backend: str) -> list[Entry]:
        import json

        def condense(fields: dict[str, Any]) -> object:
            return Entry(backend, fields) if "profiling_name" in fields else fields

        with self._captures.reading:
            text = b"{}" if backend == "nccl" and not self._prepare_for_events() else self._dumps[backend](True)
        return json.loads(text, object_hook=condense).get("entries") or []

    def _prepare_for_events(self) -> bool:
        """Returns whether this thread may query CUDA events, which only the older NCCL backend's entries need."""
        if self._captures.have_begun:
            return False
        self._has_device = self._has_device or _select_device()
        return self._has_device

    def _find_dumps(self) -> None:
        # A configuration is like "cpu:gloo,cuda:nccl".
        configurations = set(self._c10d._world.pg_backend_config.copy().values())
        if configurations != self._configurations:
            found = [self._dumps_of(part.rpartition(":")[2]) for each in configurations for part in each.split(",")]
            self._configurations, self._has_all_backends = configurations, all(found)
            self._dumps = {name: dump for dumps in found for name, dump in dumps.items()}

    def _dumps_of(self, backend: str) -> dict[str, Callable[[bool], bytes]]:
        """A dump's argument is whether to include the entries. None of these functions collects stack traces."""
        generic = getattr(self._native, "_dump_fr_trace_json", None)
        legacy = getattr(self._native, "_dump_nccl_trace_json", None)
        dumps: dict[str, Callable[[bool], bytes]] = {}
        if backend == "gloo" and generic:
            dumps["gloo"] = lambda entries: generic(entries, False)
        if backend.startswith("nccl") and legacy and getattr(self._c10d, "_NCCL_LEGACY_AVAILABLE", True):
            dumps["nccl"] = lambda entries: legacy(entries, False)
        if backend.startswith("nccl") and generic and "backend:" in (generic.__doc__ or ""):
            dumps["nccl2"] = lambda entries: generic(entries, False, "nccl2")
            dumps["nccl-lazy"] = lambda entries: generic(entries, False, "nccl-lazy")
        return dumps
