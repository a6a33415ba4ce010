"""The agent beside this application."""

from __future__ import annotations

import http.client
import json
import os
import time
import urllib.parse
from contextlib import AbstractContextManager
from typing import Any

from fusebox import busy, progress
from fusebox.errors import AgentError, NoSuchGroupError, NotUnderstoodError, NotWholeError, RefusedError
from fusebox.events import Events
from fusebox.exchange import Exchange
from fusebox.groups import Group, group_of
from fusebox.lifeline import Lifeline
from fusebox.lines import SILENCE, Lines, explained

DEFAULT_ENDPOINT = "http://127.0.0.1:7117"

_LONGEST_WAIT = 300.0
"""The longest wait that the agent allows in one request."""

_LONGEST_REASON = 256
"""The agent's limit, in UTF-16 code units."""


class Agent:
    """Every call ends in time: with its answer, or with an `AgentError`. May be shared by threads."""

    def __init__(self, endpoint: str | None = None, timeout: float = 5.0) -> None:
        """Create a client for the endpoint, without connecting.

        :param endpoint: by default the environment's `FUSEBOX_ENDPOINT`, else http://127.0.0.1:7117
        :param timeout: of a single answer, in seconds
        """
        self.endpoint = os.environ.get("FUSEBOX_ENDPOINT", DEFAULT_ENDPOINT) if endpoint is None else endpoint
        self.timeout = timeout
        self.address = _parse(self.endpoint)

    def groups(self) -> list[Group]:
        """Return the current state of all groups of this pod, with their members."""
        answer = self._ask("GET", "/v1/groups")
        try:
            return [group_of(group) for group in answer["groups"]]
        except (LookupError, TypeError) as wrong:
            raise NotUnderstoodError(f"the server is not a Fusebox agent: {wrong!r}") from wrong

    def group(self, name: str) -> Group:
        """Return the current state of one group, given its full name or the last part of it."""
        return group_of(self._ask("GET", _path(name)))

    def await_(self, group: str, epoch: int = 0, timeout: float = 30.0) -> Group:
        """Wait until the group is intact in that epoch or a later one.

        All members get the same order, but one that joins later gets a longer list. Raises `NotWholeError` after
        `timeout` seconds; the message says how the group stands.
        """
        end = time.monotonic() + timeout
        progress.flush(self.address)  # A step of this epoch must not count in the next.
        while True:
            left = max(0.001, end - time.monotonic())
            seconds = min(left, _LONGEST_WAIT)
            query = f"/await?epoch={epoch}&timeoutMilliseconds={max(1, int(seconds * 1000))}"
            try:
                return group_of(self._ask("GET", _path(group) + query, limit=self.timeout + seconds))
            except NotWholeError:
                if left == seconds:
                    raise

    def signal(self, group: str, reason: str = "", epoch: int | None = None) -> Group:
        """Burn the group's fuse, which notifies every member. Returns once the burn can no longer be lost.

        With `epoch`, raises `RefusedError` instead of burning any other epoch. A long reason is cut.
        """
        body: dict[str, str | int] = {"reason": _cut(reason)}
        if epoch is not None:
            body["epoch"] = epoch
        progress.flush(self.address)
        return group_of(self._ask("POST", _path(group) + "/signal", json.dumps(body)))

    def progress(self, step: int | None = None) -> None:
        """Report that the application is making progress, and the step that it has reached, from 0.

        Each process has its own step, and the lowest in a pod counts. If the job stops, a member whose step is behind
        is named as hung. This call never waits for the agent, and raises only for a wrong argument. An agent that is
        slow or away gets the latest step as soon as it answers.
        """
        if step is not None and step < 0:
            raise ValueError(f"step must be at least 0, not {step}")
        progress.report(self.address, None if step is None else int(step))

    def busy(self, seconds: float) -> AbstractContextManager[None]:
        """Mark a `with` block as work that shows no sign of life, such as a wait for another service.

        The job counts as alive until the block ends, or for `seconds` at most. Marks may nest and overlap. This never
        waits for the agent, and raises only for a wrong argument.
        """
        if not seconds >= 0:
            raise ValueError(f"seconds must be at least 0, not {seconds}")
        return busy.mark(self.address, float(seconds))

    def leave(self, reason: str = "") -> None:
        """Announce a planned exit: the lifelines that this process holds now may close without a failure.

        The other processes of the pod may then end normally without a leave of their own. Their crash is a failure.
        """
        progress.flush(self.address)
        self._ask("POST", "/v1/leave", json.dumps({"reason": _cut(reason)}))

    def lifeline(self) -> Lifeline:
        """Hold the lifeline from now on: see `Lifeline`."""
        return Lifeline(Lines(lambda: self._stream("/v1/lifeline", {})), lambda: self._ask("POST", "/v1/normal-exit"))

    def events(self) -> Events:
        """Subscribe to the events of this pod's groups, starting with a snapshot."""
        return Events(lambda last_id: self._stream("/v1/events", {"Last-Event-ID": last_id} if last_id else {}))

    def _stream(self, path: str, headers: dict[str, str]) -> Exchange:
        exchange = self._exchange("GET", path, headers, "", SILENCE)
        if exchange.status != 200:
            try:
                raise _refusal(path, exchange.status, self._body(exchange))
            finally:
                exchange.close()
        return exchange

    def _ask(self, method: str, path: str, body: str = "", limit: float | None = None) -> Any:
        exchange = self._exchange(method, path, {"Connection": "close"}, body, limit or self.timeout)
        try:
            answer = self._body(exchange)
        finally:
            exchange.close()
        if exchange.status // 100 != 2:
            raise _refusal(path, exchange.status, answer)
        try:
            return json.loads(answer) if answer else None
        except (RecursionError, ValueError) as wrong:
            raise NotUnderstoodError(f"the server at {self.endpoint} is not a Fusebox agent: {wrong}") from wrong

    def _exchange(self, method: str, path: str, headers: dict[str, str], body: str, limit: float) -> Exchange:
        try:
            return Exchange(*self.address, method, path, headers, body, limit)
        except (OSError, http.client.HTTPException, ValueError) as broken:
            raise explained(f" at {self.endpoint}", broken) from broken

    def _body(self, exchange: Exchange) -> str:
        try:
            return exchange.body()
        except (OSError, http.client.HTTPException, ValueError) as broken:
            raise explained(f" at {self.endpoint}", broken) from broken


def _refusal(path: str, status: int, body: str) -> AgentError:
    try:
        said = str(json.loads(body)["error"])
    except (LookupError, RecursionError, TypeError, ValueError):
        said = ""
    about_group = path.startswith("/v1/groups/") and "/await?" not in path
    if not said or (status == 404 and not about_group):
        asked = path.partition("?")[0]
        return NotUnderstoodError(f"status {status} for {asked}: not a Fusebox agent, or one older than this client")
    return {404: NoSuchGroupError, 504: NotWholeError}.get(status, RefusedError)(said)


def _cut(reason: str) -> str:
    return reason.encode("utf-16-le", "replace")[: 2 * _LONGEST_REASON].decode("utf-16-le", "ignore")


def _path(group: str) -> str:
    return "/v1/groups/" + urllib.parse.quote(group, safe="")


def _parse(endpoint: str) -> tuple[str, int]:
    try:
        url = urllib.parse.urlsplit(endpoint)
        if url.scheme == "http" and url.hostname and " " not in endpoint:
            return url.hostname, 80 if url.port is None else url.port
    except ValueError:
        pass  # Said below, in the same words as for any other unusable address.
    raise ValueError(f'FUSEBOX_ENDPOINT: "{endpoint}" is not an http address; set it to one like {DEFAULT_ENDPOINT}')
