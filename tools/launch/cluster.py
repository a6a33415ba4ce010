"""The embedded cluster, for scripts that try something on it: kubectl, the chart, and pods that run this machine's own programs."""

import os
import pathlib
import subprocess
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]

# Has a shell and nothing else: what more a pod runs is in the folders of its node.
IMAGE = "busybox.test/busybox:1"
FOLDERS = {"usr": "/usr", "lib": "/lib", "lib64": "/lib64", "alternatives": "/etc/alternatives"}


def fusebox(*words):
    return subprocess.run([ROOT / "fusebox", *words], stdout=subprocess.PIPE, text=True, check=True).stdout


def kubectl(*words, text=None, check=True):
    return subprocess.run(["kubectl", "--request-timeout=90s", *words], stdout=subprocess.PIPE, text=True, input=text, check=check).stdout


def begin():
    """kubectl and helm reach the cluster from now on, and its nodes have the image."""
    for line in fusebox("cluster", "env").splitlines():
        name, _, value = line.removeprefix("export ").partition("=")
        os.environ[name] = value.strip("'\"").replace("$PATH", os.environ["PATH"]).replace("${PATH}", os.environ["PATH"])
    image = subprocess.run([ROOT / "tools/launch/busybox-image"], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    fusebox("cluster", "load", image)


def install(*values):
    """The chart, with these values and else its own."""
    words = ["upgrade", "--install", "fusebox", ROOT / "helm/fusebox", "--namespace", "fusebox-system", "--create-namespace", "--wait"]
    subprocess.run([ROOT / "helm/helm", *words, *(word for value in values for word in ("--set", value))], stdout=subprocess.DEVNULL, check=True)


def mounts(name, folder):
    """For a container and for its pod: the node's folders, and one of the caller's at /NAME."""
    places = {each: (path, path) for each, path in FOLDERS.items()} | {name: (str(folder), f"/{name}")}
    inside = [{"name": each, "mountPath": path, "readOnly": True} for each, (_, path) in places.items()]
    return inside, [{"name": each, "hostPath": {"path": path}} for each, (path, _) in places.items()]


def wait(condition, seconds):
    """What the condition gives once it gives something; None if it does not in time."""
    end = time.time() + seconds
    while time.time() < end:
        found = condition()
        if found:
            return found
        time.sleep(0.2)
    return None
