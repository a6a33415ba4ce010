"""Builds the archives of the kubectl plugin, and the manifest with which krew installs them."""

import json
import shutil
import tarfile
import tempfile
from pathlib import Path

from release_folder import sha256
from release_notices import NOTICES, plugin_notices
from release_steps import ROOT, output_of, step, without_owner

PLATFORMS = [("linux", "amd64"), ("linux", "arm64"), ("darwin", "amd64"), ("darwin", "arm64"), ("windows", "amd64")]
MANIFEST = """\
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: fusebox
spec:
  version: v{version}
  shortDescription: See why a distributed job failed or hangs
  description: |
    Shows the FailureGroups of Fusebox in the terminal and on a local page:
    which member failed, how, and what that cost. It also pauses repairs,
    and adds the agent of Fusebox to manifests.
  platforms:
"""
PLATFORM = """\
  - selector:
      matchLabels: {{os: {system}, arch: {architecture}}}
    uri: {uri}
    sha256: "{checksum}"
    bin: {program}
"""


def collect(folder: Path, version: str, multi_arch: bool, download_url: str | None) -> None:
    """Each further platform compiles Kubernetes' client again, so the default is this machine's alone."""
    system, architecture = output_of(ROOT / "tools/go", "env", "GOHOSTOS", "GOHOSTARCH").split()
    platforms = PLATFORMS if multi_arch else [(system, architecture)]
    manifest = MANIFEST.format(version=version)
    for system, architecture in platforms:
        step(f"building the kubectl plugin for {system} on {architecture}")
        archive = folder / f"kubectl-fusebox-{version}-{system}-{architecture}.tar.gz"
        program = pack(archive, system, architecture)
        uri = f"{download_url.rstrip('/')}/{archive.name}" if download_url else archive.name
        manifest += PLATFORM.format(
            system=system, architecture=architecture, uri=json.dumps(uri), checksum=sha256(archive), program=program
        )
    (folder / "krew-fusebox.yaml").write_text(manifest, encoding="utf-8")


def pack(file: Path, system: str, architecture: str) -> str:
    """Returns the name of the program in the archive."""
    with tempfile.TemporaryDirectory() as scratch, tarfile.open(file, "w:gz", compresslevel=6) as archive:
        program = output_of(ROOT / "plugin/build", scratch, GOOS=system, GOARCH=architecture)
        shutil.copy(ROOT / "LICENSE", scratch)
        Path(scratch, NOTICES).write_text(plugin_notices(system, architecture), encoding="utf-8")
        for part in sorted(Path(scratch).iterdir()):
            archive.add(part, part.name, filter=without_owner)
    return Path(program).name
