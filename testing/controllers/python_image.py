"""Images that stand for the samples' own: a shell, this machine's Python, and the modules that the programs import."""

import json
import re
import subprocess
from pathlib import Path

from embedded import archive

WORKING = "python.test/python:working"
# Rank 1 always fails in this one.
BROKEN = "python.test/python:broken"

_PYTHON = Path("/usr/bin/python3")
_HOOKS = Path(__file__).parent / "image/sitecustomize.py"
# Prints where each module goes in the image, and its file. Bytecode saves each start of a program the compilation.
_COMPILE_MODULES = """
import __future__, contextlib, dis, pathlib  # for the probe of --watch-ranks
import encodings.ascii, encodings.idna, json, os, py_compile, signal, site, socket, sys, threading, traceback
files = {getattr(module, "__file__", None) for module in sys.modules.values()} - {None}
print(json.dumps(dict(
    (file + "c", py_compile.compile(file, sys.argv[1] + file + "c")) if file.endswith(".py") else (file, file)
    for file in files
) | {os.path.dirname(os.__file__) + "/sitecustomize.py": sys.argv[2]}))
"""


def write(folder: Path) -> list[Path]:
    """Returns the archives of both images."""
    modules = json.loads(_output(_PYTHON, "-I", "-S", "-c", _COMPILE_MODULES, folder, _HOOKS))
    linked = _output("ldd", _PYTHON, *(file for file in modules if file.endswith(".so")))
    programs = [str(_PYTHON), "/bin/busybox", *re.findall(r"(/\S+) \(0x", linked)]
    files = {name.lstrip("/"): Path(file) for name, file in [*modules.items(), *zip(programs, programs)]}
    links = {"bin/sh": "busybox", "bin/python": str(_PYTHON)}
    archive.write(folder / "working.tar", WORKING, files, ["python"], links)
    archive.write(folder / "broken.tar", BROKEN, files, ["python"], links | {"broken": "bin"})
    return [folder / "working.tar", folder / "broken.tar"]


def _output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, timeout=300).stdout
