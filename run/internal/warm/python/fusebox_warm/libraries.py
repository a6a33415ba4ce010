"""Tells the libraries that a successor may import from the program's own code."""

from __future__ import annotations

import os
import sys

_STANDARD_LIBRARY = os.path.dirname(os.__file__) + "/"
_INSTALLED = ("/site-packages/", "/dist-packages/")
# These programs only start others, and nothing of a job runs when their packages are imported.
_LAUNCHERS = (
    *("torch.distributed.run.", "torch.distributed.launch."),
    *("accelerate.commands.", "deepspeed.launcher.", "lightning.fabric.cli."),
)
_LONGEST_COMMAND_BYTES = 4096


class Libraries:
    """The listed packages, without the one that the program belongs to."""

    def __init__(self, listed: tuple[str, ...], words: list[str]) -> None:
        """`words` is the interpreter's command line."""
        if sys.argv[0] == "-m":
            # The option may be joined to the name, as in -umtrain.
            word = words[-len(sys.argv)]
            main = entry = word.partition("m")[2] if word.startswith("-") else word
        else:
            main, entry = "", _module_of_script(sys.argv[0])
        self.is_launcher = f"{entry}.".startswith(_LAUNCHERS)
        # The program's own package or module.
        self.own = main if self.is_launcher else package_of(entry)
        self._listed = frozenset(listed) - {self.own}

    def is_listed(self, name: str) -> bool:
        return package_of(name) in self._listed

    def is_library(self, name: str, file: str) -> bool:
        """A listed name is not enough: many programs have a folder named datasets."""
        return self.is_listed(name) and is_installed(file) and not self.is_own(name, file)

    def is_in_own_package(self, name: str) -> bool:
        return f"{name}.".startswith(f"{self.own}.")

    def is_own(self, name: str, file: str) -> bool:
        return self.is_in_own_package(name) or not (is_installed(file) or file.startswith(_STANDARD_LIBRARY))


def package_of(name: str) -> str:
    return name.partition(".")[0]


def is_installed(file: str) -> bool:
    return any(folder in file for folder in _INSTALLED)


def file_of(name: str) -> str:
    """Returns the module's file, or "" if it has none. A lazy module stays unloaded."""
    try:
        file = object.__getattribute__(sys.modules[name], "__dict__").get("__file__")
    except (AttributeError, KeyError):
        return ""
    return file if isinstance(file, str) else ""


def _module_of_script(script: str) -> str:
    """Returns the installed module that the script is, or whose function it calls as installed commands do, or ""."""
    path = os.path.realpath(script)
    for folder in _INSTALLED:
        if folder in path:
            return path.rpartition(folder)[2].removesuffix(".py").replace("/", ".")
    # Reading a pipe would take the script away from Python.
    if not os.path.isfile(path):
        return ""
    with open(path, "rb") as file:
        lines = [line.strip() for line in file.read(_LONGEST_COMMAND_BYTES).decode(errors="replace").splitlines()]
    for words in map(str.split, lines):
        if len(words) == 4 and words[::2] == ["from", "import"]:
            calls = (f"{words[3]}()", f"sys.exit({words[3]}", f"raise SystemExit({words[3]}")
            if any(line.startswith(calls) for line in lines):
                return words[1]
    return ""
