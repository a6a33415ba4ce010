"""How a suite calls Maven, JUnit's launcher, go test or pytest, and how it selects the tests that have failed."""

import os
from dataclasses import replace
from itertools import takewhile

from results import Case
from runner import Suite

GOTESTSUM = "gotest.tools/gotestsum@v1.13.0"
JAVA = {"jdk", "maven"}
LONG_SECONDS = 4 * 3600
_MAVEN = "mvn -B -Dstyle.color=never --no-transfer-progress --threads 1C -Pall-tests -DskipTests"
# The last three options let the fuzzer replay its kept inputs.
_JVM = "-ea -XX:+UseSerialGC -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED -Djazzer.hooks=false"
# The optimising compiler pays only in a simulation. tools/launch/lab explains these options.
_SIMULATION = "-XX:+IgnoreUnrecognizedVMOptions -XX:MaxInlineLevel=3 -XX:InlineSmallCode=500"
_SIMULATION += " -XX:+UnlockExperimentalVMOptions -XX:+UseCompactObjectHeaders -XX:+UseTransparentHugePages"
# In the quick tier, the seeds of a test run side by side only on the cores that the other lanes leave.
_SPARE_CORES = f"-Djava.util.concurrent.ForkJoinPool.common.parallelism={max(0, (os.cpu_count() or 1) - 2)}"
# The simulated cluster runs in idle time, so it may use each core that the other lanes leave.
_ALL_CORES = "-Djunit.jupiter.execution.parallel.enabled=true"
_ALL_CORES += " -Djunit.jupiter.execution.parallel.mode.classes.default=concurrent"
_COMPILE_KEPT_PASSES = '"$JAVA_HOME/bin/javac" -proc:none -cp "$(cat {module}/target/test-classpath)"'
_COMPILE_KEPT_PASSES += ' -d "$REPORTS/classes" tools/test/junit/KeptPasses.java'


def maven(name: str, options: str, stamps: str = "") -> Suite:
    """Compiles without linters, and runs no test. The stamps tell other commands that they need not build again."""
    command = f"""
        built() {{ find . -path ./target -prune -o -path "*/target/$1" -prune -print; }}
        rm -f $(built test-classpath) $(built tests-built)
        touch "$REPORTS/began"
        {_MAVEN} -Pquick {options} || exit 2
        for stamp in agent/target/built {stamps} $(built test-classpath | sed s/test-classpath/tests-built/); do
            cp -p "$REPORTS/began" "$stamp"
        done
    """
    return Suite(name, command, frozenset(JAVA), has_tests=False)


def maven_linters(name: str) -> Suite:
    """Error Prone runs in the compiler. It gets a copy of the sources, because other suites use the built classes.

    Packaging is left out. It starts agents to train their class archive, which could time out in idle time.
    """
    command = f"""
        copy=$(mktemp -d)
        trap 'rm -rf "$copy"' EXIT
        trap 'exit 2' TERM
        tar -cf - --exclude=target --exclude=.git . | tar -xf - -C "$copy"
        cd "$copy"
        {_MAVEN} -Pextras test-compile spotless:check || exit 2
    """
    return Suite(name, command, frozenset(JAVA), has_tests=False)


def junit(name: str, modules: str, needs: set[str], set_up: str = "", suffix: str = "IT") -> Suite:
    """Runs the modules' classes with that suffix. Unlike Maven, JUnit's launcher can run beside other suites."""
    tags = "long & !measurement" if _is_long(name) else "!long"
    # The warnings that unit tests provoke would look like failures in the progress lines.
    logs = '"--redirect-stdout=$REPORTS/$module/out" "--redirect-stderr=$REPORTS/$module/out"' * (suffix == "Test")
    set_up += f"\n{_COMPILE_KEPT_PASSES.format(module=modules.split()[0])}" * _is_long(name)
    kept_passes = ":$REPORTS/classes:$root/tools/test/junit" * _is_long(name)
    command = f"""
        tools/test/build {modules}
        {set_up}
        root=$PWD code=0
        [ $# -gt 0 ] || set -- --include-classname='.*{suffix}'
        for module in {modules}; do
            cd "$root/$module"
            mkdir -p "$REPORTS/$module"
            case $module in
                lab/world) tuning="{_SIMULATION} {_ALL_CORES * (not _is_long(name))}" ;;
                core | lab) tuning="{_SIMULATION} {_SPARE_CORES * (not _is_long(name))}" ;;
                *) tuning="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m" ;;
            esac
            "$JAVA_HOME/bin/java" {_JVM} $tuning "-Dfusebox.root=$root" \
                -Djunit.jupiter.execution.timeout.default={"4h" if _is_long(name) else "15m"} \
                -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test-classpath){kept_passes}" \
                org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors \
                --details=testfeed --scan-classpath=target/test-classes \
                '--include-tag={tags}' "--reports-dir=$REPORTS/$module" {logs} "$@" || code=$(($? | code))
            # A JVM that has ended early leaves no report.
            [ -f "$REPORTS/$module/TEST-junit-jupiter.xml" ] || code=2
        done
        # The runner prints the end of the log.
        echo "$(grep -a -A 20 ':: FAILED$' "$REPORTS/log")"
        exit "$code"
    """
    suite = Suite(name, command, frozenset(JAVA | needs), _junit_classes, _deadline(name))
    return replace(suite, folders=tuple(modules.split()), keeps_passes=_is_long(name))


def go(name: str, module: str, needs: set[str], arguments: str = "./...") -> Suite:
    command = f"""
        cd {module}
        ../tools/go run {GOTESTSUM} --format testname --junitfile "$REPORTS/go.xml" \
            --raw-command -- ../tools/go test -json -count=1 -timeout=1h -vet=off $FUSEBOX_GO_TEST_FLAG \
            "$@" {arguments}
    """
    return Suite(name, command, frozenset({"go", *needs}), _go_functions)


def pytest(name: str, folders: list[str], needs: set[str], options: str = "", keeps_passes: bool = False) -> Suite:
    """Runs the files of these folders, but not those of the folders below them. A long suite always keeps passes."""
    keeps_passes |= _is_long(name)
    tags = f"{'long' if _is_long(name) else 'not long'} and not measurement"
    files = " ".join(f"{folder}/test_*.py" for folder in folders)
    options += " -p kept_passes" * keeps_passes + " -p draw" * _is_long(name)
    command = f"""[ $# -gt 0 ] || set -- {files}
        tools/pytest --verbose -o console_output_style=times --config-file=pytest.ini -m '{tags}' \
            --junit-xml="$REPORTS/pytest.xml" {options} "$@"
    """
    suite = Suite(name, command, frozenset({"python3-venv", *needs}), _pytest_ids, _deadline(name))
    return replace(suite, folders=tuple(folders), keeps_passes=keeps_passes)


def _is_long(name: str) -> bool:
    return name.startswith("long-")


def _deadline(name: str) -> float:
    return LONG_SECONDS if _is_long(name) else Suite.deadline_seconds


def _junit_classes(cases: list[Case]) -> list[str]:
    return [f"--include-classname={name}([$].*)?" for name in sorted({place.partition("$")[0] for place, _ in cases})]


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
