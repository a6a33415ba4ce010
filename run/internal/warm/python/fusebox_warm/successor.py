"""The waiting process. It repeats the running program's imports, and takes over when the program starts again."""

from __future__ import annotations

import _signal as signal  # type: ignore[import-not-found] # The module signal would slow down every start.
import _socket
import fcntl
import marshal
import os
import select
import sys
import time

from . import journal, proxy, rendezvous, resources, supervisor
from .launch import Launch
from .libraries import Libraries
from .preload import Preloader, differing

# fusebox-run spares processes of this name when it ends the command.
_WAITING_NAME = "fusebox-warm"
# The successor begins to import when the program has imported nothing for this long. An earlier start would slow down
# the program, or another rank that starts without a successor.
_QUIET_SECONDS = 5
# The successor pauses this many times as long as it works. It does not lower its priority instead, because an
# unprivileged process cannot raise it again.
_PAUSE_FACTOR = 3
_SLICE_SECONDS = 0.05
_CHECK_SECONDS = 0.5
# How long the successor outlives its program while the command runs. A launcher takes a while to end after a worker's
# failure, and to start its workers in the next epoch. A program that has finished is not expected back.
_ORPHAN_SECONDS = 120
_FINISHED_SECONDS = 2
_MAX_REQUEST_BYTES = 1 << 20
_MAX_FILES = 253
# Far above the descriptors that the program gets for its own files.
_LIFELINE_DESCRIPTOR = 255


def fork(folder: str, launch: Launch, libraries: Libraries, journal_path: str) -> str | None:
    """Starts a successor, and returns None.

    In the successor, the call returns only after a takeover, with the path of the next journal.
    """
    listener = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
    try:
        listener.bind(launch.address(folder))
        listener.listen(1)
        child = os.fork()
    except OSError:
        listener.close()
        raise
    if child:
        listener.close()
        os.waitpid(child, 0)
        return None
    try:
        os.setsid()
        name = proxy.rename(_WAITING_NAME)
        if os.fork():
            os._exit(0)
        return _Successor(folder, launch, libraries, listener, journal_path).run(name)
    except BaseException as error:
        supervisor.log(
            folder, f"the successor of {sys.argv[0]} has failed, so the program starts as without --warm: {error!r}"
        )
        os._exit(0)


class _Successor:
    def __init__(
        self, folder: str, launch: Launch, libraries: Libraries, listener: _socket.socket, journal_path: str
    ) -> None:
        devnull = os.open(os.devnull, os.O_RDWR)
        for stream in launch.streams:
            os.dup2(devnull, stream)
        os.close(devnull)
        self._folder, self._launch, self._listener = folder, launch, listener
        self._program = " ".join(launch.words[1:])[:100]
        self._is_worker = launch.is_worker()
        self._journal = journal.Reader(journal_path)
        self._entries_done = 0
        self._is_early = launch.run.number == supervisor.BEFORE_FIRST_RUN
        # By stream: a file with the output of an early successor's imports.
        self._held_output: dict[int, int] = {}
        # An early successor can be asked to take over at any time, and answers when its imports are done.
        self._is_ready, self._has_stopped_importing = self._is_early, False
        self._preloader = Preloader(libraries, self._after_module, self._step_aside)
        self._cpu_at_last_pause, self._last_needed = time.process_time(), time.monotonic()
        self._supervisor = supervisor.open_log(folder)
        self._poll = select.poll()
        self._poll.register(self._supervisor, 0)
        self._poll.register(listener.fileno(), select.POLLIN)
        # If memory runs out between two checks, the kernel kills the successor rather than the program.
        self._oom_score = resources.read(resources.OOM_SCORE)
        if self._oom_score:
            resources.set_oom_score("1000")

    def run(self, name: str) -> str:
        if self._is_early:
            self._import_opening()
        while not self._await_takeover(_CHECK_SECONDS):
            is_quiet = self._journal.quiet_seconds() >= _QUIET_SECONDS
            if is_quiet and not self._is_early and self._import_new_entries() and not self._is_ready:
                self._is_ready = True
                packages = ", ".join(self._preloader.packages()) or "no library; --warm-import lists more"
                self._log(f"a successor of {self._program} is ready, with {packages}")
        return self._take_over(name)

    def _import_opening(self) -> None:
        for stream in {1, 2}.intersection(self._launch.streams):
            # The Python of conda-forge has no os.memfd_create.
            path = f"{self._folder}/output"
            self._held_output[stream] = os.open(path, os.O_CREAT | os.O_EXCL | os.O_RDWR, 0o600)
            os.unlink(path)
            os.dup2(self._held_output[stream], stream)
        self._preloader.load_opening(self._journal)
        if not (packages := self._preloader.packages()):
            self._log(f"--warm imports nothing while the agent starts: {self._program} begins with no listed library")
            self._end()
        self._log(f"the early successor of {self._program} has imported {', '.join(packages)}")

    def _import_new_entries(self) -> bool:
        """Imports what is new in the journal. Returns false if a takeover cuts that short."""
        entries = self._journal.entries()[self._entries_done :]
        # A module's entry follows those of its imports, which in turn may import the module.
        for entry in entries:
            if entry[0] == journal.OWN:
                self._preloader.load(entry)
        for entry in entries:
            kind, name, _, changed = entry
            if self._has_stopped_importing or kind == journal.FINISHED:
                break
            if kind == journal.LIBRARY and self._await_takeover(0):
                return False
            if kind == journal.UNREPEATABLE:
                self._stop_importing(f"the program changes {changed[0]} before it imports {name}")
            else:
                self._preloader.load(entry)
            self._entries_done += 1
        return True

    def _stop_importing(self, reason: str) -> None:
        if not self._preloader.packages():
            self._step_aside(reason)
        self._has_stopped_importing = True
        self._log(f"the successor of {self._program} leaves the remaining imports to the program: {reason}")

    def _await_takeover(self, seconds: float) -> bool:
        """Waits up to that long, and returns whether a new process has asked for a takeover."""
        ready = dict(self._poll.poll(1000 * seconds))
        if self._supervisor in ready:
            self._end()
        if not ready:
            self._end_unless_needed()
            if resources.is_memory_short():
                self._step_aside("memory is short; raise the container's limit")
        return bool(ready)

    def _end_unless_needed(self) -> None:
        """The successor is needed while its program runs, or may start again soon."""
        now = time.monotonic()
        if resources.is_running(self._launch.pid) or (run := supervisor.current_run(self._folder)) is None:
            self._last_needed = now
            return
        if not self._is_ready and not self._preloader.entries:
            self._end()
        has_finished = (
            run.number == self._launch.run.number
            and not self._is_worker
            and any(kind == journal.FINISHED for kind, _, _, _ in self._journal.entries())
        )
        if now - self._last_needed >= (_FINISHED_SECONDS if has_finished else _ORPHAN_SECONDS):
            reason = "has finished" if has_finished else f"has not started again within {_ORPHAN_SECONDS} s"
            self._log(f"the successor of {self._program} ends, because its program {reason}")
            self._end()

    def _after_module(self, name: str) -> None:
        if opened := resources.forbidden_open_file(self._listener.fileno()):
            self._step_aside(f"importing {name} opens {opened}")
        worked = time.process_time() - self._cpu_at_last_pause
        if worked >= _SLICE_SECONDS:
            # No program runs beside an early successor, and the group waits for it.
            self._await_takeover(0 if self._is_early else _PAUSE_FACTOR * worked)
            self._cpu_at_last_pause = time.process_time()

    def _take_over(self, name: str) -> str:
        connection = _socket.socket(fileno=self._listener._accept()[0])  # type: ignore[attr-defined]
        request, attached, _, _ = connection.recvmsg(
            _MAX_REQUEST_BYTES, _socket.CMSG_SPACE(4 * _MAX_FILES), _socket.MSG_CMSG_CLOEXEC
        )
        if not request:
            self._end()
        conditions, environment, next_journal = marshal.loads(request)
        for condition in differing(self._launch.conditions, conditions):
            self._step_aside(f"{condition} has changed since the last epoch")
        self._preloader.adopt(environment)
        *streams, lifeline = memoryview(attached[0][2]).cast("i")
        _die_with(lifeline)
        journal.append(next_journal, list(self._preloader.entries.values()))
        if self._oom_score:
            resources.set_oom_score(self._oom_score)
        os.unlink(self._journal.path)
        proxy.rename(name)
        connection.send(b"%d" % os.getpid())
        if not connection.recv(16):
            os._exit(0)
        # Unless it is held, output of the imports goes to /dev/null, because the first process has already printed it.
        sys.stdout.flush()
        sys.stderr.flush()
        for number, stream in zip(self._launch.streams, streams):
            os.dup2(stream, number)
            os.close(stream)
        for number, held in self._held_output.items():
            with open(held, "rb") as source, open(number, "wb", closefd=False) as target:
                source.seek(0)
                target.write(source.read())
        connection.close()
        self._listener.close()
        os.close(self._supervisor)
        rendezvous.await_rank_0()
        self._log(f"{self._program} starts in its successor")
        return str(next_journal)

    def _log(self, line: str) -> None:
        supervisor.log(self._folder, line)

    def _step_aside(self, reason: str) -> None:
        self._log(f"the successor of {self._program} steps aside, so the program starts as without --warm: {reason}")
        self._end()

    def _end(self) -> None:
        try:
            os.unlink(self._journal.path)
            os.unlink(self._launch.address(self._folder))
        finally:
            os._exit(0)


def _die_with(lifeline: int) -> None:
    """Makes the kernel kill this process when the pipe's other end closes."""
    moved = fcntl.fcntl(lifeline, fcntl.F_DUPFD_CLOEXEC, _LIFELINE_DESCRIPTOR)
    os.close(lifeline)
    fcntl.fcntl(moved, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(moved, fcntl.F_SETSIG, signal.SIGKILL)
    fcntl.fcntl(moved, fcntl.F_SETFL, os.O_ASYNC)
