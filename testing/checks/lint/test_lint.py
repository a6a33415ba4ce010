"""The linters for shell, Python, Go and the page. Java has its own in Maven."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]

SERVICE_CLIENT = ["testing/controllers/service_client.py", "testing/controllers/steady_requests.py"]
# The Python sources, in groups whose module names do not collide. Tests need no type annotations.
TYPED_SOURCES = {
    "embedded cluster": ["testing/cluster/embedded", "testing/cluster/driver"],
    "warm start": ["run/internal/warm/python"],
    "probe": ["run/internal/rankwatch/python"],
    "test runner": ["tools/test"],
    "fake API server": ["testing/checks/fake_api_server.py"],
    "release": ["tools/release"],
    "site": ["tools/site"],
    "tables of the manual": ["tools/manual"],
    "tools": ["tools/image/join", "tools/image/parts", "tools/mutation", "tools/record-demo"],
    "web demo": ["testing/checks/demo/demo_picture.py", "testing/checks/page/headless_browser.py"],
    "cost measurement": ["testing/measure/cost/run", "testing/measure/cost/flood"],
    "framework measurement": ["testing/measure/frameworks/run", "testing/measure/frameworks/warm"],
    "warm measurement": ["testing/measure/warm/run", "testing/measure/warm/torchrun_job.py"],
    "rank measurement": ["testing/measure/ranks/run"],
    "pace measurement": ["testing/measure/pace/run"],
    "start measurement": ["testing/measure/start/run", "testing/controllers/python_image.py"],
    "training measurement": ["testing/measure/training/measured_job.py", "testing/measure/training/comparison.py"],
    "comparison": ["testing/measure/rivals/run"],
    "comparison with JobSet": ["testing/measure/jobset/run"],
    "service measurement": ["testing/measure/services/run", *SERVICE_CLIENT],
    "page helpers": [f"testing/checks/page/{name}.py" for name in ("fake_stream", "headless_browser", "scenes")],
    "view helpers": ["testing/checks/views/all_views.py"],
    "dashboard helpers": [
        f"testing/checks/dashboard/{name}.py"
        for name in ("fake_jobs", "job/lockstep", "lockstep_job", "running_dashboard", "silent_relay")
    ],
    "client": ["client/python/src/fusebox", "testing/measure/guard.py"],
}
MODULE_PATH = "testing/cluster:testing/measure/cost:testing/measure/frameworks:client/python/src"
MODULE_PATH += ":testing/measure/ranks:testing/measure/rivals:testing/measure/jobset:testing/checks:testing/checks/page"
MODULE_PATH += ":testing/measure/start:testing/measure/services:testing/checks/dashboard:testing/measure/pace"


def run(*command, cwd=ROOT, **variables):
    done = subprocess.run(command, cwd=cwd, env=os.environ | variables, capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def sources(suffix, interpreter):
    """The files with that suffix, and the scripts whose first line names that interpreter."""
    found = []
    for name in run("git", "ls-files", "--cached", "--others", "--exclude-standard", "-z").split("\0"):
        if (ROOT / name).is_file():
            with (ROOT / name).open("rb") as file:
                if name.endswith(suffix) or re.match(rb"#!.*\b" + interpreter + rb"\b", file.readline(200)):
                    found.append(name)
    assert found
    return found


def mypy(cache, *arguments):
    options = ["--strict", "--scripts-are-modules", f"--cache-dir={cache}"]
    run(sys.executable, "-m", "mypy", *options, *arguments, MYPYPATH=MODULE_PATH)


@pytest.fixture(scope="module")
def mypy_cache(tmp_path_factory):
    return tmp_path_factory.mktemp("mypy")


def test_shell_scripts_pass_shellcheck():
    run("shellcheck", *sources(".sh", rb"(sh|bash)"))


def test_page_passes_strict_tsc(node_modules):
    run(node_modules / ".bin/tsc", "--typeRoots", node_modules / "@types", cwd=ROOT / "plugin/page")


def test_page_passes_eslint(node_modules):
    run(node_modules / ".bin/eslint", "--max-warnings=0", cwd=ROOT / "plugin/page", NODE_PATH=str(node_modules))


def test_page_is_formatted_with_prettier(node_modules):
    run(node_modules / ".bin/prettier", "--check", ".", "!*.md", cwd=ROOT / "plugin/page")


def test_python_files_pass_ruff_check():
    run(sys.executable, "-m", "ruff", "check", "--no-cache", *sources(".py", rb"python3"))


def test_python_files_are_formatted_with_ruff():
    run(sys.executable, "-m", "ruff", "format", "--no-cache", "--check", *sources(".py", rb"python3"))


@pytest.mark.parametrize("group", TYPED_SOURCES)
def test_python_sources_pass_strict_mypy(group, mypy_cache):
    mypy(mypy_cache, *TYPED_SOURCES[group])


@pytest.mark.parametrize("framework", sorted(path.name for path in (ROOT / "deploy/samples/frameworks").iterdir()))
def test_training_sample_passes_mypy_without_its_framework_installed(framework, mypy_cache):
    sample = f"deploy/samples/frameworks/{framework}/train.py"
    mypy(mypy_cache, "--ignore-missing-imports", "--allow-subclassing-any", sample)


def test_training_job_and_its_checker_pass_mypy_without_pytorch_installed(mypy_cache):
    files = ["testing/training/job", "testing/training/checker.py", "testing/training/fault_plan.py"]
    mypy(mypy_cache, "--ignore-missing-imports", "--allow-subclassing-any", *files)


def test_programs_of_the_rank_measurement_pass_mypy_without_pytorch_installed(mypy_cache):
    mypy(mypy_cache, "--ignore-missing-imports", "--allow-subclassing-any", "testing/measure/ranks/programs")


def test_programs_of_the_comparison_pass_mypy_without_pytorch_installed(mypy_cache):
    mypy(mypy_cache, "--ignore-missing-imports", "testing/measure/rivals/programs", "testing/measure/jobset/train.py")


@pytest.mark.parametrize("folder", ["controllers", "unattended"])
def test_helpers_of_the_tests_under_controllers_pass_mypy(folder, mypy_cache):
    files = [file for file in (ROOT / "testing" / folder).rglob("*.py") if "test" not in file.name]
    # They use helpers of other tests, which have no annotations.
    mypy(mypy_cache, "--ignore-missing-imports", "--allow-subclassing-any", *files)


def test_walkthrough_and_the_tutorials_program_pass_mypy(mypy_cache):
    files = [file for file in (ROOT / "testing/walkthrough").glob("*.py") if "test" not in file.name]
    mypy(
        mypy_cache, "--ignore-missing-imports", "deploy/samples/tutorial/train.py", "testing/quickstart/on-kind", *files
    )


def test_go_files_are_formatted_with_gofmt():
    go_root = run(ROOT / "tools/go", "env", "GOROOT", cwd=ROOT / "run").strip()
    assert run(f"{go_root}/bin/gofmt", "-l", "run", "plugin", "testing") == ""


@pytest.mark.parametrize("module", ["run", "plugin"])
def test_go_module_passes_go_vet(module):
    run(ROOT / "tools/go", "vet", "-tags=long,guest", "./...", cwd=ROOT / module)
