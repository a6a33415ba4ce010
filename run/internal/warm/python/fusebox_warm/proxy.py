"""The new process's side of a takeover. It stays as the successor's proxy, which its parent can signal and wait for."""

from __future__ import annotations

import _signal as signal  # type: ignore[import-not-found] # The module signal would slow down every start.
import _socket
import marshal
import os
import sys

from .launch import Launch

# With --sigterm-all, a process of this name gets no SIGTERM: its successor does.
_PROXY_NAME = "fusebox-proxy"
# A successor answers when its current import has ended.
_ANSWER_SECONDS = 120
_NOT_FORWARDED = {
    signal.SIGKILL,
    signal.SIGSTOP,
    signal.SIGCHLD,
    signal.SIGSEGV,
    signal.SIGBUS,
    signal.SIGFPE,
    signal.SIGILL,
}


def rename(name: str) -> str:
    """Sets the process's name, and returns the previous one."""
    with open("/proc/self/comm", "rb") as file:
        previous = os.fsdecode(file.read().rstrip(b"\n"))
    with open("/proc/self/comm", "wb") as file:
        file.write(os.fsencode(name))
    return previous


def claim(addresses: list[str]) -> _socket.socket | None:
    """Connects to the first of these successors that still waits, and that no other process has claimed."""
    for address in addresses:
        claimed = f"{os.path.dirname(address)}/{os.getpid()}.claimed"
        try:
            os.rename(address, claimed)
        except FileNotFoundError:
            continue
        connection = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
        try:
            connection.settimeout(_ANSWER_SECONDS)
            connection.connect(claimed)
            return connection
        except OSError:
            connection.close()
        finally:
            os.unlink(claimed)
    return None


def hand_over(successor: _socket.socket, folder: str, launch: Launch, journal_path: str) -> None:
    """Lets the successor run the program, and ends as it does. Returns only if the successor does not take over."""
    # The successor is killed when this pipe closes.
    lifeline, held = os.pipe()
    blocked = signal.pthread_sigmask(signal.SIG_BLOCK, [])
    status = None
    try:
        request = marshal.dumps((launch.conditions, launch.environment, journal_path))
        files = b"".join(file.to_bytes(4, sys.byteorder) for file in [*launch.streams, lifeline])
        successor.sendmsg([request], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, files)])
        pid = int(successor.recv(16))
        os.mkfifo(f"{folder}/{pid}.exit")
        status = os.open(f"{folder}/{pid}.exit", os.O_RDWR)
        # Signals wait until they can be forwarded.
        signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
        successor.send(b"go")
    except (OSError, ValueError):
        signal.pthread_sigmask(signal.SIG_SETMASK, blocked)
        os.close(held)
        if status is not None:
            os.close(status)
        return
    finally:
        os.close(lifeline)
        successor.close()
    try:
        rename(_PROXY_NAME)
        # The other end of a pipe must notice when the program closes it.
        for stream in launch.streams:
            os.close(stream)
        _forward_signals_and_exit(pid, status)
    finally:
        # The program must not run a second time in this process.
        os._exit(125)


def _forward_signals_and_exit(pid: int, status: int) -> None:
    def forward(number: int, _: object) -> None:
        try:  # noqa: SIM105 contextlib would slow down every start
            os.kill(pid, number)
        except ProcessLookupError:
            pass

    for number in signal.valid_signals() - _NOT_FORWARDED:
        signal.signal(number, forward)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])
    # The successor is an orphan, so fusebox-run reaps it and passes on its wait status.
    code = os.waitstatus_to_exitcode(int(os.read(status, 16)))
    if code < 0:
        # Imported this late, because most starts do not need it.
        import resource

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        if -code not in _NOT_FORWARDED:
            signal.signal(-code, signal.SIG_DFL)
        os.kill(os.getpid(), -code)
    os._exit(code if code >= 0 else 128 - code)
