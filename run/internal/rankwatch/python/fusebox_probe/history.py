"""What the flight recorder's entries say: which operation is open, and which one usually comes in its place."""

from __future__ import annotations

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

# Bounds the work for a job with very many sends between its collectives.
_MAX_SYMBOLS = 4000
_SEND_OR_RECEIVE = "\0"


class Entry:
    """One recorded operation."""

    def __init__(self, backend: str, fields: dict[str, Any]) -> None:
        # The recorder's own number for the group, which differs between ranks.
        self.source = f"{backend} {fields['pg_id']}"
        self.group: str = fields["process_group"][0]
        # The recorded name is like "nccl:send 0->1".
        self.name: str = fields["profiling_name"].split(":", 1)[-1].partition(" ")[0]
        self.is_collective = not fields["is_p2p"]
        self.sequence: int = fields["collective_seq_id"]
        self.batch = (self.source, self.sequence, fields["p2p_seq_id"])
        self.has_ended: bool = fields["retired"] or fields["state"] == "completed"
        self.nanos: int = fields["time_created_ns"]
        self.timeout_milliseconds: int = fields.get("timeout_ms", 0)
        self.shape = str(fields.get("input_sizes", "")) if self.name == "all_reduce" else ""
        # On GPUs, threads of autograd run the backward pass for the main thread.
        self.thread = "" if "autograd" in fields.get("thread_name", "") else str(fields.get("thread_id", ""))
        # Older releases of gloo record no sends, but count them in this number.
        self.count: int | None = fields.get("op_id") if backend == "gloo" else None


def oldest_open(entries: list[Entry]) -> Entry | None:
    """Returns the oldest open collective, or else the oldest open send or receive."""
    # In the older NCCL backend, the parts of a batch never end. They share their numbers with the whole batch.
    ended = {entry.batch for entry in entries if entry.has_ended and "coalesced" in entry.name}
    unended = [entry for entry in entries if not entry.has_ended and entry.batch not in ended]
    return min(unended, key=lambda entry: not entry.is_collective, default=None)


def skipped(entries: list[Entry], counts: dict[str, int]) -> Entry | None:
    """Returns an earlier call of the collective that this rank has just left out, judged by its own past.

    The history up to the last finished collective is matched with its longest earlier occurrence. The first difference
    in what follows is the place at which the rank has left its habit.
    """
    calls = _with_unrecorded_sends(entries, counts)
    waited_for = oldest_open(entries)
    if waited_for is not None:
        if waited_for not in calls:
            return None
        calls = calls[: calls.index(waited_for) + 1]
    symbols: dict[tuple[str, str], str] = {}
    text = "".join(
        symbols.setdefault((call.group, call.name), chr(1 + len(symbols)))
        if call and call.is_collective
        else _SEND_OR_RECEIVE
        for call in calls
    )
    past = (text[:-1] if waited_for else text).rstrip(_SEND_OR_RECEIVE)
    earlier = _end_of_longest_repeat(past)
    if earlier is None:
        return None
    for then, now in zip(range(earlier, len(past)), range(len(past), len(text))):
        if text[then] != text[now]:
            return None if text[then] == _SEND_OR_RECEIVE else calls[then]
    return None


def _with_unrecorded_sends(entries: list[Entry], counts: dict[str, int]) -> list[Entry | None]:
    """Adds None for each send or receive that only the count shows. Their place is known if there is only one group."""
    calls: list[Entry | None] = []
    if len({entry.source for entry in entries}) != 1 or not all(entry.is_collective for entry in entries):
        return [*entries[-_MAX_SYMBOLS:]]
    following = counts[entries[0].group] + 1
    for entry in reversed(entries):
        if entry.count is not None:
            calls += [None] * min(following - entry.count - 1, _MAX_SYMBOLS)
            following = entry.count
        calls.append(entry)
        if len(calls) >= _MAX_SYMBOLS:
            break
    return calls[::-1]


def _end_of_longest_repeat(text: str) -> int | None:
    """Returns where the longest suffix that occurs twice ends for the last time but one."""
    end, shortest, longest = None, 1, len(text) - 1
    while shortest <= longest:
        length = (shortest + longest) // 2
        start = text.rfind(text[-length:], 0, len(text) - 1)
        if start < 0:
            longest = length - 1
        else:
            end, shortest = start + length, length + 1
    return end
