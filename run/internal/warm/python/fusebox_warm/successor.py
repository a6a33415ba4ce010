"""The waiting process. It repeats the running program's imports, and takes over when the program starts again."""

from __future__ import annotations

import _socket
import fcntl
import marshal
import os
import select
import signal
import struct
import sys
import time

from . import journal, proxy, rendezvous, resources
from .preload import Preloader

# fusebox-run spares processes of this name when it ends the command.
_WAITING_NAME = "fusebox-warm"
# The successor begins to import when the program has imported nothing for this long. An earlier start would slow down
# the program, or another rank that starts without a successor.
_QUIET_SECONDS = 5
# The successor pauses this many times as long as it works. It does not lower its priority instead, because an
# unprivileged process cannot raise it again.
_PAUSE_FACTOR = 3
_SLICE_SECONDS = 0.05
# The successor ends if its program has ended and has not started again within this time.
_ORPHAN_SECONDS = 600
_MAX_REQUEST_BYTES = 1 << 20


def log(folder: str, line: str) -> None:
    """Writes a line to the log of fusebox-run."""
    try:
        with open(os.open(f"{folder}/log", os.O_WRONLY | os.O_NONBLOCK), "wb") as pipe:
            pipe.write(" ".join(line.split())[:500].encode(errors="replace") + b"\n")
    except OSError:
        pass


def fork(
    folder: str, address: str, journal_path: str, streams: list[int], predecessor: _socket.socket | None
) -> str | None:
    """Starts a successor, and returns None.

    In the successor, the call returns only after a takeover, with the path of the next journal.
    """
    listener = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
    program = os.getpid()
    try:
        listener.bind(address)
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
        if predecessor is not None:
            predecessor.close()
        return _Successor(folder, listener, journal_path, streams).run(program, name)
    except BaseException as error:
        log(folder, f"the successor of {sys.argv[0]} has failed, so the program starts as without --warm: {error!r}")
        os._exit(0)


class _Successor:
    def __init__(self, folder: str, listener: _socket.socket, journal_path: str, streams: list[int]) -> None:
        devnull = os.open(os.devnull, os.O_RDWR)
        for stream in streams:
            os.dup2(devnull, stream)
        os.close(devnull)
        self._folder, self._listener, self._journal_path, self._streams = folder, listener, journal_path, streams
        self._program = " ".join(getattr(sys, "orig_argv", ["", *sys.argv])[1:])[:100]
        self._libraries = Preloader(self._after_module, self._step_aside)
        self._cpu_at_last_pause = time.process_time()
        # The pipe reports an error when fusebox-run has ended.
        self._supervisor = os.open(f"{folder}/log", os.O_WRONLY | os.O_NONBLOCK)
        self._poll = select.poll()
        self._poll.register(self._supervisor, 0)
        self._poll.register(listener.fileno(), select.POLLIN)

    def run(self, program: int, name: str) -> str:
        last_alive, announced = time.monotonic(), False
        while not self._await_takeover(0.5 if not announced else 2):
            now = time.monotonic()
            if os.path.exists(f"/proc/{program}"):
                last_alive = now
            elif now - last_alive > (_ORPHAN_SECONDS if announced else 0):
                self._end()
            is_quiet = journal.quiet_seconds(self._journal_path) >= _QUIET_SECONDS
            if is_quiet and self._import_new_entries() and not announced:
                announced = True
                log(self._folder, f"a successor of {self._program} is ready, with {len(sys.modules)} modules")
        return self._take_over(name)

    def _import_new_entries(self) -> bool:
        """Imports what is new in the journal. Returns false if a takeover cuts that short."""
        for entry in journal.read(self._journal_path)[len(self._libraries.entries) :]:
            if self._await_takeover(0):
                return False
            self._libraries.load(entry)
        return True

    def _await_takeover(self, seconds: float) -> bool:
        """Waits up to that long, and returns whether a new process has asked for a takeover."""
        ready = dict(self._poll.poll(1000 * seconds))
        if self._supervisor in ready:
            self._end()
        if not ready and resources.is_memory_short():
            self._step_aside("memory is short; raise the container's limit")
        return bool(ready)

    def _after_module(self, name: str) -> None:
        if opened := resources.forbidden_open_file(self._listener.fileno()):
            self._step_aside(f"importing {name} opens {opened}")
        worked = time.process_time() - self._cpu_at_last_pause
        if worked >= _SLICE_SECONDS:
            self._await_takeover(_PAUSE_FACTOR * worked)
            self._cpu_at_last_pause = time.process_time()

    def _take_over(self, name: str) -> str:
        connection = _socket.socket(fileno=self._listener._accept()[0])  # type: ignore[attr-defined]
        files = struct.Struct(f"{len(self._streams) + 1}i")
        request, attached, _, _ = connection.recvmsg(
            _MAX_REQUEST_BYTES, _socket.CMSG_SPACE(files.size), _socket.MSG_CMSG_CLOEXEC
        )
        if not request:
            self._end()
        environment, next_journal = marshal.loads(request)
        *streams, lifeline = files.unpack(attached[0][2])
        self._libraries.adopt(environment)
        fcntl.fcntl(lifeline, fcntl.F_SETOWN, os.getpid())
        fcntl.fcntl(lifeline, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(lifeline, fcntl.F_SETFL, os.O_ASYNC)
        os.unlink(self._journal_path)
        proxy.rename(name)
        connection.send(b"%d" % os.getpid())
        if not connection.recv(16):
            os._exit(0)
        # Output of the imports goes to /dev/null, because the first process has already printed it.
        sys.stdout.flush()
        sys.stderr.flush()
        for number, stream in zip(self._streams, streams):
            os.dup2(stream, number)
            os.close(stream)
        connection.close()
        self._listener.close()
        os.close(self._supervisor)
        journal.append(next_journal, self._libraries.entries)
        rendezvous.await_rank_0()
        log(self._folder, f"{self._program} starts in its successor")
        return str(next_journal)

    def _step_aside(self, reason: str) -> None:
        log(
            self._folder,
            f"the successor of {self._program} steps aside, so the program starts as without --warm: {reason}",
        )
        self._end()

    def _end(self) -> None:
        try:
            os.unlink(self._journal_path)
        finally:
            os._exit(0)
