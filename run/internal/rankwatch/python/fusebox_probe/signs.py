"""Adds to a rank's report what its main thread's stack shows in a pause: signs of life, and the stack for the log."""

from __future__ import annotations

from .pauses import SHORTEST_SECONDS

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any

    from .reporter import Sampler
    from .stack import Call, MainThread

# Not "checkpoint", which activation checkpointing has in every step.
_SAVING_NAMES = ("save", "upload")
# A function saves no checkpoint if its name, or the end of its file's path, has one of these.
_NO_CHECKPOINT = ("save_for_", "saved_", "_log", "logger", "metric", "tensorboard")
_DEBUGGERS = ("/bdb.py", "/pydevd.py")
# These poll for a file that only its holder removes. A holder that works shows its own signs of life.
_LOCK_FILES = ("/file_baton.py", "/filelock/_api.py")
# A thread that waits in these may get its result from another thread, which waits for a process.
_RESULT_FILES = ("/multiprocessing/pool.py", "/concurrent/futures/_base.py", "/asyncio/base_events.py")
# The default of gloo, Trainer, Lightning and DeepSpeed. That of NCCL is lower.
_DEFAULT_TIMEOUT_MILLISECONDS = 1_800_000
# The agent refuses a larger number.
_LONGEST_MILLISECONDS = 1 << 40
_LOGGED_FRAMES = 80
_MAX_STACK_CHARACTERS = 12_000


class Signs:
    def __init__(self, sampler: Sampler, main_thread: MainThread) -> None:
        self._sampler, self._main_thread = sampler, main_thread
        self._calls: list[Call] = []
        self._moved_at = float("-inf")
        self._polled_at: list[Call] = []
        self._polled_since = 0.0
        self._facts: dict[str, object] = {}
        self._call_timeout = 0

    def sample(self, now: float) -> dict[str, object]:
        report: dict[str, Any] = self._sampler(now)
        quiet, timeout = report["mainStillMilliseconds"] / 1000, report.pop("timeoutMilliseconds", 0)
        if report["state"] == "moving" and quiet < SHORTEST_SECONDS:
            self._calls, self._polled_at = [], []
            return report | {"quietMilliseconds": int(1000 * quiet)}
        was_followed = bool(self._calls)
        self._follow(self._main_thread.calls(), now)
        # A loop of short waits has the same stack in each sample. A rank that waits for its peers may poll in one.
        if report["state"] not in ("waiting", "joining") and self._main_thread.has_new_call() and was_followed:
            self._moved_at = now
        if self._polled_at:
            quiet = now - self._polled_since
        elif report["state"] != "joining":
            quiet = min(quiet, now - self._moved_at)
        if (timeout := max(timeout, self._call_timeout)) > _DEFAULT_TIMEOUT_MILLISECONDS:
            report["timeoutMilliseconds"] = min(timeout, _LONGEST_MILLISECONDS)
        return report | self._facts | {"quietMilliseconds": int(1000 * quiet)}

    def _follow(self, calls: list[Call], now: float) -> None:
        if calls == self._calls:
            return
        if self._calls:
            self._moved_at = now
        self._calls, self._call_timeout = calls, self._main_thread.timeout_milliseconds()
        in_lock = [index for index, (code, _, _) in enumerate(calls) if code.co_filename.endswith(_LOCK_FILES)]
        polled_at = calls[in_lock[-1] + 1 :] if in_lock else []
        if polled_at != self._polled_at:
            self._polled_at, self._polled_since = polled_at, now
        self._facts = {
            "excuse": _excuse(calls),
            "pollsLock": bool(polled_at),
            "awaitsThread": _awaits_thread(calls),
            "stack": _text(calls),
        }


def activity(main_thread: MainThread) -> str:
    """Answers the question of saves.go, when the command is about to get SIGTERM."""
    if main_thread.place().waits_in:
        return "waits"
    return "saves" if any(_saves_checkpoint(code) for code, _, _ in main_thread.calls()) else "works"


def _saves(code: CodeType) -> bool:
    return code.co_name.lstrip("_").startswith(_SAVING_NAMES)


def _saves_checkpoint(code: CodeType) -> bool:
    where = "/".join([*code.co_filename.split("/")[-2:], code.co_name])
    return _saves(code) and not any(part in where for part in _NO_CHECKPOINT)


def _excuse(calls: list[Call]) -> str:
    """Returns why the thread may stand still for any time, or nothing."""
    if any(code.co_filename.endswith(_DEBUGGERS) for code, _, _ in calls):
        return "debugger"
    return "save" if any(_saves(code) for code, _, _ in calls) else ""


def _awaits_thread(calls: list[Call]) -> bool:
    """A plain lock or event does not count, because a deadlock looks the same."""
    for code, _, _ in calls:
        if not code.co_filename.endswith(("/threading.py", "/selectors.py")):
            return code.co_filename.endswith(_RESULT_FILES)
        if code.co_name == "join":
            return True
    return False


def _text(calls: list[Call]) -> str:
    """Has the format of faulthandler."""
    lines = [f'  File "{code.co_filename}", line {line} in {code.co_name}' for code, line, _ in calls]
    if len(lines) > _LOGGED_FRAMES:
        lines[_LOGGED_FRAMES // 2 : -_LOGGED_FRAMES // 2] = ["  ..."]
    return "\n".join(line.encode("unicode_escape").decode() for line in lines)[:_MAX_STACK_CHARACTERS]
