"""Starts and stops the reporter. This module, `dump`, `life`, `lightning` and `stores` use the program's threads."""

from __future__ import annotations

import os
import sys
import time

from . import lightning, stores
from .dump import Dump
from .former_rank import FormerRank
from .life import Life
from .rank import Rank
from .recorder import Captures, Recorder, switch_on
from .reporter import Reporter
from .signs import Signs, activity
from .stack import MainThread

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from .reporter import Sampler


def install(folder: str) -> None:
    """Waits for the import of a framework. Reports go to the Unix sockets in the folder."""
    life, hooks = Life(folder), _Hooks(folder)
    watches = not os.path.exists(f"{folder}/only-lives")

    def patch_torch(c10d: Any) -> None:
        if watches:
            hooks.patch_process_groups(c10d)
        _after(c10d, "init_process_group", lambda: _join_torch(c10d, life))
        _after(c10d, "destroy_process_group", lambda: None if c10d.is_initialized() else life.leave())

    def patch_jax(distributed: Any) -> None:
        state = getattr(distributed, "global_state", None)
        _after(
            state, "initialize", lambda: life.join(getattr(state, "process_id", 0), getattr(state, "num_processes", 0))
        )

    def patch_torchrun(api: Any) -> None:
        if watches:
            hooks.patch_torchrun(api)
        _around(getattr(api, "SimpleElasticAgent", None), "_restart_workers", life.excuse_ranks)

    patches: dict[str, Callable[[Any], None]] = {
        "torch.distributed.elastic.agent.server.api": patch_torchrun,
        "torch.distributed.distributed_c10d": patch_torch,
        "jax._src.distributed": patch_jax,
    }
    patches |= dict.fromkeys(lightning.LAUNCHER_MODULES, lambda module: lightning.patch_launcher(module, folder))
    lightning.set_own_rank()
    if watches:
        patches["torch.cuda.graphs"] = hooks.patch_graphs
    sys.meta_path.insert(0, _Finder(patches))


def _join_torch(c10d: Any, life: Life) -> None:
    if c10d.is_initialized():
        life.join(c10d.get_rank(), c10d.get_world_size())


def _after(owner: object, name: str, action: Callable[[], None]) -> None:
    _around(owner, name, lambda: None, action)


def _around(owner: object, name: str, before: Callable[[], None], after: Callable[[], None] = lambda: None) -> None:
    import functools

    original = getattr(owner, name, None)
    if original is None:
        return

    @functools.wraps(original)
    def patched(*arguments: object, **keywords: object) -> object:
        before()
        result = original(*arguments, **keywords)
        after()
        return result

    setattr(owner, name, patched)


class _Finder:
    """Lets the other finders find a module, and patches it when it has run."""

    def __init__(self, patches: dict[str, Callable[[Any], None]]) -> None:
        self._patches = patches

    def find_spec(self, name: str, path: object, target: object = None) -> Any:
        # Without its patch, this finder passes in the search below.
        patch = self._patches.pop(name, None)
        if patch is None:
            return None
        try:
            finders: list[Any] = [finder for finder in sys.meta_path if hasattr(finder, "find_spec")]
            spec = next(filter(None, (finder.find_spec(name, path, target) for finder in finders)), None)
        finally:
            self._patches[name] = patch
        if spec is not None and hasattr(spec.loader, "exec_module"):
            spec.loader = _Loader(spec.loader, patch)
        return spec

    def invalidate_caches(self) -> None:
        """Some programs call this on every finder."""


class _Loader:
    def __init__(self, original: Any, patch: Callable[[Any], None]) -> None:
        self._original, self._patch = original, patch

    def __getattr__(self, name: str) -> Any:
        return getattr(self._original, name)

    def exec_module(self, module: Any) -> None:
        module.__loader__ = module.__spec__.loader = self._original
        self._original.exec_module(module)
        self._patch(module)


class _Hooks:
    """Leaves all that can fail to the reporter's thread. A catch here would swallow errors of signal handlers."""

    def __init__(self, folder: str) -> None:
        self._address, self._dump = f"{folder}/reports", Dump(folder)
        self._reporter: Reporter | None = None
        self._captures = Captures()
        self._has_started = self._has_failed = self._has_left = False

    def patch_process_groups(self, c10d: Any) -> None:
        if store_class := getattr(sys.modules.get("torch._C._distributed_c10d"), "TCPStore", None):
            stores.watch(store_class, self._address)
        original = getattr(c10d, "_update_default_pg", None)
        if original is None:
            self._report_during(c10d, "init_process_group", _unsupported)
            return

        def update_default_group(*arguments: object, **keywords: object) -> object:
            # The thread must not keep a group alive that the program destroys.
            if all(group is None for group in (*arguments, *keywords.values())):
                self._leave(c10d)
                return original(*arguments, **keywords)
            self._stop()
            result, made_at = original(*arguments, **keywords), time.time_ns()
            self._start(lambda main: Rank(Recorder(c10d, made_at, self._captures), main).sample, self._dump.prepare())
            return result

        c10d._update_default_pg = update_default_group
        self._report_during(c10d, "init_process_group", _joining)
        _around(c10d, "init_process_group", switch_on)

    def patch_graphs(self, graphs: Any) -> None:
        _around(getattr(graphs, "CUDAGraph", None), "capture_begin", self._captures.begin)

    def patch_torchrun(self, api: Any) -> None:
        self._report_during(getattr(api, "SimpleElasticAgent", None), "_rendezvous", _joining)

    def _leave(self, c10d: Any) -> None:
        if self._reporter and c10d.is_initialized():
            rank, size, now, self._has_left = c10d.get_rank(), c10d.get_world_size(), time.monotonic(), True
            self._reporter.switch(_with_signs(lambda main: FormerRank(rank, size, now, main).sample))

    def _report_during(self, owner: object, name: str, make_sampler: Callable[[MainThread], Sampler]) -> None:
        import functools

        original = getattr(owner, name, None)
        if original is None:
            return

        @functools.wraps(original)
        def rendezvous(*arguments: object, **keywords: object) -> object:
            if self._has_left:
                self._stop()
            # A second init_process_group fails, and the first group stays.
            started = None if self._reporter else self._start(make_sampler, {})
            try:
                return original(*arguments, **keywords)
            finally:
                if self._reporter is started:
                    self._stop()

        setattr(owner, name, rendezvous)

    def _start(self, make_sampler: Callable[[MainThread], Sampler], fields: dict[str, object]) -> Reporter | None:
        if self._has_failed:
            return None
        if not self._has_started:
            import atexit

            self._has_started = True
            # A thread that returns from PyTorch while the interpreter ends would abort the process.
            atexit.register(self._stop)
            os.register_at_fork(after_in_child=self._forget)
        main = _main_thread()
        self._reporter = reporter = Reporter(self._address, _with_signs(make_sampler), lambda: activity(main()), fields)
        reporter.start()
        return reporter

    def _stop(self) -> None:
        reporter, self._reporter, self._has_left = self._reporter, None, False
        if reporter:
            reporter.stop()
            self._has_failed = reporter.has_failed

    def _forget(self) -> None:
        """A forked child, such as a loader's worker, has no thread and is no rank."""
        reporter, self._reporter = self._reporter, None
        if reporter:
            reporter.disconnect()


def _main_thread() -> Callable[[], MainThread]:
    # This module takes the thread that first imports it for the main thread, so the reporter must not.
    import threading

    identity = threading.main_thread().ident
    return lambda: MainThread(identity)


def _with_signs(make_sampler: Callable[[MainThread], Sampler]) -> Callable[[], Sampler]:
    make_main = _main_thread()

    def make() -> Sampler:
        main = make_main()
        return Signs(make_sampler(main), main).sample

    return make


def _joining(_: MainThread) -> Sampler:
    began = time.monotonic()
    return lambda now: {"state": "joining", "mainStillMilliseconds": int(1000 * (now - began))}


def _unsupported(_: MainThread) -> Sampler:
    raise LookupError("this PyTorch has no _update_default_pg")
