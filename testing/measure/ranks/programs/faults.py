"""Places at which a program hangs on request, and its log. The programs know nothing of Fusebox.

The file `fault-RANK-PLACE` in the folder $JOB_FOLDER names the kind of hang. No hang ends by itself.
"""

import ctypes
import json
import os
import threading
import time
from pathlib import Path

FOLDER = Path(os.environ["JOB_FOLDER"])


def log(what: str, **details: object) -> None:
    entry = {"at": time.time(), "rank": int(os.environ["RANK"]), "pid": os.getpid(), "what": what, **details}
    with open(FOLDER / "log.jsonl", "a", encoding="utf-8") as file:
        file.write(json.dumps(entry) + "\n")


def reach(place: str) -> str | None:
    """Hangs if that is requested. Returns the kind of a fault that the caller must carry out."""
    request = FOLDER / f"fault-{os.environ['RANK']}-{place}"
    if not request.exists():
        return None
    kind = request.read_text(encoding="utf-8")
    request.unlink()
    log("hangs", kind=kind)
    if kind == "sleep":
        time.sleep(86_400)
    elif kind == "lock":
        lock = threading.Lock()
        with lock:
            lock.acquire()
    elif kind == "gil":
        # PyDLL keeps the interpreter's lock during a call, and no signal ends the wait for a mutex.
        mutex = ctypes.create_string_buffer(64)
        for _ in range(2):
            ctypes.PyDLL(None).pthread_mutex_lock(mutex)
    elif kind == "loader":
        # A read that gets no answer, as from a lost file server. A loader that exits makes PyTorch raise an error.
        os.read(os.pipe()[0], 1)
    return kind
