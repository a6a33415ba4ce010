"""Finds the commands, manifests and outputs that a page prints, and runs the commands on a cluster."""

import re
import textwrap
from pathlib import Path

from driver import ROOT, Cluster, until, wait
from driver.waiting import WAIT_SECONDS

_FENCED_BLOCK = re.compile(r"^ *```(\w+)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
# What differs between runs: the suffix of a pod's or a group's name, numbers and ages, and the width of columns.
_VARYING = {r"\btrain\w*(-\w+)+": "train", r"\d[\d.ms]*": "0", r" +": " "}


class Page:
    def __init__(self, cluster: Cluster, name: str) -> None:
        self.cluster, self.name = cluster, name
        text = (ROOT / name).read_text(encoding="utf-8")
        self.blocks = [(language, textwrap.dedent(code)) for language, code in _FENCED_BLOCK.findall(text)]

    def block(self, language: str, holding: str = "") -> str:
        """The first block in that language which holds that text."""
        found = [code for each, code in self.blocks if each == language and holding in code]
        assert found, f"{self.name} has no {language} block with {holding}; adapt the test to the page"
        return found[0]

    def printed(self, start: str) -> str:
        """The first line of code that starts so, with the lines that are indented below it."""
        code = "\n".join(code for _, code in self.blocks)
        found = re.search(rf"^{re.escape(start)}.*\n( .*\n)*", code, re.MULTILINE)
        assert found, f"{self.name} has no code that starts with {start}; adapt the test to the page"
        return found[0].strip()

    def run(self, start: str, prefix: str = "", **placeholders: str) -> str:
        """Runs one command of the page, which must succeed, and returns its output."""
        command = self.printed(start)
        for name, value in placeholders.items():
            command = re.sub(rf"\b{name}\b", value, command)
        return self.cluster.output("bash", "-eo", "pipefail", "-c", prefix + command)

    def apply(self, folder: Path) -> str:
        """Saves the page's first manifest under the name in the page's command, and runs that command."""
        start = "kubectl -n ml apply -f"
        (folder / self.printed(start).split()[-1]).write_text(self.block("yaml", "apiVersion:"))
        return self.run(start, prefix=f"cd {folder}; ")

    def await_output(self, holding: str, command: str) -> None:
        """Repeats the command until it prints each line of the page's output, in which ... stands for any text."""
        lines = [_without_varying(line).split("...") for line in self.block("text", holding).splitlines()]
        pattern = ".*".join(re.escape(part.strip()) for line in lines for part in line if part)
        outputs: list[str] = []

        def is_printed() -> object:
            outputs.append(self.cluster.run("sh", "-c", command).stdout)
            return re.search(pattern, _without_varying(outputs[-1]), re.DOTALL)

        assert wait(is_printed, WAIT_SECONDS), f"{self.name} shows another output than {command}:\n{outputs[-1]}"


def until_prints(cluster: Cluster, command: str, pattern: str) -> None:
    until(
        f"{command} to print {pattern}", lambda: re.search(pattern, cluster.run("sh", "-c", command).stdout, re.DOTALL)
    )


def _without_varying(text: str) -> str:
    for pattern, replacement in _VARYING.items():
        text = re.sub(pattern, replacement, text)
    return text
