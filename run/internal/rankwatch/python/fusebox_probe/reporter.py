"""The probe's thread. It sends each sample to fusebox-run, answers its questions, and ends at its first error."""

from __future__ import annotations

import os
import time

# The module threading does not list such a thread, and a later patch by gevent does not reach these names.
from _thread import allocate_lock, get_native_id, start_new_thread

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    # Takes the monotonic time, and returns a report.
    Sampler = Callable[[float], dict[str, object]]

_PERIOD_SECONDS = 0.4
# A sample costs more in a large job. The period then grows, but stays well below fusebox-run's limit for silence.
_LONGEST_PERIOD_SECONDS = 0.8
# Each period differs by up to this much, because a fixed one could meet every step of a job in the same phase.
_JITTER_SECONDS = 0.1
_SHARE_OF_CORE = 0.0025
_STOP_SECONDS = 5
_SHUT_RD = 0


class Reporter:
    """One thread and its connection. fusebox-run forgets the process when the connection closes."""

    def __init__(
        self, address: str, make_sampler: Callable[[], Sampler], answer: Callable[[], str], fields: dict[str, object]
    ) -> None:
        """The fields are part of every report."""
        self._address, self._make_sampler, self._answer, self._fields = address, make_sampler, answer, fields
        self._sampling = allocate_lock()
        self._socket: Any = None
        self.has_failed = False
        self._stops, self._running = False, allocate_lock()

    def start(self) -> None:
        self._running.acquire()
        try:
            start_new_thread(self._run, ())
        except RuntimeError as error:
            self._running.release()
            self._log(error)

    def switch(self, make_sampler: Callable[[], Sampler]) -> None:
        """Returns when the previous sampler no longer runs. The connection stays."""
        self._make_sampler = make_sampler
        if self._sampling.acquire(timeout=_STOP_SECONDS):
            self._sampling.release()

    def stop(self) -> None:
        """Waits for the thread's end. Call it once."""
        self._stops = True
        try:
            if self._socket is not None:
                # This ends the thread's wait for a question.
                self._socket.shutdown(_SHUT_RD)
        except OSError:
            pass
        self._running.acquire(timeout=_STOP_SECONDS)

    def disconnect(self) -> None:
        try:
            if self._socket is not None:
                self._socket.close()
        except OSError:
            pass

    def _run(self) -> None:
        try:
            self._report()
        except BaseException as error:
            self._log(error)
        finally:
            self.disconnect()
            self._running.release()

    def _report(self) -> None:
        import _socket
        import random
        import signal

        # A signal that this thread took would not interrupt the program's system calls.
        signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
        self._socket = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
        self._socket.setblocking(False)
        self._socket.connect(self._address)
        with self._sampling:
            maker = self._make_sampler
            sample, period = maker(), _PERIOD_SECONDS
        # The module's own generator belongs to the program, which may have seeded it.
        draw = random.Random().random
        while self._answer_questions(period + _JITTER_SECONDS * (2 * draw() - 1)):
            before = time.thread_time()
            with self._sampling:
                if maker is not self._make_sampler:
                    maker = self._make_sampler
                    sample = maker()
                self._send({"thread": get_native_id(), **self._fields, **sample(time.monotonic())})
            period = min(max(_PERIOD_SECONDS, (time.thread_time() - before) / _SHARE_OF_CORE), _LONGEST_PERIOD_SECONDS)

    def _answer_questions(self, seconds: float) -> bool:
        """Returns after that time, or with False when the thread has to end."""
        import _socket

        until = time.monotonic() + seconds
        while not self._stops and (left := until - time.monotonic()) > 0:
            self._socket.settimeout(min(left, seconds))
            try:
                question = self._socket.recv(1)
            except _socket.timeout:
                break
            finally:
                self._socket.setblocking(False)
            if question:
                self._send({"answer": self._answer()})
            elif not self._stops:
                raise BrokenPipeError("fusebox-run has closed the connection")
        return not self._stops

    def _send(self, report: dict[str, object]) -> None:
        import _socket
        import json

        try:
            self._socket.send(json.dumps({"pid": os.getpid(), **report}).encode(), _socket.MSG_NOSIGNAL)
        except BlockingIOError:
            # fusebox-run is behind. The next report replaces this one.
            return

    def _log(self, error: BaseException) -> None:
        """Prefers fusebox-run's log, because standard error may be closed or full, and is searched for errors."""
        self.has_failed = True
        reason = " ".join(ascii(error).split())[:200]
        line = f"--watch-ranks has stopped watching a process, so no rank can be named; the program goes on: {reason}"
        try:
            self._send({"log": line})
        except Exception:
            try:
                os.write(2, f"fusebox-run: {line}\n".encode())
            except OSError:
                return
