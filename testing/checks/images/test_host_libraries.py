"""The images' runtime can be built wherever this machine keeps its C libraries."""

import json
import os
import platform
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from release_support import run

ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]


@pytest.fixture(scope="module")
def libc():
    return Path(re.search(r"libc\.so\.6 => (\S+)", run("ldd", "/bin/sh").stdout)[1])


@pytest.fixture
def parts(root, tmp_path):
    """Runs tools/image/parts on the folder `runtime`, which has a JDK's version and nothing else yet."""
    (tmp_path / "runtime/java").mkdir(parents=True)
    (tmp_path / "runtime/java/release").write_text('JAVA_VERSION="25"\n')
    (tmp_path / "fusebox").mkdir()
    (tmp_path / "fusebox/bom.json").write_text('{"components": []}')
    command = [root / "tools/image/parts", tmp_path / "runtime", tmp_path]
    return lambda: subprocess.run(command, capture_output=True, text=True, timeout=120)


def test_java_starts_in_the_runtime_although_the_host_has_libc_in_a_folder_of_its_own(root, libc, tmp_path):
    libraries, runtime = tmp_path / "libraries", tmp_path / "runtime"
    libraries.mkdir()
    shutil.copy(libc, libraries)
    environment = os.environ | {"LD_LIBRARY_PATH": str(libraries)}
    subprocess.run([root / "tools/image/runtime", runtime, ARCHITECTURE], env=environment, check=True, timeout=900)
    (runtime / "proc").mkdir()
    unshare = ["unshare", "--map-root-user", "--pid", "--kill-child", f"--root={runtime}", "--mount-proc"]
    assert "Runtime Environment" in run(*unshare, "/java/bin/java", "--version").stdout


@pytest.mark.parametrize("folder", ["lib64", "usr/lib", "usr/lib/x86_64-linux-gnu"])
def test_bill_of_materials_lists_glibc_from_any_folder(parts, libc, folder, tmp_path):
    (tmp_path / "runtime" / folder).mkdir(parents=True)
    shutil.copy(libc, tmp_path / "runtime" / folder)
    assert parts().stderr == ""
    assert "glibc" in [part["name"] for part in json.loads((tmp_path / "fusebox/bom.json").read_text())["components"]]


def test_runtime_without_libc_gets_one_line(parts):
    done = parts()
    assert (done.returncode, done.stderr.count("\n")) == (1, 1)
    assert "has no libc.so.6" in done.stderr


def test_build_on_a_machine_without_glibc_points_to_docker_in_one_line(root, tmp_path):
    (tmp_path / "getconf").symlink_to(shutil.which("false"))
    environment = os.environ | {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    done = subprocess.run([root / "fusebox", "images"], env=environment, capture_output=True, text=True, timeout=900)
    assert (done.returncode, done.stderr.count("\n")) == (1, 1)
    assert "glibc" in done.stderr and "docker build" in done.stderr
