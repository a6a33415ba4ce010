"""Writes the notices for third-party software, from the images' lists of parts and the libraries' licence files."""

import json
import re
import zipfile
from collections.abc import Iterable, Iterator
from pathlib import Path

from release_steps import IMAGES, ROOT, ReleaseError, output_of

NOTICES = "THIRD-PARTY-NOTICES.txt"
INTRODUCTION = """Third-party software in Fusebox

Fusebox itself is under the Apache License 2.0, in the file LICENSE. Its images and the agent's archive bundle the
libraries below, unchanged. fusebox-run and the other Go programs contain Go's standard library. The clients bundle
nothing. Each archive of the kubectl plugin has notices of its own.

The images also hold a Java runtime (OpenJDK, GPL-2.0 with the Classpath Exception), the GNU C Library (LGPL-2.1) and
GCC's runtime libraries (GPL-3.0 with the GCC Runtime Library Exception). Their licences are below /java/legal and
/fusebox/native in each image, and /fusebox/bom.json gives the versions of Java and of the C library."""
PLUGIN_INTRODUCTION = """Third-party software in kubectl-fusebox

Fusebox itself is under the Apache License 2.0, in the file LICENSE. The plugin contains the Go modules below."""
GO_LICENCE_FILE = re.compile(r"(LICEN[SC]E|NOTICE|COPYING|PATENTS).*(?<!\.go)", re.IGNORECASE)
JAR_FOLDERS = ("agent/target/fusebox-agent/lib", "operator/target/fusebox-operator/lib", "testing/sample/target/lib")
LICENCE_FILE = re.compile(r"(META-INF/(license/)?)?[^/]*(LICENSE|NOTICE)[^/]*(?<!\.class)", re.IGNORECASE)


def libraries() -> Iterator[str]:
    """Yields one line for each library of each image, with its licences."""
    for module in IMAGES.values():
        for part in json.loads((ROOT / module / "target/bom.json").read_text(encoding="utf-8"))["components"]:
            if part["group"] == "dev.fusebox":
                continue
            name = f"{part['group']}:{part['name']}:{part['version']}"
            licences = [entry.get("license") or {"id": entry["expression"]} for entry in part.get("licenses", [])]
            if not licences:
                raise ReleaseError(f"the pom of {name} names no licence. Find out whether Fusebox may bundle it")
            names = (f"{found.get('id') or found['name']} {found.get('url', '')}".strip() for found in licences)
            yield f"{name}: {', '.join(names)}"


def go_licence() -> tuple[str, str]:
    go_root = Path(output_of(ROOT / "tools/go", "env", "GOROOT", cwd=ROOT / "run"))
    # Debian moves Go's licence to its own documentation folder.
    for file in (go_root / "LICENSE", Path(f"/usr/share/doc/golang-{go_root.name.removeprefix('go-')}-go/copyright")):
        if file.exists():
            return "Go's standard library", file.read_text(encoding="utf-8")
    raise ReleaseError(f"the Go in {go_root} has no LICENSE, which a release must include. Use an official Go")


def licence_files() -> Iterator[tuple[str, str]]:
    """Yields the origin and the text of each licence and notice that the bundled software comes with."""
    yield go_licence()
    jars = {jar.name: jar for folder in JAR_FOLDERS for jar in (ROOT / folder).glob("*.jar")}
    for name in sorted(name for name in jars if not name.startswith("fusebox-")):
        with zipfile.ZipFile(jars[name]) as jar:
            for entry in filter(LICENCE_FILE.fullmatch, sorted(jar.namelist())):
                yield f"{name}, {entry}", jar.read(entry).decode(errors="replace")
            if name.startswith("protobuf-java-"):
                # This jar has its licence only as the first comment of each source file.
                comment = jar.read("google/protobuf/any.proto").decode().partition("\n\n")[0]
                yield name, re.sub(r"(?m)^// ?", "", comment)


def plugin_licence_files(system: str, architecture: str) -> Iterator[tuple[str, str]]:
    """Yields those of each package in the plugin: the files in its folder, and in the folders up to its module's."""
    form = "{{if and .Module (not .Module.Main)}}{{.Module}}\t{{.Module.Dir}}\t{{.Dir}}{{end}}"
    command = ["list", "-deps", "-f", form, "./cmd/kubectl-fusebox"]
    packages = output_of(ROOT / "tools/go", *command, cwd=ROOT / "plugin", GOOS=system, GOARCH=architecture)
    for module, top, package in (line.split("\t") for line in packages.splitlines()):
        if module.startswith("fusebox.dev/"):
            yield f"{module}, LICENSE", (ROOT / "LICENSE").read_text(encoding="utf-8")
            continue
        folders = [folder for folder in (Path(package), *Path(package).parents) if folder.is_relative_to(top)]
        files = [file for folder in folders for file in folder.iterdir() if GO_LICENCE_FILE.fullmatch(file.name)]
        if not files:
            raise ReleaseError(f"the Go module {module} has no licence file. Find out whether Fusebox may bundle it")
        for file in filter(Path.is_file, files):
            yield f"{module}, {file.relative_to(top)}", file.read_text(encoding="utf-8", errors="replace")


def plugin_notices(system: str, architecture: str) -> str:
    return compose([PLUGIN_INTRODUCTION], [go_licence(), *sorted(set(plugin_licence_files(system, architecture)))])


def third_party_notices() -> str:
    return compose([INTRODUCTION, "\n".join(sorted(set(libraries())))], licence_files())


def compose(opening: list[str], licences: Iterable[tuple[str, str]]) -> str:
    origins_of_text: dict[str, list[str]] = {}
    for origin, text in licences:
        origins_of_text.setdefault(text.replace("\r\n", "\n").strip("\n"), []).append(origin)
    sections = opening + ["\n".join([*origins, "", text]) for text, origins in origins_of_text.items()]
    return f"\n\n{'=' * 120}\n".join(sections) + "\n"
