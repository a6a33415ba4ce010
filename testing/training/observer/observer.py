"""Writes what a program observes to a file, and waits.

usage: observer.py LIBRARY FORM. The observations whose names the manual lists may differ under --warm; no others may.
"""

import os
import sys

AT_FIRST_LINE = {
    "sys.modules": sorted(name for name in sys.modules if not name.startswith("fusebox_warm")),
    "os.environ": sorted(os.environ.keys() - {"PYTHONPATH"}),
}

import ctypes
import importlib
import json
import random
import resource
import signal
import stat
import subprocess
import time
import warnings
from pathlib import Path

# Read at the import, as a careless trainer does.
CHECKPOINT = Path("checkpoint").read_text()


def random_numbers(library_name):
    unseeded = random.random()
    random.seed(1)
    library = importlib.import_module(library_name)
    found = {"unseeded random": unseeded, "random, seeded before the import": random.random()}
    if library_name == "torch":
        import numpy

        found |= {"unseeded torch": library.rand(4).tolist(), "unseeded numpy": numpy.random.rand()}
        library.manual_seed(1)
        numpy.random.seed(1)
        # The first optimizer imports more of PyTorch.
        library.optim.SGD(library.nn.Linear(2, 2).parameters())
        found |= {"seeded torch": library.rand(4).tolist(), "seeded numpy": numpy.random.rand()}
        found["threads of torch"] = library.get_num_threads()
    return found


def modules():
    rendezvous = importlib.import_module("torch.distributed.rendezvous")
    return {
        "modules": sorted(name for name in sys.modules if not name.startswith("fusebox_warm")),
        "fusebox_warm.recorder": "fusebox_warm.recorder" in sys.modules,
        "torch.distributed.rendezvous": rendezvous._create_c10d_store.__module__,
        "main module": [sys.argv, getattr(sys.modules["__main__"].__spec__, "name", None)],
        "import system": [sys.path, len(sys.meta_path), sys.dont_write_bytecode, sys.pycache_prefix],
        "interpreter": [sys.executable, repr(sys.flags), sys.getrecursionlimit(), sorted(map(repr, warnings.filters))],
        'hash("text")': hash("text"),
    }


def environment():
    getenv = ctypes.CDLL(None).getenv
    getenv.restype = ctypes.c_char_p
    of_child = subprocess.run(["env", "-0"], capture_output=True, check=True).stdout.split(b"\0")
    return {f"variable {name}": value for name, value in os.environ.items() if name != "PYTHONPATH"} | {
        "PYTHONPATH": os.environ.get("PYTHONPATH"),
        "variables that C code lacks": [name.decode() for name, value in os.environb.items() if getenv(name) != value],
        "variables that a child lacks": [
            name.decode() for name, value in os.environb.items() if name + b"=" + value not in of_child
        ],
        "/proc/self/environ": f"FUSEBOX_EPOCH={os.environ['FUSEBOX_EPOCH']}\0"
        in Path("/proc/self/environ").read_text(),
    }


def process():
    status = dict(line.split(":", 1) for line in Path("/proc/self/status").read_text().splitlines())
    return {
        "affinity": sorted(os.sched_getaffinity(0)),
        "limits": {name: resource.getrlimit(number) for name, number in vars(resource).items() if "RLIMIT_" in name},
        "priority": [os.nice(0), Path("/proc/self/oom_score_adj").read_text()],
        "status": [status[name] for name in ("Name", "Umask", "Uid", "SigBlk", "SigIgn", "SigCgt")],
        "signal handlers": [repr(signal.getsignal(number)) for number in range(1, 32)],
        "children": Path(f"/proc/self/task/{os.getpid()}/children").read_text(),
        "os.getppid()": Path(f"/proc/{os.getppid()}/comm").read_text(),
        "os.getsid(0)": os.getsid(0) == os.getsid(os.getppid()),
    }


def files():
    descriptors = [number for number in range(1024) if os.path.exists(f"/proc/self/fd/{number}")]
    return {
        "/proc/self/fd": descriptors,
        "open files": [(each, stat.S_IFMT(os.fstat(each).st_mode)) for each in descriptors if each < 255],
        "streams": [
            (each.isatty(), each.line_buffering, each.encoding, os.get_inheritable(each.fileno()))
            for each in (sys.stdin, sys.stdout, sys.stderr)
        ],
        "working directory": [os.getcwd(), sorted(os.listdir())],
        "checkpoint is current": Path("checkpoint").read_text() == CHECKPOINT,
    }


def main():
    library, form = sys.argv[1:]
    observed = AT_FIRST_LINE | random_numbers(library) | modules() | environment() | process() | files()
    rank = os.environ.get("OMPI_COMM_WORLD_LOCAL_RANK") or os.environ.get("LOCAL_RANK", "0")
    record = Path(f"../records/{os.environ['FUSEBOX_EPOCH']} {form} {rank}.new")
    record.write_text(json.dumps(observed))
    record.replace(record.with_suffix(".json"))
    time.sleep(3600)


if __name__ == "__main__":
    main()
