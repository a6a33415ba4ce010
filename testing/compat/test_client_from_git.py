"""pip installs the Python client from a git URL, without a checkout."""

import sys
from pathlib import Path

import pytest
from release_support import run

SOURCES = "client/python/src/fusebox"


@pytest.mark.long
def test_client_from_a_git_url_has_all_its_files_and_imports_outside_the_checkout(
    root: Path, version: str, tmp_path: Path
) -> None:
    commit = run("git", "rev-parse", "HEAD", cwd=root).stdout.strip()
    run(sys.executable, "-m", "venv", "--without-pip", tmp_path / "venv")
    python, url = tmp_path / "venv/bin/python", f"git+{root.as_uri()}@{commit}#subdirectory=client/python"
    run(sys.executable, "-m", "pip", "--python", python, "install", "--no-compile", url, cwd=tmp_path)

    program = "import fusebox; fusebox.Agent(); print(fusebox.__version__); print(*fusebox.__path__)"
    installed_version, package = run(python, "-IB", "-c", program, cwd=tmp_path).stdout.splitlines()
    assert installed_version == version
    assert Path(package).is_relative_to(tmp_path)
    installed = {str(file.relative_to(package)) for file in Path(package).rglob("*") if file.is_file()}
    committed = run("git", "ls-tree", "-r", "--name-only", "--full-tree", f"{commit}:{SOURCES}", cwd=root)
    assert installed == set(committed.stdout.split())
