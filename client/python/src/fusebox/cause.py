"""Why a fuse burnt."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fusebox.errors import NotUnderstoodError


@dataclass(frozen=True)
class MemberName:
    """Identifies a member. `name` and `node` are empty if the agent does not know them."""

    id: str
    name: str
    node: str


@dataclass(frozen=True)
class Cause:
    """Why a fuse burnt. `str()` gives the reason and the members."""

    reason: str
    """`ApplicationFailed`, `Unreachable`, `Isolated`, `LinkDegraded`, `Reported`, `Left`, `Signal`, `NotFormed`,
    `EpochLost` or `Tombstone`. Later agents may add others."""
    members: tuple[MemberName, ...]
    """The members that the reason is about; at most 32."""
    origin: MemberName
    """The member whose fuse burnt first, as far as known."""
    detail: str
    """Text for people, such as the reason given to `Agent.signal`."""
    uncorroborated: bool
    """Whether the evidence is enough for a burn only, and not for a repair."""

    def __str__(self) -> str:
        return f"{self.reason} {', '.join(member.name or member.id for member in self.members)}".strip()


def cause_of(data: Any) -> Cause:
    """Read a cause as the agent writes it. Absent fields are empty."""
    try:
        return Cause(
            str(data.get("verdict") or data.get("kind", "")),
            tuple(_member(member) for member in data.get("subjects", [])),
            _member(data.get("origin", {})),
            str(data.get("detail", "")),
            data.get("uncorroborated") is True,
        )
    except (AttributeError, TypeError) as wrong:
        raise NotUnderstoodError(f"malformed cause: {wrong!r}") from wrong


def _member(data: Any) -> MemberName:
    return MemberName(str(data.get("id", "")), str(data.get("name", "")), str(data.get("node", "")))
