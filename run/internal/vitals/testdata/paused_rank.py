"""A rank and its children. The argument names the function to run. The folder `paused` appears when all run."""

import ctypes
import multiprocessing
import os
import select
import socket
import subprocess
import sys
import threading
import time
from multiprocessing.connection import Connection
from pathlib import Path

FORK = multiprocessing.get_context("fork")
SAMPLE_SECONDS = 0.01


def command(function: str) -> list[str]:
    return [sys.executable, __file__, function]


def announce() -> None:
    """Changes no counter of bytes."""
    Path("paused").mkdir(exist_ok=True)


def connect() -> socket.socket:
    return socket.create_connection(("127.0.0.1", int(os.environ["PORT"])))


def ask(server: socket.socket, after_seconds: float = SAMPLE_SECONDS) -> None:
    time.sleep(after_seconds)
    server.send(b"sample")
    server.recv(100)


def grade_and_log(_: object = None) -> None:
    announce()
    with open("grades", "wb", buffering=0) as log:
        while log.write(b"right\n"):
            time.sleep(SAMPLE_SECONDS)


def grade_and_print() -> None:
    announce()
    while os.write(1, b"right\n"):
        time.sleep(SAMPLE_SECONDS)


def grade_silently() -> None:
    server = connect()
    announce()
    while True:
        ask(server)


def grade_on_request(requests: Connection) -> None:
    grade_and_log(requests.recv())


def runs_a_grader() -> None:
    subprocess.run(command("grade_and_log"), check=True)


def runs_a_grader_in_a_shell() -> None:
    subprocess.run(["sh", "-c", '"$@"; exit', "sh", *command("grade_and_log")], check=True)


def runs_a_grader_that_only_asks() -> None:
    subprocess.run(command("grade_silently"), check=True)


def runs_a_grader_with_asyncio() -> None:
    import asyncio

    async def run() -> None:
        await (await asyncio.create_subprocess_exec(*command("grade_and_log"))).wait()

    asyncio.run(run())


def polls_a_graders_pidfd() -> None:
    """Not every build of Python has os.pidfd_open."""
    pidfd_open = 434
    poller = select.poll()
    poller.register(ctypes.CDLL(None).syscall(pidfd_open, subprocess.Popen(command("grade_and_log")).pid, 0))
    poller.poll()


def runs_a_grader_per_sample() -> None:
    announce()
    while True:
        subprocess.run(["sleep", str(SAMPLE_SECONDS)], check=True)


def reads_a_graders_lines() -> None:
    list(subprocess.Popen(command("grade_and_print"), stdout=subprocess.PIPE).stdout or [])


def captures_a_graders_output() -> None:
    subprocess.run(command("grade_and_print"), check=True, capture_output=True)


def asks_a_long_lived_grader() -> None:
    own, graders = multiprocessing.Pipe()
    multiprocessing.get_context("spawn").Process(target=grade_on_request, args=[graders]).start()
    own.send("samples")
    own.recv()


def maps_over_a_pool() -> None:
    FORK.Pool(2).map(grade_and_log, ["samples"])


def upload() -> None:
    server = connect()
    while os.write(1, b"uploaded\n"):
        ask(server)


def start_uploads() -> None:
    """A forked child inherits the connection on which the rank's own thread asks."""

    def relay() -> None:
        while os.read(output, 100):
            ask(server, after_seconds=0)

    server, (output, uploaders) = connect(), os.pipe()
    subprocess.Popen(command("upload"), stdout=uploaders)
    os.read(output, 100)
    threading.Thread(target=relay).start()


def block() -> None:
    announce()
    threading.Event().wait()


def poll_for_a_file() -> None:
    announce()
    while not Path("never").exists():
        time.sleep(SAMPLE_SECONDS)


def waits_for_a_lock() -> None:
    start_uploads()
    block()


def waits_for_a_stuck_child() -> None:
    start_uploads()
    subprocess.run(command("block"), check=True)


def waits_for_a_child_that_polls() -> None:
    start_uploads()
    subprocess.run(command("poll_for_a_file"), check=True, capture_output=True)


def waits_for_a_stuck_loader() -> None:
    """As in a DataLoader, the rank polls for a batch, and an idle worker for an index."""

    def poll(pipe: Connection) -> None:
        while not pipe.poll(SAMPLE_SECONDS):
            pass

    start_uploads()
    (batches, _workers), (indexes, _ranks) = multiprocessing.Pipe(duplex=False), multiprocessing.Pipe(duplex=False)
    for work in lambda: poll(indexes), block:
        if not os.fork():
            work()
    poll(batches)


def spins_in_a_collective() -> None:
    start_uploads()
    announce()
    while True:
        pass


if __name__ == "__main__":
    globals()[sys.argv[1]]()
