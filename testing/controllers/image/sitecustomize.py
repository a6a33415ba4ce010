"""Python loads this file in the tests' image. It lets a test steer a sample's program, which stays as shipped."""

import atexit
import os
import signal
import sys
import time

# The other ranks have ended by then.
LATE_SECONDS = 3
sleep = time.sleep


def fail(*_: object) -> None:
    raise RuntimeError("the test asked for a failure")


def hurry(*_: object) -> None:
    time.sleep = lambda _: None


def fail_late() -> None:
    sleep(LATE_SECONDS)
    print("RuntimeError: the model cannot be saved", file=sys.stderr, flush=True)
    os._exit(1)


signal.signal(signal.SIGUSR1, fail)
signal.signal(signal.SIGUSR2, hurry)
signal.signal(signal.SIGALRM, lambda *_: atexit.register(fail_late))
if os.path.exists("/broken") and os.environ["RANK"] == "1":
    time.sleep = fail  # at its first step, or while it waits for rank 0
