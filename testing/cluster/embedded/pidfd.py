"""Descriptors of processes. Portable builds of Python have neither os.pidfd_open nor signal.pidfd_send_signal."""

import ctypes
import os

# These numbers are the same on x86-64 and on Arm.
_SEND_SIGNAL, _OPEN = 424, 434
_LIBC = ctypes.CDLL(None, use_errno=True)


def open_process(pid: int) -> int:
    return _call(_OPEN, pid, 0)


def send_signal(handle: int, number: int) -> None:
    _call(_SEND_SIGNAL, handle, number, 0, 0)


def _call(*arguments: int) -> int:
    result = int(_LIBC.syscall(*map(ctypes.c_long, arguments)))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result
