"""One of several processes of a pod. The argument says how it holds its lifeline, and a line of input how it ends."""

import multiprocessing
import os
import sys

import fusebox


def work():
    print("held", flush=True)
    # multiprocessing replaces sys.stdin in its workers, but leaves the descriptor open.
    ending = os.read(0, 100).decode().strip()
    if ending == "leave":
        fusebox.Agent().leave("done")
    elif ending.startswith("exit"):
        sys.exit(int(ending.split()[1]))
    elif ending == "halt":
        os._exit(1)
    elif ending.startswith("raise"):
        if "child" in ending:
            if os.fork() == 0:
                return
            os.wait()
        raise RuntimeError("the work failed")


def hold(style):
    lifeline = fusebox.Agent().lifeline()
    if style == "block":
        with lifeline:
            work()
    elif style == "finally":
        try:
            work()
        finally:
            lifeline.close()
    else:
        work()


if __name__ == "__main__":
    started, _, style = sys.argv[1].rpartition("-")
    if started:
        context = multiprocessing.get_context({"forked": "fork", "spawned": "spawn"}[started])
        context.Process(target=hold, args=(style,)).start()
    else:
        hold(style)
