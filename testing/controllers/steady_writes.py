"""Writes to an etcd ten times a second, and prints the time of each write that a quorum has confirmed.

Usage: steady_writes.py ADDRESS. Each write has its own connection, so a Service can give it to any member.
"""

import contextlib
import http.client
import json
import os
import sys
import threading
import time
from http import HTTPStatus

TIMEOUT_SECONDS = 2
# Key and value are in Base64.
PUT = json.dumps({"key": "a2V5", "value": "dmFsdWU="})


def write(address: str) -> None:
    connection = http.client.HTTPConnection(address, 2379, timeout=TIMEOUT_SECONDS)
    with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
        connection.request("POST", "/v3/kv/put", PUT)
        if connection.getresponse().status == HTTPStatus.OK:
            os.write(1, f"{time.time()}\n".encode())


if __name__ == "__main__":
    parent = os.getppid()
    while os.getppid() == parent:
        threading.Thread(target=write, args=[sys.argv[1]], daemon=True).start()
        time.sleep(0.1)
