"""Usage: fetch.py urllib|requests|httpx URL [BODY]. Prints the response as it arrives."""

import importlib
import sys
import urllib.request

library, url, *rest = sys.argv[1:]
method, body = ("POST", rest[0].encode()) if rest else ("GET", None)
headers = {"Fusebox-Client": "test"}


def show(lines):
    for line in lines:
        print(line.rstrip("\n"))


if library == "urllib":
    show(line.decode() for line in urllib.request.urlopen(urllib.request.Request(url, body, headers)))
elif library == "requests":
    response = importlib.import_module("requests").request(method, url, data=body, headers=headers, stream=True)
    response.raise_for_status()
    show(line.decode() for line in response.iter_lines())
else:
    # The default timeout of 5 s would end a stream between two keep-alives.
    with importlib.import_module("httpx").stream(method, url, content=body, headers=headers, timeout=None) as response:
        show(response.raise_for_status().iter_lines())
