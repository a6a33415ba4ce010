"""Asks a server for completions, as vLLM's clients do.

Usage: completions.py ADDRESS PER_SECOND TIMEOUT_SECONDS. It prints lines like those of steady_requests.py.
"""

import contextlib
import http.client
import json
import os
import sys
import threading
import time


def completes(address: str, tokens: int, timeout_seconds: float) -> bool:
    """Whether the server has produced all tokens."""
    body = json.dumps({"prompt": "A fuse is", "max_tokens": tokens, "temperature": 0, "ignore_eos": True})
    try:
        with contextlib.closing(http.client.HTTPConnection(address, 8080, timeout_seconds)) as connection:
            connection.request("POST", "/v1/completions", body, {"Content-Type": "application/json"})
            answer = connection.getresponse()
            return answer.status == 200 and b'"length"' in answer.read()
    except OSError, http.client.HTTPException:
        return False


def _request() -> None:
    began = time.time()
    os.write(1, f"{began} {'answered' if completes(sys.argv[1], 1, float(sys.argv[3])) else 'failed'}\n".encode())


if __name__ == "__main__":
    parent = os.getppid()
    while os.getppid() == parent:
        threading.Thread(target=_request, daemon=True).start()
        time.sleep(1 / float(sys.argv[2]))
