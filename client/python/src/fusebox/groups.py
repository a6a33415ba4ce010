"""Groups and their members, as this pod's agent sees them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fusebox.errors import NotUnderstoodError


@dataclass(frozen=True)
class Member:
    """A member of a group."""

    id: str
    """The pod's UID."""
    name: str
    """The pod's name."""
    node: str
    address: str
    """`host:port` of its agent; applications of the group reach each other at the same host."""
    self: bool
    """Whether it is this pod."""
    state: str
    """`Forming`, `Missing`, `Healthy`, `Suspected`, `Failed` or `Left`."""

    @property
    def host(self) -> str:
        """The address without the agent's port."""
        return self.address.rpartition(":")[0].strip("[]")


@dataclass(frozen=True)
class Group:
    """A group of this pod."""

    name: str
    """The whole name, `NAMESPACE/NAME` on Kubernetes."""
    epoch: int
    """Rises each time the group forms again."""
    fuse: str
    """`Forming`, `Intact` or `Burnt`."""
    members: tuple[Member, ...]
    """In the same order at every member."""

    @property
    def rank(self) -> int:
        """The place of this pod among the members, from 0; -1 if it is none of them."""
        return next((place for place, member in enumerate(self.members) if member.self), -1)


def group_of(data: Any) -> Group:
    """Read a group as the agent writes it."""
    try:
        members = tuple(
            Member(
                str(member["id"]),
                str(member["name"]),
                str(member["node"]),
                str(member["address"]),
                member["self"] is True,
                str(member["state"]),
            )
            for member in data["members"]
        )
        return Group(str(data["group"]), int(data["epoch"]), str(data["fuse"]), members)
    except (LookupError, TypeError, ValueError) as wrong:
        raise NotUnderstoodError(f"the answer does not describe a group: {wrong!r}") from wrong
