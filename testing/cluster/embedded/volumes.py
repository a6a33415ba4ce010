"""Shared storage for checkpoints. All nodes see this machine's disk, so a folder serves as a ReadWriteMany volume."""

import json
import shutil
import uuid

from .binaries import Binaries
from .command import run
from .layout import KUBECONFIG, STATE

FREE = 20

_FOLDER = STATE / "volumes"
_LABEL = "fusebox.test/shared"


def provide(binaries: Binaries) -> None:
    """Removes the volumes whose claims were deleted, and adds empty ones until FREE are unclaimed."""
    kubectl = (binaries.program("kubectl"), f"--kubeconfig={KUBECONFIG}")
    volumes = json.loads(run(*kubectl, "get", "persistentvolumes", "--selector", _LABEL, "--output=json"))["items"]
    for name in (volume["metadata"]["name"] for volume in volumes if volume["status"]["phase"] == "Released"):
        run(*kubectl, "delete", "persistentvolume", name)
        shutil.rmtree(_FOLDER / name, ignore_errors=True)
    unclaimed = sum("claimRef" not in volume["spec"] for volume in volumes)
    if added := [_new_volume() for _ in range(FREE - unclaimed)]:
        run(*kubectl, "create", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": added}))


def _new_volume() -> dict[str, object]:
    folder = _FOLDER / f"shared-{uuid.uuid4().hex[:8]}"
    _FOLDER.mkdir(mode=0o700, exist_ok=True)
    folder.mkdir()
    folder.chmod(0o777)  # for pods that do not run as root
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": folder.name, "labels": {_LABEL: "true"}},
        "spec": {
            "accessModes": ["ReadWriteMany", "ReadWriteOnce"],
            "capacity": {"storage": "100Gi"},
            "hostPath": {"path": str(folder)},
        },
    }
