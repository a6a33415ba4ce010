"""What the tests of ./fusebox release share."""

import subprocess

import yaml

# Ends a hang, and is no bound on speed.
DEADLINE_SECONDS = 600
DOWNLOADS = "https://downloads.example/fusebox/"


def run(*command, **options):
    """Runs a program that must succeed, and returns the finished process."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE_SECONDS, **options)
    assert done.returncode == 0, f"{command} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done


def objects_in(manifest):
    return [document for document in yaml.safe_load_all(manifest) if document]


def images_in(value):
    """Returns (image, pull policy) of each container in the objects, also of those in the sidecar's ConfigMap."""
    if isinstance(value, str):
        return images_in(yaml.safe_load(value)) if "initContainers:\n" in value else set()
    if isinstance(value, list):
        return set().union(*map(images_in, value))
    if not isinstance(value, dict):
        return set()
    own = {(value["image"], value.get("imagePullPolicy"))} if isinstance(value.get("image"), str) else set()
    return own | images_in(list(value.values()))
