"""Follows a page of the manual as a reader would, and compares what each command prints with what the page shows."""

import re
import tempfile
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from page_blocks import ROOT, Command, blocks
from reader_shell import ReaderShell
from varying_output import masked, matches

WAIT_SECONDS = 300
# A new output is recorded once it has stayed the same for this long, which outlasts the release of a node.
SETTLE_SECONDS = 60
# These commands only read, and the pages tell the reader to repeat them until the job has caught up.
_LOOKS = re.compile(r"(\w+=\$\()?(kubectl (-n \S+ )?(get|logs|fusebox (why|status|check))|grep) ")


class WrongPageError(AssertionError):
    pass


@dataclass(frozen=True)
class Walkthrough:
    """`record` writes differing outputs into the page. `picture` is called after each block with that marker.

    A block with the marker `only: ROUTE` runs only if that is the `route`.
    """

    environment: Mapping[str, str]
    set_up: bool = False
    record: bool = False
    picture: Callable[[ReaderShell, str], None] | None = None
    checkout: Path = ROOT
    route: str = ""

    def follow(self, page: Path) -> None:
        text = page.read_text(encoding="utf-8")
        skipped = {"not run"} if self.set_up else {"not run", "set-up"}
        remaining = [block for block in blocks(text) if block.marker not in skipped]
        remaining = [block for block in remaining if block.marker != "only" or block.argument == self.route]
        changes: list[tuple[tuple[int, int], str]] = []
        with (
            tempfile.TemporaryDirectory() as scratch,
            closing(ReaderShell(self.environment, Path(scratch), self.checkout)) as shell,
        ):
            try:
                while remaining:
                    block = remaining.pop(0)
                    changes += [(each.output_span, self._run(shell, each)) for each in block.commands()]
                    if block.marker == "picture" and self.picture:
                        self.picture(shell, block.argument)
            except BaseException:
                for block in (block for block in remaining if block.marker == "clean-up"):
                    for command in block.commands():
                        shell.run(command.text)
                raise
        if self.record:
            for (start, end), output in sorted(changes, reverse=True):
                text = text[:start] + output + text[end:]
            page.write_text(text, encoding="utf-8")

    def _run(self, shell: ReaderShell, command: Command) -> str:
        """Returns the output for the page to show."""
        print(f"[{time.strftime('%X')}] $ {command.text}", flush=True)
        code, output = self._look(shell, command) if _LOOKS.match(command.text) else shell.run(command.text)
        print(output, end="", flush=True)
        if code != 0:
            raise WrongPageError(f"$ {command.text}\nended with {code}, and printed:\n{output}")
        if not (self.record or _as_shown(command, output)):
            raise WrongPageError(f"$ {command.text}\nprinted:\n{output}but the page shows:\n{command.shown}")
        if command.shown and "..." in command.shown.splitlines() and _as_shown(command, output):
            return command.shown
        return "" if command.shown is None else output

    def _look(self, shell: ReaderShell, command: Command) -> tuple[int, str]:
        began = changed = time.monotonic()
        last = ""
        while True:
            code, output = shell.run(command.text)
            now = time.monotonic()
            if masked(output) != last:
                last, changed = masked(output), now
            settled = self.record and now - changed > SETTLE_SECONDS
            if (code == 0 and (settled or _as_shown(command, output))) or now - began > WAIT_SECONDS:
                return code, output
            if changed == now:
                print(f"    not yet: {last}", flush=True)
            time.sleep(1)


def _as_shown(command: Command, output: str) -> bool:
    return command.shown is None or matches(output, command.shown)
