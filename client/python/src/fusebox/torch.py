"""Ends the collectives of torch.distributed that would wait for a member that is gone: see `guard`."""

from __future__ import annotations

import atexit
import contextlib
import errno
import ipaddress
import logging
import os
import socket
import stat
import sys
import threading
from pathlib import Path
from typing import Any

from fusebox.agent import Agent
from fusebox.cause import Cause
from fusebox.errors import AgentError, UnreachableError
from fusebox.events import Event
from fusebox.groups import Group
from fusebox.lifeline import Lifeline

LOG = logging.getLogger("fusebox")

_NOTIFICATION_SECONDS = 1.0
"""How long the agent may take to notify this process of a dead pod."""

_SIOCGIFADDR = 0x8915

_lifelines: dict[tuple[int, str], Lifeline] = {}
"""By pid and endpoint: the lifelines of guards that raised. They stay open, because the process may go on."""


class FuseBurntError(RuntimeError):
    """The group's fuse burnt, and its collectives were ended. The message says which member failed."""

    cause: Cause | None = None
    """Why it burnt; None for a removal."""


class GroupRemovedError(FuseBurntError):
    """The pod was removed from its group, and its collectives were ended. The message says why."""


class guard(contextlib.ContextDecorator):  # noqa: N801 - used as a decorator
    """Makes the collectives of the guarded function raise when a fuse burns, or this pod is removed from a group.

    The function then ends with `FuseBurntError`. The guard also holds a lifeline, burns the fuse when the function
    raises, and leaves when it returns. Under `fusebox-run` it only ends collectives.
    """

    def __init__(self, agent: Agent | None = None, *, optional: bool = False) -> None:
        """With `optional`, the function runs unguarded after a warning if no agent answers when it is called."""
        self._agent = agent or Agent()
        self._optional = optional
        self._watch: _Watch | None = None

    def __enter__(self) -> guard:
        _check_nccl()
        self._watch = None
        try:
            self._watch = self._connect()
        except UnreachableError as why:
            if not self._optional:
                raise
            LOG.warning("running without the Fusebox guard: %s", why)
        return self

    def _connect(self) -> _Watch:
        watch = _Watch(self._agent)
        self._key = (os.getpid(), self._agent.endpoint)
        supervised = "FUSEBOX_EPOCH" in os.environ
        try:
            self._lifeline = None if supervised else _lifelines.pop(self._key, None) or self._agent.lifeline()
        except AgentError:
            watch.stop()
            raise
        watch.start()
        return watch

    def __exit__(self, kind: Any, error: BaseException | None, traceback: Any) -> None:
        if self._watch is None:
            return
        if isinstance(error, Exception):
            # gloo may notice a peer's exit before the agent can say which member failed.
            self._watch.notified.wait(_NOTIFICATION_SECONDS)
        self._watch.stop()
        cause = self._watch.cause
        if self._lifeline:
            if error is None or (isinstance(error, SystemExit) and not error.code):
                self._leave()
            if isinstance(error, Exception) and self._signal(error, self._watch.epochs.copy()):
                _lifelines[self._key] = self._lifeline
            else:
                self._lifeline.close(normal_exit=False)  # The guard has left, or the function has failed.
        if cause and isinstance(error, Exception):
            raise cause from error

    def _leave(self) -> None:
        try:
            self._agent.leave("finished")
        except AgentError as why:
            LOG.warning("the work is done, but the leave failed, and the group may see a failure: %s", why)

    def _signal(self, error: Exception, epochs: dict[str, int]) -> bool:
        """Burn the epochs that the function ran in. Returns False if only a closed lifeline can report the failure."""
        try:
            for group, epoch in epochs.items():
                # An error's message can hold secrets, and a reason reaches the status and all other pods.
                self._agent.signal(group, type(error).__name__, epoch)
        except AgentError:
            return False
        return True


@atexit.register
def _close_lifelines() -> None:
    """Report the exit before torch is torn down, which may take until the next epoch has begun."""
    for lifeline in _lifelines.values():
        lifeline.close(normal_exit=False)


class _Watch(threading.Thread):
    """Follows the events during one call of a guarded function, and ends its collectives."""

    def __init__(self, agent: Agent) -> None:
        super().__init__(name="fusebox-guard", daemon=True)
        self.cause: FuseBurntError | None = None
        self.notified = threading.Event()
        self.epochs: dict[str, int] = {}
        """The epoch of each group in which the function runs, without the one that `cause` ended."""
        self._agent = agent
        self._hosts: set[str] = set()
        self._ended = threading.Event()
        self._aborting = threading.Lock()
        self._burnt_before = {(group.name, group.epoch) for group in self._read_groups() if group.fuse == "Burnt"}
        self._events = agent.events()

    def run(self) -> None:
        while not self._ended.is_set():
            try:
                for event in self._events:
                    self.cause = self._cause_in(event)
                    if self.cause:
                        self._end_collectives(event.group)
                        return
                    self._read_groups()
            except AgentError as why:
                LOG.warning("not guarded until the agent is back: %s", why)

    def stop(self) -> None:
        """Stop watching. Connections that are opened afterwards are left alone."""
        with self._aborting:
            self._ended.set()
        self._events.close()

    def _cause_in(self, event: Event) -> FuseBurntError | None:
        if event.name == "fuse-burnt" and (event.group, event.epoch) not in self._burnt_before:
            return _burnt(event)
        if event.name == "group-removed" and event.group in self.epochs:
            reason = event.data.get("reason")
            return GroupRemovedError(f"this pod was removed from {event.group} in epoch {event.epoch}: {reason}")
        return None

    def _end_collectives(self, group: str) -> None:
        self.epochs.pop(group, None)
        with contextlib.suppress(AgentError):
            self._read_groups()
        while True:
            with self._aborting:
                if self._ended.is_set():
                    return
                ended = _end_connections(self._hosts, self._agent.address[1])
                if not self.notified.is_set():
                    self._log(ended)
                    self.notified.set()
            _abort_devices()
            self._ended.wait(1)  # Repeat for a rank that was still connecting.

    def _log(self, ended: int) -> None:
        if ended:
            LOG.warning("%s; ending the collectives, connections ended: %d", self.cause, ended)
        else:
            LOG.warning(
                "%s; the guard found no connection to a member and keeps looking."
                " If a collective hangs on another network, start the program with fusebox-run",
                self.cause,
            )
        _check_nccl()

    def _read_groups(self) -> list[Group]:
        """Remember the addresses of former members too: a failed one may have been replaced by now."""
        groups = self._agent.groups()
        self._hosts.update(member.host for group in groups for member in group.members)
        if not self.cause:
            self.epochs.update({group.name: group.epoch for group in groups})
        return groups


def _burnt(event: Event) -> FuseBurntError:
    error = FuseBurntError(f"the fuse of {event.group} burnt in epoch {event.epoch}: {event.cause or 'cause unknown'}")
    error.cause = event.cause
    return error


def _backend() -> str:
    distributed: Any = sys.modules.get("torch.distributed")
    return str(distributed.get_backend()) if distributed and distributed.is_initialized() else ""


def _check_nccl() -> None:
    setting = os.environ.get("TORCH_NCCL_ASYNC_ERROR_HANDLING", os.environ.get("NCCL_ASYNC_ERROR_HANDLING"))
    if "nccl" in _backend() and setting != "0":
        LOG.warning(
            "NCCL's watchdog may abort this process before the Fusebox guard can raise FuseBurntError:"
            " set TORCH_NCCL_ASYNC_ERROR_HANDLING=0"
        )


def _abort_devices() -> None:
    if _backend() in ("", "gloo"):
        return
    abort = getattr(sys.modules["torch.distributed"].distributed_c10d, "_abort_process_group", None)
    if abort:
        abort()
    else:
        LOG.warning("torch %s cannot abort what runs on devices; 2.6 and later can", sys.modules["torch"].__version__)


def _end_connections(hosts: set[str], agent_port: int) -> int:
    """End the connections to these hosts and on gloo's own network, and return their number.

    gloo has no abort, but raises when a connection closes.
    """
    second_network = _gloo_addresses() - hosts
    ended = 0
    for descriptor in Path("/proc/self/fd").iterdir():
        try:
            with _copy_of_socket(int(descriptor.name)) as end:
                if end.family not in (socket.AF_INET, socket.AF_INET6) or end.type != socket.SOCK_STREAM:
                    continue
                host, port = end.getpeername()[:2]
                if port != agent_port and (_plain(host) in hosts or _plain(end.getsockname()[0]) in second_network):
                    end.shutdown(socket.SHUT_RDWR)
                    ended += 1
        except OSError:
            continue  # Not a connection.
    return ended


def _gloo_addresses() -> set[str]:
    """Return the IPv4 addresses of the interfaces that GLOO_SOCKET_IFNAME names."""
    import fcntl  # Not at the top: Windows lacks it.

    addresses = set()
    for name in filter(None, os.environ.get("GLOO_SOCKET_IFNAME", "").split(",")):
        with contextlib.suppress(OSError), socket.socket() as any_socket:
            request = name.encode()[:15].ljust(40, b"\0")
            addresses.add(socket.inet_ntoa(fcntl.ioctl(any_socket, _SIOCGIFADDR, request)[20:24]))
    return addresses


def _copy_of_socket(descriptor: int) -> socket.socket:
    """Raise OSError if it is no socket, and leave nothing open then.

    Other files are not even copied: to close the copy of a locked file would end the lock.
    """
    if not stat.S_ISSOCK(os.fstat(descriptor).st_mode):
        raise OSError(errno.ENOTSOCK, os.strerror(errno.ENOTSOCK))
    copy = os.dup(descriptor)
    try:
        return socket.socket(fileno=copy)
    except OSError:
        os.close(copy)
        raise


def _plain(host: str) -> str:
    address = ipaddress.ip_address(host.partition("%")[0])
    return str(getattr(address, "ipv4_mapped", None) or address)
