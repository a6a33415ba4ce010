"""./fusebox installs nothing unasked, and finds each measurement."""

import os
import re
import shutil
import subprocess
import sys

import pytest
from driver import output, until
from embedded import prerequisites
from embedded.failure import Failure

# The program behind each name of ./fusebox measure, below testing/measure.
MEASUREMENTS = {name: f"{name}/run" for name in ("cost", "hang", "mesh", "monitoring", "ranks", "rivals", "training")}
MEASUREMENTS |= {"coordinator": "coordinator/run", "jobset": "jobset/run", "start": "start/run", "warm": "warm/run"}
MEASUREMENTS |= {"services": "services/run", "pace": "pace/run"}
MEASUREMENTS |= {"flood": "cost/flood", "swarm": "load/run", "control-plane": "load/control-plane"}
# The class behind each measurement in Java.
JAVA_MEASUREMENTS = {"calm": "falsealarms.FalseAlarms", "life": "soak.SoakCommand"}
RELEASED_SUITES = {
    "--quick": "lint sources modules plugin kubectl browser fusebox-run clients simulator simulated-cluster traces",
    "": "six-agents images build-kubernetes embedded-cluster operator control-plane end-to-end installed",
    "--release": "long-modules long-fusebox-run long-browser long-clients long-embedded-cluster long-end-to-end"
    " long-installed long-controllers long-training long-unattended long-upgrade",
}


def write_script(path, body):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def run(*command, **options):
    return subprocess.run(command, capture_output=True, text=True, timeout=120, **options)


@pytest.fixture
def bare_host(tmp_path):
    """A PATH on which the user is root, and apt-get writes its arguments to the file `calls` and installs nothing."""
    for name in ("date", "dirname", "env", "sed", "sh", "uname"):
        (tmp_path / name).symlink_to(shutil.which(name))
    (tmp_path / "python3").symlink_to(sys.executable)
    write_script(tmp_path / "id", "echo 0")
    write_script(tmp_path / "apt-get", f'echo "$*" >>"{tmp_path}/calls"; [ "$1" = update ]')
    return tmp_path


@pytest.fixture
def measure(root, tmp_path):
    """Runs a copy of ./fusebox measure, in which each measurement prints how it was called and ends with 3."""
    (tmp_path / "tools/launch").mkdir(parents=True)
    for file in ("fusebox", "tools/launch/measure"):
        shutil.copy(root / file, tmp_path / file)
    for library in ("progress.sh", "packages.sh", "built.sh"):
        (tmp_path / "tools/launch" / library).write_text("")
    (tmp_path / "tools/launch/java.sh").write_text(
        "small_jvm=small\nuse_maven() { :; }\nbuild_with_harness() { :; }\n"
        'run_java() { shift 2; printf "%s\\n" "$@"; exit 3; }\n'
    )
    for program in MEASUREMENTS.values():
        stub = tmp_path / "testing/measure" / program
        write_script(stub, f'printf "%s\\n" {program} "$@"\nexit 3')
        shutil.copymode(root / "testing/measure" / program, stub)
    return lambda *words: run(tmp_path / "fusebox", "measure", *words)


@pytest.fixture
def launcher(root, bare_host):
    """A copy of ./fusebox without tests, so that no case can start a suite of the checkout."""
    shutil.copytree(root / "tools", bare_host / "tools")
    write_script(bare_host / "tools/go", "exit 1")
    program = shutil.copy(root / "fusebox", bare_host)
    return lambda line, **variables: run(program, *line.split(), env={"PATH": str(bare_host), **variables})


@pytest.mark.parametrize(("line", "ci", "word"), [("", "", "skipped"), ("", "true", "FAILED"), ("lint", "", "FAILED")])
def test_suite_without_its_tools_is_skipped_by_name_but_fails_in_ci_or_when_named(launcher, bare_host, line, ci, word):
    done = launcher(f"test {line}", CI=ci)
    assert f"{word}: suite lint: it needs clone, git, go, nodejs, npm, shellcheck\n" in done.stdout
    assert done.returncode == 1
    assert not (bare_host / "calls").exists()


def test_quick_in_ci_asks_only_for_its_own_needs_and_says_how_to_run_the_rest(launcher):
    output = launcher("test --quick", CI="true").stdout
    assert set(", ".join(re.findall(r"FAILED: .* it needs (.*)", output)).split(", ")) - {"jdk"} == {"go", "maven"}
    assert re.search(r"left out: .*end-to-end.*fusebox test --rest", output, re.DOTALL)


@pytest.mark.parametrize("option", RELEASED_SUITES)
def test_each_released_suite_can_be_named_beside_its_option(launcher, option):
    listed = launcher(f"test --list {option} {RELEASED_SUITES[option]}").stdout.splitlines()
    assert [line.split()[0] for line in listed] == RELEASED_SUITES[option].split()


@pytest.mark.parametrize(
    "line", ["lnit", "--fast", "--quick --release", "--quick installed", "--rest modules", "--full"]
)
def test_bad_option_or_suite_gets_one_line(launcher, line):
    done = launcher(f"test {line}")
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1)


@pytest.mark.parametrize("words", ["--install test --rest", "test --install --rest", "test --rest --install"])
def test_install_option_installs_missing_packages_from_any_position(launcher, bare_host, words):
    write_script(bare_host / "mvn", "exit 1")
    launcher(words, JAVA_HOME=os.environ.get("JAVA_HOME", ""))
    assert re.fullmatch(r"update.*\ninstall .* chromium .* shellcheck .*\n", (bare_host / "calls").read_text())


def test_embedded_cluster_installs_no_package_without_the_install_option(bare_host, monkeypatch):
    monkeypatch.setenv("PATH", str(bare_host))
    monkeypatch.setenv("FUSEBOX_INSTALL", "")
    with pytest.raises(Failure, match="npm.*--install"):
        prerequisites.npm()
    assert not (bare_host / "calls").exists()


def test_readme_prints_the_test_command_that_ci_runs(root):
    command = (root / ".ci/run").read_text().splitlines()[-2]
    assert re.search(rf"^ *{re.escape(command)} *(#.*)?$", (root / "README.md").read_text(), re.MULTILINE)


def test_measure_help_lists_every_measurement_with_a_description(measure):
    done = measure("--help")
    assert done.returncode == 0
    assert sorted(re.findall(r"^  ([\w-]+) +\w", done.stdout, re.MULTILINE)) == sorted(MEASUREMENTS | JAVA_MEASUREMENTS)


@pytest.mark.parametrize("name", MEASUREMENTS)
def test_measure_passes_options_to_the_named_program_and_returns_its_exit_code(measure, name):
    done = measure(name, "--logs", "two words")
    assert (done.stdout.splitlines(), done.returncode) == ([MEASUREMENTS[name], "--logs", "two words"], 3)


@pytest.mark.parametrize("name", JAVA_MEASUREMENTS)
def test_measure_passes_options_to_the_named_java_class_and_returns_its_exit_code(measure, root, name):
    done = measure(name, "first", "--logs", "two words")
    main, *arguments = done.stdout.splitlines()
    assert main == f"dev.fusebox.measure.{JAVA_MEASUREMENTS[name]}"
    assert (root / "testing/measure/src/main/java" / f"{main.replace('.', '/')}.java").exists()
    assert ("first" in arguments, arguments[-2:], done.returncode) == (True, ["--logs", "two words"], 3)


def test_measure_refuses_an_unknown_measurement_in_one_line(measure):
    done = measure("speed")
    assert done.stderr == "./fusebox measure: unknown measurement 'speed'; see ./fusebox measure --help\n"
    assert done.returncode == 2


def test_measure_without_a_name_fails_and_prints_the_list_of_measurements(measure):
    done = measure()
    assert (done.stdout, done.stderr, done.returncode) == ("", measure("--help").stdout, 2)


def test_measurement_prints_its_table_as_markdown_with_escaped_bars(capsys):
    output.header("what", "runs")
    output.row("a|b", 3)
    assert capsys.readouterr().out == "| what | runs |\n|---|---|\n| a\\|b | 3 |\n"


def test_wait_in_a_measurement_returns_the_value_that_it_waited_for():
    assert until("a pod", lambda: "pod-1", 60) == "pod-1"


def test_wait_that_times_out_ends_the_measurement_with_one_line():
    with pytest.raises(SystemExit, match=r"\Ameasure: waited 0 s for a pod\Z"):
        output.run("measure", lambda: until("a pod", lambda: None, 0))
