"""The application's side of Fusebox: `Agent` speaks with the agent beside it, on 127.0.0.1.

Every call has a limit in time, since this exists to end hangs.
"""

from fusebox.agent import Agent
from fusebox.cause import Cause, MemberName
from fusebox.errors import (
    AgentError,
    NoSuchGroupError,
    NotUnderstoodError,
    NotWholeError,
    RefusedError,
    UnreachableError,
)
from fusebox.events import Event, Events
from fusebox.groups import Group, Member
from fusebox.lifeline import Lifeline

__version__ = "0.7.0"

__all__ = [
    "Agent",
    "AgentError",
    "Cause",
    "Event",
    "Events",
    "Group",
    "Lifeline",
    "Member",
    "MemberName",
    "NoSuchGroupError",
    "NotUnderstoodError",
    "NotWholeError",
    "RefusedError",
    "UnreachableError",
]
