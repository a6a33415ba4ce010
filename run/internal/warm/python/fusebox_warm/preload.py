"""Repeats a journal's imports, and tracks the environment variables on which the loaded libraries depend."""

from __future__ import annotations

import os
import sys

from . import journal

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable

# A variable that the program sets itself may be computed from any of these.
_PLACEMENT = ("FUSEBOX_RANK", "FUSEBOX_WORLD_SIZE", "FUSEBOX_LEADER_ADDRESS")


class Preloader:
    """The libraries that one successor has imported."""

    def __init__(self, after_module: Callable[[str], None], give_up: Callable[[str], None]) -> None:
        """`after_module` is called after each module, also nested ones. `give_up` does not return."""
        self.entries: list[journal.Entry] = []
        self._after_module = after_module
        self._give_up = give_up
        self._initial = dict(os.environ)
        self._read: set[str] = set()
        self._set_by_libraries: dict[str, str | None] = {}
        self._own_modules: set[str] = set()

    def load(self, entry: journal.Entry) -> None:
        """Imports the entry's module as the program did, if it is a library."""
        name, file, variables = entry
        self.entries.append(entry)
        if file is None:
            self._own_modules.add(name)
            self._check_not_own(name if name in sys.modules else "")
            return
        if variables:
            self._read.update(_PLACEMENT)
            _apply(variables)
        before = dict(os.environ)
        self._import(name)
        self._set_by_libraries.update(journal.changes(before, dict(os.environ)))
        if journal.file_of(name) != file:
            self._give_up(f"the program takes {name} from a folder that it adds to sys.path")

    def adopt(self, environment: dict[str, str]) -> None:
        """Switches to the environment of the new start, unless the libraries would have loaded differently in it."""
        stale = sorted(self._read & journal.changes(self._initial, environment).keys())
        if stale:
            self._give_up(f"{stale[0]} has changed, and an import depends on it")
        _apply(journal.changes(dict(os.environ), environment))
        _apply(self._set_by_libraries)

    def _check_not_own(self, name: str) -> None:
        if name in self._own_modules:
            self._give_up(f"a library imports {name}, which is the program's own code")

    def _import(self, name: str) -> None:
        environ = type(os.environ)
        original = environ.__getitem__

        def read(mapping: os._Environ[str], key: str) -> str:
            # A pass over all variables, as in a search for a prefix, depends on none in particular.
            if sys._getframe(1).f_code.co_name not in ("__iter__", "copy"):
                self._read.add(os.fsdecode(key))
            return original(mapping, key)

        environ.__getitem__ = read  # type: ignore[method-assign]
        restore = journal.intercept_imports(self._check_not_own, self._after_module)
        try:
            __import__(name)
        except BaseException as error:
            self._give_up(f"importing {name} raised {error!r}")
        finally:
            restore()
            environ.__getitem__ = original  # type: ignore[method-assign]


def _apply(variables: dict[str, str | None]) -> None:
    for name, value in variables.items():
        if value is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = value
