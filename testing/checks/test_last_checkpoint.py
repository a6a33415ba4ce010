"""The sample that finds the newest complete checkpoint, on folders as the frameworks leave them."""

import runpy
import zipfile

import pytest


@pytest.fixture
def last_of_lightning(root):
    return runpy.run_path(root / "deploy/samples/save/last_checkpoint.py")["last_of_lightning"]


@pytest.mark.parametrize("last_file", ["meta.pt", "latest"])
def test_lightning_resumes_from_the_newest_folder_of_shards_that_has_its_last_file(
    last_of_lightning, tmp_path, last_file
):
    for step in (8, 10, 12):
        (tmp_path / f"epoch=0-step={step}.ckpt").mkdir()
    for step in (8, 10):
        with zipfile.ZipFile(tmp_path / f"epoch=0-step={step}.ckpt" / last_file, "w") as archive:
            archive.writestr("data.pkl", "")
    (tmp_path / "epoch=0-step=12.ckpt/meta.pt").write_bytes(b"PK\3\4")

    assert last_of_lightning(tmp_path) == str(tmp_path / "epoch=0-step=10.ckpt")
