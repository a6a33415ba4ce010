"""Runs at the start of every Python process under fusebox-run --warm, which puts this folder first in PYTHONPATH."""

import os
import sys

_FOLDER = os.path.dirname(__file__)


# Python 2 loads this file too, and cannot parse an annotation.
def _start(early):
    # type: (str | None) -> None
    """Runs the installation's own sitecustomize, which this one hides. The program sees its usual sys.path."""
    supported = sys.hexversion >= 0x03090000
    if supported:
        loaded, settings = set(sys.modules), (sys.dont_write_bytecode, sys.pycache_prefix)
        # The bytecode stays in the folder. Compiling would take longer than the rest of a takeover.
        sys.dont_write_bytecode, sys.pycache_prefix = False, None
        import fusebox_warm

        sys.dont_write_bytecode, sys.pycache_prefix = settings
        # The program may have its own modules with the names of those that fusebox_warm has imported.
        for name in set(sys.modules) - loaded:
            if not name.startswith("fusebox_warm"):
                del sys.modules[name]

    sys.path.remove(_FOLDER)
    sys.path_importer_cache.pop(_FOLDER, None)
    # Python 2 empties a module that nothing refers to.
    own, failure = sys.modules.pop(__name__), None
    try:
        __import__(own.__name__)
    except Exception as error:
        failure = error
    if supported and early is not None:
        fusebox_warm.start_early(_FOLDER, early)
    elif supported:
        fusebox_warm.start(_FOLDER)
    if failure:
        # Python handles it as usual: it ignores a missing sitecustomize, and prints any other error.
        raise failure


def _start_or_exit():
    # type: () -> None
    """A process that only forks an early successor must not run the program, whatever goes wrong."""
    early, pid = os.environ.pop("FUSEBOX_WARM_EARLY", None), os.getpid()
    # Python 2 has emptied this module when _start returns.
    getpid, leave = os.getpid, os._exit
    try:
        _start(early)
    finally:
        if early is not None and getpid() == pid:
            leave(1)


_start_or_exit()
