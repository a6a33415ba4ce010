"""Everything has the version that pom.xml names. test_release.py asks the programs of a built release."""

import re

import pytest
from release_support import images_in, objects_in, run


@pytest.mark.parametrize(
    ("file", "pattern"),
    [
        ("helm/fusebox/Chart.yaml", r"^version: (.*)"),
        ("helm/fusebox/Chart.yaml", r"^appVersion: (.*)"),
        ("client/python/pyproject.toml", r'^version = "(.*)"'),
        ("client/python/src/fusebox/__init__.py", r'^__version__ = "(.*)"'),
        ("run/cmd/fusebox-run/main.go", r'^var version = "(.*)"'),
        ("plugin/cmd/kubectl-fusebox/main.go", r'^var version = "(.*)"'),
        ("CHANGELOG.md", r"^## (.*)"),
    ],
)
def test_file_names_the_version_of_the_pom(root, version, file, pattern):
    assert re.search(pattern, (root / file).read_text(), re.MULTILINE)[1] == version


def test_every_maven_module_takes_its_version_from_the_root_pom(root):
    for pom in run("git", "ls-files", "*/pom.xml", cwd=root).stdout.split():
        head = re.split(r"<(?:properties|dependencies|build)>", (root / pom).read_text())[0]
        assert re.findall(r"<version>(.*)</version>", head) == ["${revision}"], pom


def test_manifests_and_samples_tag_their_images_with_the_version(root, version):
    manifests = [*root.glob("deploy/*.yaml"), *root.glob("deploy/samples/*.yaml")]
    images = {image for image, _ in images_in([objects_in(file.read_text()) for file in manifests])}
    assert {image.partition(":")[2] for image in images if image.startswith("fusebox/")} == {version}


def test_pages_print_the_files_of_this_version(root, version):
    names = r"(fusebox(-agent|-client|_client)?[-:]|target/release/|--version )[0-9]+\.[0-9]+\.[0-9]+"
    found = run("git", "grep", "-oE", names, "--", "*.md", ":!CHANGELOG.md", cwd=root).stdout.splitlines()
    assert [line for line in found if not line.endswith(version)] == []


def test_changelog_has_a_section_for_every_release_newest_first(root, version):
    released = re.findall(r"^([^#\s]+)\t", (root / "testing/compat/releases.tsv").read_text(), re.MULTILINE)
    sections = re.findall(r"^## (.*)", (root / "CHANGELOG.md").read_text(), re.MULTILINE)
    assert sections == list(dict.fromkeys([version, *reversed(released)]))
