"""./fusebox release --registry, against a real registry server on loopback."""

import json
import shlex
import subprocess
import tarfile
from dataclasses import dataclass
from pathlib import Path

import pytest
from driver import until
from driver.host import free_port
from release_support import images_in, objects_in, run


@dataclass
class Pushed:
    registry: str
    folder: Path
    install_line: list[str]
    rebuilt_archives: list[Path]


@pytest.fixture(scope="module")
def registry_host(tmp_path_factory):
    folder = tmp_path_factory.mktemp("registry")
    host, configuration, log = f"127.0.0.1:{free_port()}", folder / "config.yml", folder / "log"
    storage = {"filesystem": {"rootdirectory": str(folder / "storage")}}
    configuration.write_text(json.dumps({"version": "0.1", "storage": storage, "http": {"addr": host}}))
    command = ["docker-registry", "serve", configuration]
    with log.open("w") as file, subprocess.Popen(command, stdout=file, stderr=file) as server:
        try:
            until("the registry to listen", lambda: "listening on" in log.read_text() or server.poll() is not None)
            assert server.poll() is None, log.read_text()
            yield host
        finally:
            server.kill()


@pytest.fixture(scope="module")
def pushed(root, image_archives, helm, registry_host, tmp_path_factory):
    """A release that was pushed under a path. Its folder held an earlier release before."""
    folder = tmp_path_factory.mktemp("My Downloads")
    earlier = ["fusebox.yaml", "sidecar-snippet.yaml", "fusebox-0.0.1.tgz"]
    for name in earlier:
        (folder / name).write_text("earlier")
    (folder / "SHA256SUMS").write_text(run("sha256sum", *earlier, cwd=folder).stdout)
    times = {archive: archive.stat().st_mtime_ns for archive in image_archives.values()}
    registry = f"{registry_host}/team/ml"
    done = run(root / "fusebox", "release", "--output", folder, "--registry", registry)
    rebuilt = [archive for archive, time in times.items() if archive.stat().st_mtime_ns != time]
    return Pushed(registry, folder, shlex.split(done.stdout), rebuilt)


@pytest.mark.parametrize("name", ["agent", "operator", "sample"])
def test_pushed_image_can_be_pulled_and_has_the_layers_of_its_archive(pushed, version, name, tmp_path):
    image = f"docker://{pushed.registry}/fusebox/{name}:{version}"
    run("skopeo", "copy", "--src-tls-verify=false", image, "dir:pulled", cwd=tmp_path)
    pulled = json.loads(run("skopeo", "inspect", "--config", "dir:pulled", cwd=tmp_path).stdout)
    with tarfile.open(pushed.folder / f"{name}-image.tar") as archive:
        (manifest,) = json.load(archive.extractfile("manifest.json"))
        assert pulled["rootfs"] == json.load(archive.extractfile(manifest["Config"]))["rootfs"]


def test_pushed_chart_can_be_pulled_and_equals_its_archive(pushed, helm, version, tmp_path):
    run(helm, "pull", f"oci://{pushed.registry}/charts/fusebox", "--version", version, "--plain-http", cwd=tmp_path)
    name = f"fusebox-{version}.tgz"
    assert (tmp_path / name).read_bytes() == (pushed.folder / name).read_bytes()


def test_printed_helm_install_takes_chart_and_images_from_the_registry(pushed, helm, version, tmp_path):
    assert pushed.install_line[:4] == ["helm", "install", "fusebox", f"oci://{pushed.registry}/charts/fusebox"]
    # The nodes of the embedded cluster cannot reach the host's loopback, so the line is only rendered.
    run(helm, "template", *pushed.install_line[2:], "--kube-version=1.36.0", "--output-dir=.", cwd=tmp_path)
    objects = [objects_in(file.read_text()) for file in tmp_path.glob("fusebox/templates/*.yaml")]
    expected = {(f"{pushed.registry}/fusebox/{name}:{version}", "IfNotPresent") for name in ("operator", "agent")}
    assert images_in(objects) == expected


@pytest.mark.parametrize(
    ("file", "names"),
    [
        ("fusebox.yaml", ["operator", "agent"]),
        ("sidecar-snippet.yaml", ["agent"]),
        ("trainer.yaml", ["sample", "agent"]),
    ],
)
def test_manifest_of_a_pushed_release_pulls_from_the_registry(pushed, version, file, names):
    expected = {(f"{pushed.registry}/fusebox/{name}:{version}", "IfNotPresent") for name in names}
    assert images_in(objects_in((pushed.folder / file).read_text())) == expected


def test_release_reuses_images_that_are_built_from_the_same_sources(pushed):
    assert pushed.rebuilt_archives == []


def test_release_replaces_an_earlier_release_in_its_folder(pushed):
    assert not (pushed.folder / "fusebox-0.0.1.tgz").exists()
    run("sha256sum", "--check", "SHA256SUMS", cwd=pushed.folder)
