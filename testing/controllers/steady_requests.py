"""Sends ten requests a second to port 8080 of the given address. Prints when each began, and whether it succeeded."""

import os
import socket
import sys
import threading
import time

TIMEOUT_SECONDS = 2


def request(address: str) -> None:
    began = time.time()
    try:
        with socket.create_connection((address, 8080), TIMEOUT_SECONDS) as connection:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            answered = b" 200 " in connection.recv(99)
    except OSError:
        answered = False
    os.write(1, f"{began} {'answered' if answered else 'failed'}\n".encode())


if __name__ == "__main__":
    parent = os.getppid()
    while os.getppid() == parent:
        threading.Thread(target=request, args=[sys.argv[1]], daemon=True).start()
        time.sleep(0.1)
