"""Runs at the start of every Python process under fusebox-run --warm, which puts this folder first in PYTHONPATH."""

import os
import sys

_FOLDER = os.path.dirname(__file__)


def _start() -> None:
    """Runs the installation's own sitecustomize, which this one hides. The program sees its usual sys.path."""
    supported = sys.hexversion >= 0x03090000
    if supported:
        import fusebox_warm

    sys.path.remove(_FOLDER)
    own = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, own)
    if supported:
        fusebox_warm.start(_FOLDER)


_start()
