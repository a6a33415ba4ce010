"""How a suite calls Maven, JUnit's launcher, go test or pytest, and how it selects the tests that have failed."""

from itertools import takewhile

from results import Case
from runner import Suite

GOTESTSUM = "gotest.tools/gotestsum@v1.13.0"
JAVA = {"jdk", "maven"}
LONG_SECONDS = 4 * 3600


def maven(name: str, options: str, needs: set[str], stamps: str = "") -> Suite:
    """A failed test does not stop the build. The stamps tell other commands that they need not build again."""
    # Error Prone runs in the compiler, which would skip the classes that a build with -Pquick left.
    command = f"""
        rm -f target/tests-built
        find . -path ./target -prune -o -type d \\( -path '*/target/*classes' -o -path '*/target/*-reports' \\) \
            -prune -exec rm -rf {{}} +
        touch "$REPORTS/began"
        mvn -B -Dstyle.color=never --no-transfer-progress --threads 1C -Dmaven.test.failure.ignore --fail-at-end \
            {options} "$@" || broken=yes
        find . -path ./target -prune -o -path '*/target/*-reports/TEST-*.xml' -print | while read -r report; do
            cp "$report" "$REPORTS/$(echo "${{report#./}}" | tr / _)"
        done
        [ -z "${{broken-}}" ] || exit 2
        for stamp in {stamps}; do cp -p "$REPORTS/began" "$stamp"; done
    """
    return Suite(name, command, frozenset(JAVA | needs), _maven_classes)


def junit(name: str, module: str, needs: set[str], set_up: str = "", tags: str = "!long", suffix: str = "IT") -> Suite:
    """Runs the module's classes with that suffix. JUnit's own launcher saves a second Maven build."""
    # The optimising compiler pays only in a simulation. An integration test mostly waits.
    compiler = "-XX:TieredStopAtLevel=1" if suffix == "IT" else ""
    command = f"""
        tools/test/build
        {set_up}
        root=$PWD
        cd {module}
        [ $# -gt 0 ] || set -- --scan-classpath=target/test-classes
        "$JAVA_HOME/bin/java" -ea -XX:+UseSerialGC {compiler} "-Dfusebox.root=$root" \
            -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test-classpath)" \
            org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors \
            --details=testfeed --include-engine=junit-jupiter --include-classname='.*{suffix}' \
            '--include-tag={tags}' "--reports-dir=$REPORTS" "$@"
    """
    return Suite(name, command, frozenset(JAVA | needs), _junit_classes)


def go(name: str, module: str, needs: set[str], arguments: str = "./...") -> Suite:
    command = f"""
        cd {module}
        ../tools/go run {GOTESTSUM} --format testname --junitfile "$REPORTS/go.xml" \
            --raw-command -- ../tools/go test -json -count=1 -timeout=1h -vet=all "$@" {arguments}
    """
    return Suite(name, command, frozenset({"go", *needs}), _go_functions)


def pytest(name: str, needs: set[str], options: str = "") -> Suite:
    """The function suite_of in conftest.py says which cases it has."""
    command = f'tools/pytest --verbose -m "" --suite={name} --junit-xml="$REPORTS/pytest.xml" {options} "$@"'
    deadline = LONG_SECONDS if name.startswith("long-") else Suite.deadline_seconds
    return Suite(name, command, frozenset({"python3-venv", "git", *needs}), _pytest_ids, deadline)


def _classes(cases: list[Case]) -> list[str]:
    return sorted({place.partition("$")[0] for place, _ in cases})


def _maven_classes(cases: list[Case]) -> list[str]:
    unit = ",".join(name for name in _classes(cases) if not name.endswith("IT")) or "none"
    integration = ",".join(name for name in _classes(cases) if name.endswith("IT")) or "none"
    lenient = [f"-D{plugin}.failIfNoSpecifiedTests=false" for plugin in ("surefire", "failsafe")]
    return [f"-Dtest={unit}", f"-Dit.test={integration}", *lenient]


def _junit_classes(cases: list[Case]) -> list[str]:
    return [f"--select-class={name}" for name in _classes(cases)]


def _go_functions(cases: list[Case]) -> list[str]:
    names = sorted({name.partition("/")[0] for _, name in cases})
    # A package that does not compile is reported as a failure of TestMain.
    return [] if "TestMain" in names else [f"-run=^({'|'.join(names)})$"]


def _pytest_ids(cases: list[Case]) -> list[str]:
    """A report names the place as in testing.checks.test_lint.TestClass. Only classes begin with a capital."""
    found = []
    for place, name in cases:
        parts = place.split(".")
        path = list(takewhile(lambda part: not part[0].isupper(), parts))
        found.append("::".join(["/".join(path) + ".py", *parts[len(path) :], name]))
    return found
