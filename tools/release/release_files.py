"""Builds the files of a release."""

import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

from release_notices import NOTICES, third_party_notices
from release_registry import Registry
from release_steps import IMAGES, ROOT, output_of, step, without_owner

# The name of each manifest in the checkout, and in the release.
MANIFESTS = {
    "deploy/fusebox.yaml": "fusebox.yaml",
    "deploy/sidecar-snippet.yaml": "sidecar-snippet.yaml",
    "deploy/samples/trainer.yaml": "trainer.yaml",
}


def image_archives(kind: str) -> list[Path]:
    return [ROOT / module / f"target/{name}-{kind}.tar" for name, module in IMAGES.items()]


def are_built(kind: str) -> bool:
    """Whether these archives come from the last build of the images. Its stamp has the time at which it began."""
    stamp = ROOT / "target/images-built"
    return stamp.exists() and all(
        archive.exists() and archive.stat().st_mtime >= stamp.stat().st_mtime for archive in image_archives(kind)
    )


def build_images(multi_arch: bool) -> None:
    """Builds the images unless they are up to date. That build also makes the agent's folder and the Java client."""
    kinds = ["image", "multi-arch"] if multi_arch else ["image"]
    if all(map(are_built, kinds)):
        # This builds again, for one architecture, if a source has changed.
        output_of(ROOT / "tools/launch/build-images", FUSEBOX_SKIP_LOAD="1")
    if not all(map(are_built, kinds)):
        step("building the images")
        output_of(ROOT / "tools/image/build", *(["--multi-arch"] if multi_arch else []), FUSEBOX_SKIP_LOAD="1")


def collect(folder: Path, version: str, registry: Registry | None, multi_arch: bool) -> None:
    step("collecting the images, the chart, the manifests and the Java client")
    for archive in image_archives("image") + (image_archives("multi-arch") if multi_arch else []):
        shutil.copy(archive, folder)
    for name in ("LICENSE", "CHANGELOG.md"):
        shutil.copy(ROOT / name, folder)
    (folder / NOTICES).write_text(third_party_notices(), encoding="utf-8")
    output_of(ROOT / "tools/helm", "package", "helm/fusebox", "--destination", folder)
    write_manifests(folder, registry)
    shutil.copy(ROOT / f"client/java/target/fusebox-client-{version}.jar", folder)
    shutil.copy(ROOT / "client/java/target/flattened-pom.xml", folder / f"fusebox-client-{version}.pom")
    for architecture in ("amd64", "arm64"):
        step(f"building fusebox-run for {architecture}")
        output_of(ROOT / "run/build", folder / f"fusebox-run-linux-{architecture}", GOOS="linux", GOARCH=architecture)
    step("packing the agent")
    pack_agent(folder, version)
    step("building the wheel")
    build_wheel(folder)


def write_manifests(folder: Path, registry: Registry | None) -> None:
    for source, name in MANIFESTS.items():
        manifest = (ROOT / source).read_text(encoding="utf-8").replace(source, name)
        (folder / name).write_text(registry.rewrite_manifest(manifest) if registry else manifest, encoding="utf-8")


def pack_agent(folder: Path, version: str) -> None:
    # The archive keeps the jars' times, by which the JVM checks its class archive.
    name = f"fusebox-agent-{version}"
    with tarfile.open(folder / f"{name}.tar.gz", "w:gz", compresslevel=6) as archive:
        archive.add(ROOT / "agent/target/fusebox-agent", name, filter=without_owner)
        for licence in ("LICENSE", NOTICES):
            archive.add(folder / licence, f"{name}/{licence}", filter=without_owner)


def build_wheel(folder: Path) -> None:
    # The build runs on a copy, because setuptools would pack stale files from an earlier build folder.
    with tempfile.TemporaryDirectory() as scratch:
        source, environment = Path(scratch, "source"), Path(scratch, "environment")
        shutil.copytree(ROOT / "client/python", source, ignore=shutil.ignore_patterns("build", "*.egg-info", ".*"))
        output_of(sys.executable, "-m", "venv", environment)
        pip = [str(environment / "bin/python"), "-m", "pip", "--quiet", "--disable-pip-version-check"]
        output_of(*pip, "wheel", "--no-deps", "--wheel-dir", folder, source)
