"""Runs at the start of every Python process under fusebox-run --watch-ranks, which puts this folder in PYTHONPATH."""

import os
import sys


# Python 2 loads this file too, and cannot parse an annotation.
def _install(folder):
    # type: (str) -> None
    loaded, settings = set(sys.modules), (sys.dont_write_bytecode, sys.pycache_prefix)
    # The bytecode stays in the folder, so that only the first process compiles it.
    sys.dont_write_bytecode, sys.pycache_prefix = False, None
    try:
        from fusebox_probe import hooks

        hooks.install(folder)
    except Exception as error:
        sys.stderr.write("fusebox-run: --watch-ranks cannot load its probe; the program goes on: " + repr(error) + "\n")
    sys.dont_write_bytecode, sys.pycache_prefix = settings
    for name in set(sys.modules) - loaded:
        if not name.startswith("fusebox_probe"):
            del sys.modules[name]


def _start():
    # type: () -> None
    """Also runs the installation's own sitecustomize, which this one hides. The program sees its usual sys.path."""
    folder = os.path.dirname(__file__)
    if sys.hexversion >= 0x03090000:
        _install(folder)
    sys.path.remove(folder)
    sys.path_importer_cache.pop(folder, None)
    # Python 2 empties a module that nothing refers to.
    own = sys.modules.pop(__name__)
    # Python handles an error as usual: it ignores a missing sitecustomize, and prints any other.
    __import__(own.__name__)


_start()
