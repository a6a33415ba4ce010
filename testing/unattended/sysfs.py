"""A stand-in for the PCI devices that a pod's agent sees, because no node of the test cluster has a GPU."""

import http.client
import json
import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from driver import Job
from driver.agents import CLIENT
from driver.waiting import WAIT_SECONDS

_DEVICES = "/sys/bus/pci/devices"
GPU = "0000:18:00.0"


def show_gpu(job: Job, pod: str, lanes: int) -> None:
    """From now on, the pod's only device is a GPU with a link of that width. The mount ends with the container."""
    (agent,) = job.pids(pod, "java")
    device = Path(f"/proc/{agent}/root{_DEVICES}/{GPU}")
    if not device.exists():
        job.cluster.output("mount", f"--namespace={agent}", "-t", "tmpfs", "-o", "mode=755", "stand-in", _DEVICES)
        device.mkdir()
    files = {"class": "0x030200", "vendor": "0x10de", "device": "0x2330", "current_link_width": lanes}
    for name, value in files.items():
        (device / "new").write_text(f"{value}\n")
        (device / "new").replace(device / name)


def lanes_seen(job: Job, pod: str) -> list[int]:
    """The widths that the pod's agent has last read."""
    (agent,) = job.pids(pod, "java")

    def ask() -> list[int]:
        with open(f"/proc/{agent}/ns/net", "rb") as network:
            os.setns(network, os.CLONE_NEWNET)
        with closing(http.client.HTTPConnection("127.0.0.1", 7117, WAIT_SECONDS)) as connection:
            connection.request("GET", "/v1/links", headers=CLIENT)
            return [link["lanes"] for link in json.load(connection.getresponse()).get("links", [])]

    # A thread that has entered the pod's network ends with this call.
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(ask).result()
