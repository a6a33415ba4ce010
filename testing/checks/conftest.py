import pytest
from release_support import DOWNLOADS, run


@pytest.fixture(scope="session")
def release(root, image_archives, helm, tmp_path_factory):
    folder = tmp_path_factory.mktemp("release") / "My Downloads"
    run(root / "fusebox", "release", "--output", folder.name, "--download-url", DOWNLOADS, cwd=folder.parent)
    return folder
