"""./fusebox release refuses bad input with one line, before any work, and builds the product without testing/."""

import re
import socket
import subprocess

import pytest
from release_support import DEADLINE_SECONDS, run

PRODUCT = ["proto", "core", "identity", "api", "agent", "operator", "client", "run", "plugin", "helm/fusebox", "deploy"]
BUILD_TOOLS = ["tools/image", "tools/release", "tools/generate", "tools/go", "tools/helm", "tools/version"]
BUILD_TOOLS += ["tools/launch/build-agent", "tools/launch/build-images"]


@pytest.fixture
def refusal(root, tmp_path):
    """Runs the command in an empty folder, checks that it fails with one line and changes nothing, and returns it."""

    def refusal_of(*arguments):
        before = sorted(tmp_path.rglob("*"))
        command = [root / "fusebox", "release", "--output", "out", *arguments]
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=DEADLINE_SECONDS)
        assert done.returncode != 0
        assert done.stdout == ""
        assert re.fullmatch(r"\./fusebox release: .*\n", done.stderr)
        assert sorted(tmp_path.rglob("*")) == before
        return done.stderr

    return refusal_of


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (["--tag", "x"], "unrecognized arguments: --tag"),
        (["--registry"], "expected one argument"),
        (["--registry", ""], "is not HOST[:PORT]/PATH"),
        (["--registry", "https://localhost/team"], "is not HOST[:PORT]/PATH"),
        (["--registry", "localhost/Team"], "lower-case path"),
        (["--registry", "localhost/team:1.0"], "is not HOST[:PORT]/PATH"),
        (["--registry", "localhost/a b\nc"], "is not HOST[:PORT]/PATH"),
        (["--registry", "localhost:99999/team"], "is not HOST[:PORT]/PATH"),
        (["--registry", "team/ml"], "would be read as an account on Docker Hub"),
        (["--plain-http"], "--plain-http needs --registry"),
        (["--download-url", "downloads"], "must be a folder's address"),
        (["--output", ""], "--output needs a folder"),
    ],
)
def test_bad_option_is_refused_with_its_reason(refusal, arguments, reason):
    assert reason in refusal(*arguments)


def test_registry_that_does_not_answer_is_refused_before_the_build(refusal):
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        host = f"127.0.0.1:{not_listening.getsockname()[1]}"
        assert f"no registry answers at http://{host}/v2/" in refusal("--registry", f"{host}/team")


def test_output_that_is_a_file_is_refused(refusal, tmp_path):
    (tmp_path / "out").write_text("mine")
    assert "is not a folder" in refusal()


def test_output_folder_with_a_file_that_no_release_wrote_is_refused(refusal, tmp_path):
    (tmp_path / "out").mkdir()
    (tmp_path / "out/notes.txt").write_text("mine")
    assert "'notes.txt', which is not part of a release" in refusal()


def test_output_folder_with_the_checksums_of_another_project_is_refused(refusal, tmp_path):
    (tmp_path / "out").mkdir()
    (tmp_path / "out/other.tar").write_text("mine")
    (tmp_path / "out/SHA256SUMS").write_text(run("sha256sum", "other.tar", cwd=tmp_path / "out").stdout)
    assert "which is not part of a release" in refusal()


def test_product_and_its_build_name_nothing_in_testing_but_the_sample(root):
    tests_and_pages = [":!*/src/test/*", ":!*/tests/*", ":!*_test.go", ":!*.md"]
    lines = run("git", "grep", "-n", "testing/", "--", *PRODUCT, *BUILD_TOOLS, *tests_and_pages, cwd=root).stdout
    assert [line for line in lines.splitlines() if re.search(r"testing/(?!sample\b)", line)] == []


def test_product_modules_depend_on_no_module_of_testing(root):
    def artifacts(*poms):
        return set(run("git", "grep", "-hoE", "<artifactId>fusebox-[a-z0-9-]+", "--", *poms, cwd=root).stdout.split())

    own_name = re.compile(r"</parent>\s*(<artifactId>[\w-]+)")
    poms = run("git", "ls-files", "testing/*pom.xml", cwd=root).stdout.split()
    of_testing = {own_name.search((root / pom).read_text())[1] for pom in poms}
    assert of_testing
    assert artifacts(*(f"{folder}/*pom.xml" for folder in PRODUCT)) & of_testing == set()
