"""Reads the fenced blocks of a page, and the commands in them. README.md lists the markers."""

import re
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
QUICKSTART = ROOT / "docs/start/quickstart.md"
TUTORIAL = ROOT / "docs/start/tutorial.md"
RECIPE = ROOT / "docs/guides/unattended.md"
PAGES = [TUTORIAL, *sorted((ROOT / "docs/workloads").glob("*.md"))]

_BLOCK = re.compile(r"^(?:<!-- ([^\n]*) -->\n\n)?```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
# A command goes on in the next line after a backslash or a pipe.
_COMMAND = r"((?:.*[\\|]\n)*.+)\n"


@dataclass(frozen=True)
class Command:
    """`shown` is None if the page omits the output. `output_span` is the place of that output in the page."""

    text: str
    shown: str | None
    output_span: tuple[int, int]


@dataclass(frozen=True)
class Block:
    """`marker` and `argument` come from a comment above the block, such as `<!-- file: PATH -->`."""

    marker: str
    argument: str
    language: str
    text: str
    offset: int

    def commands(self) -> list[Command]:
        if self.language == "sh":
            return [Command(text, None, (0, 0)) for text in re.findall(_COMMAND, self.text)]
        if self.language != "console":
            return []
        found = re.finditer(rf"^\$ {_COMMAND}((?:(?!\$ ).*\n)*)", self.text, re.MULTILINE)
        return [Command(each[1], each[2], (self.offset + each.start(2), self.offset + each.end(2))) for each in found]


def blocks(page: str) -> list[Block]:
    result = []
    for found in _BLOCK.finditer(page):
        marker, _, argument = (found[1] or "").partition(": ")
        result.append(Block(marker, argument, found[2], found[3], found.start(3)))
    return result
