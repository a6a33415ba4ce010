"""One rank of a job that works in steps and does not use Fusebox. A signal makes it hang, and SIGUSR1 resumes it.

usage: job.py PATTERN [PAUSE]...   with RANK, WORLD_SIZE, MASTER_ADDR and MASTER_PORT, or under mpirun
"""

import http.server
import itertools
import os
import random
import signal
import socket
import sys
import threading
import time
import urllib.request

RANK = int(os.environ.get("OMPI_COMM_WORLD_RANK") or os.environ.get("RANK", "0"))
SIZE = int(os.environ.get("WORLD_SIZE", "1"))
MASTER = (os.environ.get("MASTER_ADDR", ""), int(os.environ.get("MASTER_PORT", "29500")))
STEP_SECONDS = float(os.environ.get("STEP_SECONDS", "0.2"))


class Released(Exception):
    pass


def log(*words):
    sys.stderr.write(" ".join(map(str, ["job:", f"{time.time():.3f}", RANK, *words])) + "\n")
    sys.stderr.flush()


def loop():
    while True:
        pass


def deadlock():
    lock = threading.Lock()
    with lock, lock:
        pass


HANGS = {"sleep": lambda: time.sleep(3600), "loop": loop, "lock": deadlock, "pipe": lambda: os.read(os.pipe()[0], 1)}
SIGNALS = {kind: signal.SIGRTMIN + 1 + number for number, kind in enumerate(HANGS)}


def hang(kind):
    def release(*_):
        raise Released

    try:
        signal.signal(signal.SIGUSR1, release)
        log("hangs", kind)
        HANGS[kind]()
    except Released:
        signal.signal(signal.SIGUSR1, signal.SIG_IGN)


def compute(seconds=STEP_SECONDS):
    """Waits as a rank waits for its GPU."""
    time.sleep(seconds * random.uniform(0.9, 1.1))


def gloo():
    import torch
    import torch.distributed as dist

    torch.set_num_threads(1)
    dist.init_process_group("gloo")
    return torch, dist


def all_reduce(buffers=False):
    """DistributedDataParallel. With buffers, each step also begins with a broadcast from rank 0."""
    torch, dist = gloo()
    middle = torch.nn.BatchNorm1d(128) if buffers else torch.nn.ReLU()
    model = torch.nn.parallel.DistributedDataParallel(
        torch.nn.Sequential(torch.nn.Linear(64, 128), middle, torch.nn.Linear(128, 1))
    )
    optimizer = torch.optim.SGD(model.parameters(), lr=0.001)
    saved = time.monotonic() - 75
    for step in itertools.count(1):
        compute(STEP_SECONDS)
        data = torch.randn(16, 64)
        optimizer.zero_grad()
        torch.nn.functional.mse_loss(model(data), data.sum(1, keepdim=True)).backward()
        optimizer.step()
        yield
        if "checkpoint" in sys.argv and RANK == 0 and time.monotonic() - saved >= 90:
            saved = time.monotonic()
            log("pauses", "checkpoint")
            time.sleep(20)
        if "evaluation" in sys.argv and step % 500 == 250:
            log("pauses", "evaluation")
            compute(10)
            dist.all_reduce(torch.ones(1))


def pipeline():
    torch, dist = gloo()
    values = torch.zeros(4096)
    while True:
        for source, target in [(RANK - 1, RANK + 1), (RANK + 1, RANK - 1)]:
            if 0 <= source < SIZE:
                dist.recv(values, source)
            compute(STEP_SECONDS / SIZE)
            if 0 <= target < SIZE:
                dist.send(values, target)
        yield


def connect():
    while True:
        try:
            return socket.create_connection(MASTER)
        except ConnectionRefusedError:
            time.sleep(0.2)


def server():
    """Rank 0 reads from one client after the other, then answers all."""
    message = bytes(4096)
    if RANK == 0:
        listener = socket.create_server(MASTER, family=socket.AF_INET6 if ":" in MASTER[0] else socket.AF_INET)
        clients = [listener.accept()[0] for _ in range(SIZE - 1)]
        while all(client.recv(len(message), socket.MSG_WAITALL) for client in clients):
            compute(STEP_SECONDS / 10)
            for client in clients:
                client.sendall(message)
            yield
    else:
        connection = connect()
        while True:
            compute()
            connection.sendall(message)
            connection.recv(len(message), socket.MSG_WAITALL)
            yield


def mpi():
    from mpi4py import MPI

    values = bytearray(4096)
    while True:
        compute()
        MPI.COMM_WORLD.Allreduce(MPI.IN_PLACE, [values, MPI.DOUBLE])
        yield


def poll_store():
    import torch.distributed as dist

    store = dist.TCPStore(MASTER[0], MASTER[1] + 1, SIZE, RANK == 0)
    while True:
        store.set(f"alive/{RANK}", str(time.time()))
        store.add("abort", 0)
        time.sleep(1)


def with_store():
    steps = all_reduce()
    next(steps)
    threading.Thread(target=poll_store, daemon=True).start()
    return steps


def store_only():
    threading.Thread(target=poll_store, daemon=True).start()
    while True:
        yield compute()


def web():
    """A web server that also asks one of its replicas, on a new connection each time."""

    class Page(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + bytes(8192))

    threading.Thread(target=http.server.HTTPServer(("", MASTER[1]), Page).serve_forever, daemon=True).start()
    connect().close()
    while True:
        with urllib.request.urlopen(f"http://{MASTER[0]}:{MASTER[1]}/") as answer:
            answer.read()
        yield compute()


PATTERNS = {
    "all-reduce": all_reduce,
    "buffers": lambda: all_reduce(buffers=True),
    "pipeline": pipeline,
    "server": server,
    "mpi": mpi,
    "store": with_store,
    "store-only": store_only,
    "web": web,
}


def main():
    signal.signal(signal.SIGUSR1, signal.SIG_IGN)
    for kind, number in SIGNALS.items():
        signal.signal(number, lambda *_, kind=kind: hang(kind))
    logged = 0.0
    for step, _ in enumerate(PATTERNS[sys.argv[1]]()):
        if time.monotonic() - logged >= 5:
            logged = time.monotonic()
            log("step", step)


if __name__ == "__main__":
    main()
