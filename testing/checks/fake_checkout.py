"""A checkout with the real runner of ./fusebox test, and with fake tests that fail on request."""

import os
import shutil
import subprocess
import sys

# The real runner and tiers. Three suites run the cases below, and each other one only reports a pass.
PROGRAM = """
import sys
from dataclasses import replace
import commands, main, suites
REPORT = '''echo '<testsuite><testcase name="a"/></testsuite>' >"$REPORTS/a.xml"'''
for name, suite in suites.BY_NAME.items():
    command = f"echo $0 >>suites; [ ! -f $0.sh ] || . ./$0.sh; {REPORT * suite.has_tests}"
    suites.BY_NAME[name] = replace(suite, command=command)
suites.EXTRAS_WITH_IMAGES = suites.BY_NAME["build-extras"]
suites.BY_NAME["long-upgrade"] = commands.pytest("long-upgrade", ["cases"], set())
suites.BY_NAME["sources"] = commands.pytest("sources", ["cases"], set())
suites.BY_NAME["long-modules"] = commands.junit("long-modules", "module", set(), suffix="Test")
if not (main.ROOT / "module").exists():
    suites.BY_NAME["long-modules"] = replace(suites.BY_NAME["long-seeds"], name="long-modules")
sys.exit(main.main())
"""
CASES = """
import os, signal, pytest
from pathlib import Path

@pytest.fixture
def name(request):
    yield request.param
    assert not Path(f"{request.param}.fails-later").exists()

def run(name):
    with open("tests", "a") as file:
        print(name, file=file)
    if Path(f"{name}.kills").exists():
        os.kill(int(Path("runner").read_text()), signal.SIGKILL)
        os.kill(os.getpid(), signal.SIGKILL)
    if Path(f"{name}.skips").exists():
        pytest.skip()
    assert not Path(f"{name}.fails").exists()

@pytest.mark.long
@pytest.mark.parametrize("name", ["a", "ab", "c"], indirect=True)
def test_long(name):
    run(name)

@pytest.mark.parametrize("name", ["x", "y"], indirect=True)
def test_short(name):
    run(name)
"""
ROTATING_CASES = """
import pytest
from test_cases import run

pytestmark = pytest.mark.long

@pytest.mark.rotating(each="fault launcher")
@pytest.mark.parametrize("fault", "fgh")
@pytest.mark.parametrize("launcher", "lm")
def test_pair(fault, launcher):
    run(f"pair-{fault}{launcher}")

@pytest.mark.rotating("shared", cases=2)
@pytest.mark.parametrize("number", [*range(20), pytest.param("timed", marks=pytest.mark.measurement)])
def test_number(number):
    run(f"shared-{number}")

@pytest.mark.rotating("shared", cases=2)
def test_single():
    run("shared-single")

@pytest.mark.when_changed("rival")
def test_rival():
    run("rival")

@pytest.mark.only_in_full
def test_soak():
    run("soak")
"""
JAVA_CASES = """
import java.nio.file.*;
import java.util.stream.Stream;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class CasesTest {
    static void run(String name) throws Exception {
        Files.writeString(Path.of("../tests"), name + "\\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Assertions.assertFalse(Files.exists(Path.of("../" + name + ".fails")));
    }
    @Test void plain() throws Exception { run("plain"); }
    @ParameterizedTest @ValueSource(strings = {"p1", "p2"}) void passing(String name) throws Exception { run(name); }
    @TestFactory Stream<DynamicTest> seeds() {
        return Stream.of("s1", "s2").map(name -> DynamicTest.dynamicTest(name, () -> run(name)));
    }
}

@Tag("long")
class EndTest {
    @Test void before() throws Exception { CasesTest.run("before"); }
    @AfterAll static void end() throws Exception { CasesTest.run("end"); }
}
"""


class Checkout:
    def __init__(self, root, folder):
        self.folder = folder
        shutil.copytree(root / "tools/test", folder / "tools/test")
        self.script("fusebox", 'echo "$*" >>cluster')
        self.script("tools/test/missing", "true")
        self.script("tools/test/build", "true")
        self.script("tools/pytest", f'exec "{sys.executable}" -B -m pytest -p no:cacheprovider "$@"')
        markers = (root / "pytest.ini").read_text().partition("\nmarkers =")[2]
        self.write("pytest.ini", f"[pytest]\npythonpath = tools/test\nmarkers ={markers}")
        self.write("cases/test_cases.py", CASES)
        self.write("tools/test/fake.py", PROGRAM)

    def write(self, name, text=""):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def script(self, name, body):
        self.write(name, f"#!/bin/sh\n{body}\n")
        (self.folder / name).chmod(0o755)

    def run(self, line, *events, ci=""):
        """Each event is a file, such as a.fails, that exists during this run. Returns the last line of the output."""
        for name in "tests", "suites", "cluster", *events:
            self.write(name)
        command = ["sh", "-c", 'echo $$ >runner; exec "$@"', "sh", sys.executable, "-B", "tools/test/fake.py"]
        done = subprocess.run(
            [*command, *line.split()],
            cwd=self.folder,
            env=os.environ | {"CI": ci, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
            stdout=subprocess.PIPE,
            text=True,
            timeout=600,
        )
        print(done.stdout)
        for name in events:
            (self.folder / name).unlink()
        return "".join(done.stdout.splitlines()[-1:])

    def ran(self, what="tests"):
        return (self.folder / what).read_text().split()
