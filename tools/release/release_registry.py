"""Pushes a release to a registry: the images to HOST/PATH/fusebox/NAME, the chart to HOST/PATH/charts/fusebox."""

import ipaddress
import re
import subprocess
import urllib.error
import urllib.request
from dataclasses import dataclass
from http.client import HTTPException
from pathlib import Path

from release_steps import IMAGES, ROOT, ReleaseError, step

LABEL = r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
# A part of a repository's name, as the OCI distribution specification defines it.
COMPONENT = r"[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*"
ADDRESS = re.compile(rf"(?P<host>{LABEL}(?:\.{LABEL})*)(?::(?P<port>[0-9]{{1,5}}))?(?:/{COMPONENT})*")
CONNECT_SECONDS = 30


def is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


@dataclass(frozen=True)
class Registry:
    address: str
    plain_http: bool

    @staticmethod
    def parse(text: str, plain_http: bool) -> Registry:
        address = text.removeprefix("oci://").rstrip("/")
        match = ADDRESS.fullmatch(address)
        if not match or not 0 < int(match["port"] or 1) < 65536:
            raise ReleaseError(
                f"--registry {text!r} is not HOST[:PORT]/PATH with a lower-case path, such as registry.example/team"
            )
        host = match["host"]
        if "." not in host and not match["port"] and host != "localhost":
            raise ReleaseError(
                f"--registry {text!r} would be read as an account on Docker Hub. Give the host's domain or its port"
            )
        return Registry(address, plain_http or is_loopback(host))

    @property
    def host(self) -> str:
        return self.address.partition("/")[0]

    def check_reachable(self) -> None:
        """Finds a mistyped host before the build. Logins and certificates are left to skopeo and helm."""
        url = f"{'http' if self.plain_http else 'https'}://{self.host}/v2/"
        proxies: dict[str, str] | None = {} if is_loopback(self.host.partition(":")[0]) else None
        try:
            urllib.request.build_opener(urllib.request.ProxyHandler(proxies)).open(url, timeout=CONNECT_SECONDS).close()
        except urllib.error.HTTPError:
            return
        except (OSError, HTTPException) as error:
            reason = getattr(error, "reason", error)
            if "CERTIFICATE" not in str(reason):
                raise ReleaseError(
                    f"no registry answers at {url} ({reason}). Check --registry, and add --plain-http if it has no TLS"
                ) from error

    def push_images(self, folder: Path, version: str, multi_arch: bool) -> None:
        for name in IMAGES:
            target = f"{self.address}/fusebox/{name}:{version}"
            source = f"oci-archive:{name}-multi-arch.tar" if multi_arch else f"docker-archive:{name}-image.tar"
            options = ["--dest-tls-verify=false"] if self.plain_http else []
            self.push(target, folder, "skopeo", "copy", "--quiet", "--all", *options, source, f"docker://{target}")

    def push_chart(self, chart: Path) -> None:
        target = f"oci://{self.address}/charts"
        options = ["--plain-http"] if self.plain_http else []
        self.push(f"{target}/fusebox", chart.parent, ROOT / "tools/helm", "push", chart.name, target, *options)

    def push(self, target: str, folder: Path, *command: str | Path) -> None:
        step(f"pushing {target}")
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise ReleaseError(
                f"the push of {target} failed: {' '.join(done.stderr.split())}. The files are in {folder}. "
                f"If the registry needs a login, run docker login {self.host}, or skopeo login and helm registry login"
            )

    def helm_arguments(self, version: str) -> list[str]:
        """Returns the arguments with which helm install takes the chart and the images from this registry."""
        values = f"image.registry={self.address},agentImage.registry={self.address}"
        options = ["--plain-http"] if self.plain_http else []
        return [f"oci://{self.address}/charts/fusebox", "--version", version, *options, "--set", values]

    def rewrite_manifest(self, manifest: str) -> str:
        """Makes a manifest pull Fusebox's images from this registry."""
        default_image = r"image: (fusebox/\S+\n *)imagePullPolicy: Never"
        return re.sub(default_image, rf"image: {self.address}/\1imagePullPolicy: IfNotPresent", manifest)
