#!/usr/bin/env -S python3 -B
"""./fusebox release: builds everything that a user installs into one folder, and pushes it to a registry if asked."""

import argparse
import re
import shlex
import signal
import sys
import tempfile
from pathlib import Path
from typing import NoReturn

import release_files
import release_folder
import release_plugin
from release_registry import Registry
from release_steps import ROOT, ReleaseError, need_packages, output_of, step

HELP = """Builds the release into one folder, with SHA256SUMS and licence files: the image archives, the chart's
archive, the plain manifest, the sidecar snippet, a sample, fusebox-run, the agent for use outside Kubernetes, the
kubectl plugin, and the clients for Python and Java. It needs Maven, a JDK >= 25, Go, Python 3 and helm, and skopeo
for --registry. Images that are already built from the same sources are reused."""


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(2, f"{self.prog}: {message}; see --help\n")


def parse_options(version: str) -> tuple[Path, Registry | None, bool, str | None]:
    """Returns the folder, the registry, --multi-arch and --download-url. Bad input ends the program."""
    parser = Parser(prog="./fusebox release", description=HELP, allow_abbrev=False)
    parser.add_argument(
        "--output",
        metavar="FOLDER",
        default=str(ROOT / "target/release" / version),
        help=f"a folder that is new, empty, or holds an earlier release (target/release/{version})",
    )
    parser.add_argument(
        "--multi-arch",
        action="store_true",
        help="also builds images for both amd64 and arm64, and pushes those; "
        "builds the kubectl plugin for Linux, macOS and Windows",
    )
    parser.add_argument(
        "--download-url", metavar="URL", help="where you will serve the folder; krew downloads the plugin from there"
    )
    parser.add_argument(
        "--registry",
        metavar="HOST/PATH",
        help="pushes images and chart there, with the logins of docker, or of skopeo and helm",
    )
    parser.add_argument(
        "--plain-http", action="store_true", help="the registry has no TLS; this is assumed for one on loopback"
    )
    options = parser.parse_args()
    if options.plain_http and options.registry is None:
        parser.error("--plain-http needs --registry")
    if not options.output:
        parser.error("--output needs a folder")
    if options.download_url is not None and not re.fullmatch(r"https?://[^\s?#]+", options.download_url):
        parser.error("--download-url must be a folder's address, such as https://downloads.example/fusebox")
    try:
        registry = None if options.registry is None else Registry.parse(options.registry, options.plain_http)
        folder = Path(options.output).resolve()
        release_folder.check_usable(folder)
    except (ReleaseError, OSError) as error:
        parser.error(str(error))
    return folder, registry, options.multi_arch, options.download_url


def main() -> None:
    version = output_of(ROOT / "tools/version")
    folder, registry, multi_arch, download_url = parse_options(version)
    if registry:
        registry.check_reachable()
    need_packages("python3-venv", *(["skopeo"] if registry else []))
    output_of(ROOT / "tools/go", "version")
    output_of(ROOT / "tools/generate", "--check")

    release_files.build_images(multi_arch)
    # The files are collected elsewhere first, so that a failed build leaves an earlier release as it was.
    with tempfile.TemporaryDirectory(prefix="release-", dir=ROOT / "target") as staging:
        release_files.collect(Path(staging), version, registry, multi_arch)
        release_plugin.collect(Path(staging), version, multi_arch, download_url)
        release_folder.replace_contents(folder, Path(staging))
    step(f"Fusebox {version} is in {folder}")

    chart = folder / f"fusebox-{version}.tgz"
    if registry:
        registry.push_images(folder, version, multi_arch)
        registry.push_chart(chart)
        step("pushed. Install it with:")
        source = registry.helm_arguments(version)
    else:
        step("load the image archives into every node, or push them with --registry. Then install with:")
        source = [str(chart)]
    print(shlex.join(["helm", "install", "fusebox", *source, "-n", "fusebox-system", "--create-namespace", "--wait"]))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    try:
        main()
    except (ReleaseError, OSError) as failure:
        sys.exit(f"./fusebox release: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)
