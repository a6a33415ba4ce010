"""/var/lib/cni, which the CNI library requires. It only has to exist: each node mounts its own folder over it."""

from .layout import CNI_FOLDER

_MARKER = CNI_FOLDER / "made-by-fusebox"


def make() -> None:
    if not CNI_FOLDER.exists():
        CNI_FOLDER.mkdir(parents=True, exist_ok=True)
        _MARKER.touch()


def remove() -> None:
    """Only if `make` made it and nobody has used it since."""
    if _MARKER.exists() and [*CNI_FOLDER.iterdir()] == [_MARKER]:
        _MARKER.unlink()
        CNI_FOLDER.rmdir()
