"""Reads the imports that a program begins with. An early successor has no journal, and repeats these instead.

The opening ends before the first statement that could prepare an import: anything but a docstring, or an import of a
library or of the standard library. The program has therefore changed nothing when it imports these libraries.
"""

from __future__ import annotations

import _ast
import os
import sys

from .libraries import Libraries, is_installed, package_of

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator

    # A module, and the names that the program takes from it.
    Import = tuple[str, tuple[str, ...]]


def search_path() -> list[str]:
    """Returns what Python puts in front of sys.path when the program begins."""
    if getattr(sys.flags, "safe_path", False):
        return []
    return [os.getcwd() if sys.argv[0] == "-m" else os.path.dirname(os.path.realpath(sys.argv[0]))]


def file_to_import(package: str) -> str | None:
    """Returns the file of a top-level module without importing it: "" if it has none, and None if it is missing."""
    spec = vars(sys.modules["_frozen_importlib"])["_find_spec"](package, None)
    if spec is None:
        return None
    return spec.origin if spec.has_location else ""


def imports(libraries: Libraries) -> list[Import]:
    """Returns the opening's imports of libraries. sys.path must be the program's."""
    found: list[Import] = []
    for name, taken in [(libraries.own, ())] if sys.argv[0] == "-m" else _leading_imports(sys.argv[0]):
        file = file_to_import(package_of(name))
        if file is None:
            break
        if libraries.is_in_own_package(name):
            # Of a launcher such as torch.distributed.run, the package around it is a library.
            around = libraries.own.rpartition(".")[0]
            return [*found, (around, ())] if libraries.is_library(around, file) else found
        if libraries.is_library(name, file):
            found.append((name, taken))
        elif not _is_part_of_python(package_of(name), file, libraries):
            break
    return found


def _is_part_of_python(package: str, file: str, libraries: Libraries) -> bool:
    if file:
        return not is_installed(file) and not libraries.is_own(package, file)
    # A namespace package has no file either.
    return package in sys.builtin_module_names or sys.modules["_imp"].is_frozen(package)


def _leading_imports(script: str) -> Iterator[Import]:
    # Reading a pipe would take the script away from Python.
    if not os.path.isfile(script):
        return
    with open(script, "rb") as file:
        try:
            tree = compile(file.read(), script, "exec", _ast.PyCF_ONLY_AST, dont_inherit=True)
        except (SyntaxError, ValueError):
            return
    for statement in tree.body:  # type: ignore[attr-defined]
        if isinstance(statement, _ast.Import):
            yield from ((alias.name, ()) for alias in statement.names)
        elif isinstance(statement, _ast.ImportFrom) and statement.module and not statement.level:
            yield statement.module, tuple(alias.name for alias in statement.names)
        elif not (isinstance(statement, _ast.Expr) and isinstance(statement.value, _ast.Constant)):
            return
