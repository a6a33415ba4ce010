"""Repeats a journal's imports, and gives up if the program could tell them from its own."""

from __future__ import annotations

import os
import sys

from . import journal, opening
from .libraries import Libraries, file_of, package_of
from .recorder import intercept_imports, record_imports

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from typing import Any

# By module: reads the state of its global generator of random numbers.
_GENERATORS: dict[str, Callable[[Any], object]] = {
    "random": lambda module: module.getstate(),
    "numpy.random": lambda module: [module.get_state()[1].tobytes(), *module.get_state()[2:]],
    "torch.random": lambda module: module.get_rng_state().tolist(),
}


class Preloader:
    """The libraries that one successor has imported."""

    def __init__(
        self, libraries: Libraries, after_module: Callable[[str], None], give_up: Callable[[str], None]
    ) -> None:
        """`after_module` is called after each module, also nested ones. `give_up` does not return."""
        # By module.
        self.entries: dict[str, journal.Entry] = {}
        self._libraries = libraries
        self._after_module = after_module
        self._give_up = give_up
        self._initial = dict(os.environ)
        # The variables that the imports have read, set or removed.
        self._used: set[str] = set()

    def packages(self) -> list[str]:
        return sorted({package_of(name) for kind, name, _, _ in self.entries.values() if kind == journal.LIBRARY})

    def load(self, entry: journal.Entry) -> None:
        """Imports the entry's module if it is a library, and otherwise only notes where the program has found it."""
        kind, name, _, changed = self.entries[entry[1]] = entry
        if kind == journal.LIBRARY:
            if "random" in self.entries:
                self._import("random", (), self._check_not_own)
            generators = _generator_states()
            used = self._import(name, (), self._check_not_own)
            for variable in sorted(used.intersection(changed)):
                self._give_up(f"the program changes {variable} before it imports {name}, which uses it")
            if any(state != _GENERATORS[module](sys.modules[module]) for module, state in generators.items()):
                self._give_up(f"importing {name} draws or seeds random numbers")
        elif name in sys.modules:
            self._check_not_own(name)
            self._check_file(name, file_of(name))

    def load_opening(self, own_journal: journal.Reader) -> None:
        """Imports the libraries that the program begins with, and records them as the program would have.

        No statement of the program precedes these imports, so they may draw random numbers.
        """
        added = opening.search_path()
        sys.path[:0] = added
        stop_recording = record_imports(own_journal.path, self._libraries)
        for name, taken in opening.imports(self._libraries):
            self._import(name, taken, self._check_will_not_be_own)
        stop_recording()
        for folder in added:
            sys.path.remove(folder)
        self.entries = {entry[1]: entry for entry in own_journal.entries()}

    def adopt(self, environment: dict[str, str]) -> None:
        """Switches to the environment of the new start, unless the libraries would have loaded differently in it."""
        for name in differing(self._initial, environment):
            if name in self._used:
                self._give_up(f"{name} has changed, and an import depends on it")
            if name in environment:
                os.environ[name] = environment[name]
            else:
                del os.environ[name]

    def _check_not_own(self, name: str) -> None:
        if self._libraries.is_in_own_package(name) or (name in self.entries and self.entries[name][0] == journal.OWN):
            self._give_up(f"a library imports {name}, which is the program's own code")

    def _check_will_not_be_own(self, name: str) -> None:
        """Without a journal, only the module's file tells."""
        self._check_not_own(name)
        if name == package_of(name) and (file := opening.file_to_import(name)) and self._libraries.is_own(name, file):
            self._give_up(f"a library imports {name}, which is the program's own code")

    def _check_file(self, name: str, file: str) -> None:
        if name in self.entries and file != self.entries[name][2]:
            self._give_up(f"the program takes {name} from a folder that it adds to sys.path")

    def _import(self, name: str, taken: tuple[str, ...], check: Callable[[str], None]) -> set[str]:
        """Returns the variables that the import has used. `check` is called before each module."""
        before, files = dict(os.environ), {}
        used: set[str] = set()

        def after(module: str) -> None:
            files[module] = file_of(module)
            self._after_module(module)

        stop_watching = _watch_reads(used)
        restore = intercept_imports(check, after)
        try:
            __import__(name, fromlist=taken)
        except BaseException as error:
            self._give_up(f"importing {name} raised {error!r}")
        finally:
            restore()
            stop_watching()
        for module, file in files.items():
            self._check_file(module, file)
        used.update(differing(before, dict(os.environ)))
        self._used |= used
        return used


def _watch_reads(used: set[str]) -> Callable[[], None]:
    """Adds each variable that Python code reads to the set. Returns a function that ends this.

    A pass over all variables, as in a search for a prefix, depends on none in particular. It lists the names, and then
    reads them in that order.
    """
    environ = type(os.environ)
    get, iterate = environ.__getitem__, environ.__iter__
    rest_of_pass: list[str] = []

    def read(mapping: os._Environ[str], key: str) -> str:
        if rest_of_pass[-1:] == [key]:
            rest_of_pass.pop()
        else:
            used.add(os.fsdecode(key))
        return get(mapping, key)

    def begin_pass(mapping: os._Environ[str]) -> Iterator[str]:
        rest_of_pass[:] = reversed(list(iterate(mapping)))
        return iterate(mapping)

    def install(*methods: Any) -> None:
        environ.__getitem__, environ.__iter__ = methods  # type: ignore[method-assign]

    install(read, begin_pass)
    return lambda: install(get, iterate)


def differing(one: dict[str, str], other: dict[str, str]) -> list[str]:
    """Returns the names whose values differ, or that only one side has."""
    return sorted(name for name in one.keys() | other.keys() if one.get(name) != other.get(name))


def _generator_states() -> dict[str, object]:
    return {name: state_of(sys.modules[name]) for name, state_of in _GENERATORS.items() if name in sys.modules}
