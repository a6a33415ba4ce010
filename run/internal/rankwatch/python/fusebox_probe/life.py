"""Tells fusebox-run how a rank ends, on a connection that closes with the process. lives.go judges the messages."""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from types import FrameType
    from typing import Any

_MAX_ERROR_CHARACTERS = 4000
_MODE_BEFORE_EXIT = 0o400
_ANSWER_SECONDS = 2


class Life:
    """Does nothing until the process joins other ranks. It runs in the program's threads."""

    def __init__(self, folder: str) -> None:
        self._folder = folder
        self._socket: Any = None
        self._pid = self._inode = self._exit_code = 0
        self._main_frame: FrameType | None = None
        # The frames at the last sys.exit with an error, each with its instruction then.
        self._exit_stack: dict[FrameType, int] = {}
        # The exception that was handled at that exit, and its whole traceback if it is left to the parent to print.
        self._exit_error = self._unprinted = ""
        # A program may import these names before it imports its framework.
        _Observed(sys, "exit", self._note_exit)
        _Observed(os, "_exit", self._on_immediate_exit)
        for name in ("execv", "execve"):
            _Observed(os, name, lambda *_: self._send("ended"))

    def join(self, rank: int, size: int) -> None:
        own_restarts = os.environ.get("TORCHELASTIC_MAX_RESTARTS") != os.environ.get("TORCHELASTIC_RESTART_COUNT")
        if size < 2 or own_restarts:
            return
        if self._pid != os.getpid():
            try:
                self._begin()
            except (OSError, ImportError, AttributeError, RuntimeError):
                # The command's exit still shows a failure.
                self._disconnect()
        # The parent of a daemon ends it with SIGTERM.
        pool = sys.modules.get("multiprocessing")
        self._send("left" if pool and pool.current_process().daemon else "joined", rank=rank)

    def leave(self) -> None:
        self._send("left")

    def excuse_ranks(self) -> None:
        """Is called in a torchrun that restarts its ranks. The end of a rank without a file is no failure."""
        import contextlib
        from pathlib import Path

        with contextlib.suppress(OSError):
            for file in Path(self._folder).glob("*.runs"):
                file.unlink(missing_ok=True)

    def _begin(self) -> None:
        import _socket
        import threading

        self._pid = os.getpid()
        self._socket = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
        self._inode = os.fstat(self._socket.fileno()).st_ino
        self._socket.setblocking(False)
        self._socket.connect(f"{self._folder}/lives")
        os.register_at_fork(after_in_child=self._disconnect)
        _record_exit(f"{self._folder}/{self._pid}.runs", self._socket)
        # This runs before Python waits for other threads, and before JAX's exit handler waits for its peers.
        threading._register_atexit(self._on_end_of_main)  # type: ignore[attr-defined]
        frame = sys._current_frames().get(threading.main_thread().ident or 0)
        while frame:
            self._main_frame, frame = frame, frame.f_back
        _Observed(sys, "excepthook", self._on_exception)

    def _note_exit(self, code: object = None, *_: object) -> None:
        self._exit_code = code & 255 if isinstance(code, int) else int(code is not None)
        frame = sys._getframe(1).f_back if self._exit_code and self._is_connected() else None
        self._exit_stack, self._exit_error, self._unprinted = {}, "", ""
        if frame and isinstance(error := sys.exc_info()[1], Exception):
            import traceback

            self._exit_error = _describe(error)
            if frame.f_globals.get("__name__") == "torch.multiprocessing.spawn":
                self._unprinted = traceback.format_exc()
        while frame:
            self._exit_stack[frame], frame = frame.f_lasti, frame.f_back

    def _on_immediate_exit(self, code: object = 0, *_: object) -> None:
        self._note_exit(code)
        self._send("failed" if self._exit_code else "ended", code=self._exit_code, error=self._exit_error)

    def _on_exception(self, _: object = None, error: object = None, *__: object) -> None:
        # Python sets last_value only for an exception that has ended the main module.
        if error is getattr(sys, "last_value", None) and isinstance(error, Exception):
            self._fail(1, _describe(error))

    def _on_end_of_main(self) -> None:
        frame, self._main_frame = self._main_frame, None
        stack, self._exit_stack = self._exit_stack, {}
        if frame is None or _last_instruction(frame).startswith("RETURN"):
            self._send("ended")
            return
        # The program may have replaced sys.excepthook.
        error = getattr(sys, "last_value", None)
        if error is not None and error.__traceback__ and error.__traceback__.tb_frame is frame:
            self._on_exception(type(error), error)
        elif frame in stack and all(_passes_exit_on(each, at) for each, at in stack.items()):
            self._fail(self._exit_code, self._exit_error, self._unprinted)
        self._send("exits")

    def _fail(self, code: int, error: str, unprinted: str = "") -> None:
        if not self._is_connected():
            return
        try:
            # fusebox-run has answered the first message: 1 if it ends the command now.
            self._socket.settimeout(_ANSWER_SECONDS)
            if self._socket.recv(1) == b"\1":
                _ignore_end_of_command()
                os.write(2, unprinted.encode(errors="replace"))
        except (OSError, ValueError):
            pass
        self._send("failed", code=code, error=error)

    def _send(self, state: str, **fields: object) -> None:
        if self._is_connected():
            import _socket
            import json

            try:
                self._socket.send(
                    json.dumps({"pid": self._pid, "state": state, **fields}).encode(), _socket.MSG_NOSIGNAL
                )
            except OSError:
                return
            # No later message could change the outcome, and the interpreter may be unable to send one.
            if state in ("ended", "failed"):
                self._disconnect()

    def _is_connected(self) -> bool:
        return self._pid == os.getpid() and self._owns_descriptor()

    def _owns_descriptor(self) -> bool:
        """A program that has closed all descriptors may use the number for a file of its own."""
        try:
            return self._socket is not None and os.fstat(self._socket.fileno()).st_ino == self._inode
        except OSError:
            return False

    def _disconnect(self) -> None:
        if self._owns_descriptor():
            self._socket.close()


class _Observed:
    """Takes the place of a module's function, and calls the observer first. Like a built-in, it binds to no class."""

    def __init__(self, module: Any, name: str, observer: Callable[..., None]) -> None:
        self.__wrapped__, self._observer = getattr(module, name), observer
        self.__module__, self.__name__, self.__qualname__ = module.__name__, name, name
        setattr(module, name, self)

    def __call__(self, *arguments: object, **keywords: object) -> object:
        try:
            self._observer(*arguments, *keywords.values())
        finally:
            result = self.__wrapped__(*arguments, **keywords)
        return result

    def __reduce__(self) -> str:
        return self.__name__


def _describe(error: BaseException) -> str:
    import traceback

    frames = "".join(traceback.format_tb(error.__traceback__, -4))[-_MAX_ERROR_CHARACTERS:]
    message = "".join(traceback.format_exception_only(type(error), error))[:_MAX_ERROR_CHARACTERS]
    return f"Traceback (most recent call last):\n{frames}{message}"


def _ignore_end_of_command() -> None:
    """The signals that follow from this rank's report must not cut its traceback or its emergency checkpoint short."""
    import signal

    # A child of torch.multiprocessing.spawn gets SIGINT at its parent's end.
    for number in signal.SIGTERM, signal.SIGINT:
        signal.signal(number, signal.SIG_IGN)
    # torchrun also ends the workers of a DataLoader, whose handler would then raise.
    if str(getattr(signal.getsignal(signal.SIGCHLD), "__module__", "")).startswith("torch."):
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)


def _passes_exit_on(frame: FrameType, instruction_at_exit: int) -> bool:
    """A child of multiprocessing catches SystemExit, but then exits with its code."""
    return (
        frame.f_lasti == instruction_at_exit
        or _last_instruction(frame) == "RERAISE"
        or frame.f_globals.get("__name__") == "multiprocessing.process"
    )


def _last_instruction(frame: FrameType) -> str:
    import opcode

    return opcode.opname[frame.f_code.co_code[frame.f_lasti]]


def _record_exit(path: str, connection: object) -> None:
    """Makes a file whose mode becomes the status of exit(). Only a parent is sure to learn that in another way."""
    import ctypes

    libc = ctypes.CDLL(None)
    # Only glibc passes the status to an exit handler, as its second argument.
    libc.gnu_get_libc_version()
    os.close(os.open(path, os.O_CREAT, _MODE_BEFORE_EXIT))
    libc.strdup.restype = ctypes.c_void_p
    name = ctypes.c_void_p(libc.strdup(os.fsencode(path)))
    libc["__cxa_atexit"](libc.chmod, name, None)
    os.register_at_fork(after_in_child=lambda: ctypes.memset(name, 0, 1))
    # The interpreter would close the connection before that handler has run.
    ctypes.pythonapi.Py_IncRef(ctypes.py_object(connection))
