"""An image archive, unpacked into a folder."""

import json
import os
import subprocess
import tarfile


class UnpackedImage:
    def __init__(self, archive, folder):
        self.root = folder / "root"
        self.root.mkdir()
        # The tar entry of each file, by its path without the leading slash.
        self.files = {}
        # The names of the layers that contain Java. A layer is named after its digest.
        self.runtime_layers = []
        subprocess.run(["tar", "-xf", archive, "-C", folder], check=True, timeout=600)
        (manifest,) = json.loads((folder / "manifest.json").read_bytes())
        self.config = json.loads((folder / manifest["Config"]).read_bytes())
        for layer in manifest["Layers"]:
            with tarfile.open(folder / layer) as entries:
                files = {entry.name.lstrip("/"): entry for entry in entries}
            self.files |= files
            if "java/bin/java" in files:
                self.runtime_layers.append(layer)
            unpack = ["tar", "--warning=no-unknown-keyword", "-xf", folder / layer, "-C", self.root]
            subprocess.run(unpack, check=True, timeout=600)
            (folder / layer).unlink()

    @property
    def architecture(self):
        return self.config["architecture"]

    def components(self):
        """The entries of the image's bill of materials."""
        return json.loads((self.root / "fusebox/bom.json").read_bytes())["components"]

    def is_executable(self, path):
        return self.files[path].isfile() and self.files[path].mode & 0o7777 == 0o755

    def run(self, *command, **variables):
        """Runs a program in the image's file system. The JVM needs /proc to find its own folder."""
        (self.root / "proc").mkdir(exist_ok=True)
        unshare = ["unshare", "--map-root-user", "--pid", "--kill-child", f"--root={self.root}", "--mount-proc"]
        return subprocess.run(
            [*unshare, *command], env=os.environ | variables, capture_output=True, text=True, timeout=600
        )
