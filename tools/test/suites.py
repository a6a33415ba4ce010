"""The suites of ./fusebox test, and their order. tools/launch/test calls this with JAVA_HOME set."""

import shutil
import signal
import subprocess
import sys
from pathlib import Path

from runner import Runner, Suite

ROOT = Path(__file__).resolve().parents[2]
GOTESTSUM = "gotest.tools/gotestsum@v1.13.0"


def modules(with_images: bool) -> Suite:
    """Builds, lints and tests all Maven modules. A failed test does not stop the build."""
    profiles = "all-tests,images" if with_images else "all-tests"
    # Error Prone runs in the compiler, which would skip the classes that a build with -Pquick left.
    command = f"""
        find . -type d \\( -path '*/target/*classes' -o -path '*/target/surefire-reports' \\) \
            -not -path './target/*' -prune -exec rm -rf {{}} +
        touch "$REPORTS/began"
        mvn -B -Dstyle.color=never --no-transfer-progress --threads 1C -P{profiles} \
            -Dmaven.test.failure.ignore --fail-at-end verify || code=$?
        find . -path '*/target/surefire-reports/TEST-*.xml' -not -path './target/*' \
            -exec cp --target-directory="$REPORTS" {{}} +
        [ -z "${{code-}}" ] || exit "$code"
        cp -p "$REPORTS/began" testing/demo/target/built
    """
    if with_images:
        command += 'mv "$REPORTS/began" target/images-built'
    return Suite("modules", command)


def pytest(name: str, markers: str) -> Suite:
    return Suite(name, f'tools/pytest --verbose -m "({markers}) and not long" --junit-xml="$REPORTS/pytest.xml"')


def go(name: str, module: str, options: str = "") -> Suite:
    command = f"""
        cd {module}
        ../tools/go run {GOTESTSUM} --format testname --junitfile "$REPORTS/go.xml" \
            --raw-command -- ../tools/go test -json -count=1 -timeout=30m {options} ./...
    """
    return Suite(name, command)


def junit(name: str, module: str, package: str, set_up: str = "") -> Suite:
    """Runs the compiled classes *IT. JUnit's own launcher saves a second Maven build."""
    command = f"""
        {set_up}
        "$JAVA_HOME/bin/java" -ea -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "-Dfusebox.root=$PWD" \
            -cp "{module}/target/test-classes:{module}/target/classes:$(cat {module}/target/test-classpath)" \
            org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors \
            --details=testfeed --fail-if-no-tests --include-engine=junit-jupiter --include-classname='.*IT' \
            --select-package={package} --exclude-tag=long "--reports-dir=$REPORTS"
    """
    return Suite(name, command)


def junit_on_cluster(name: str, module: str, package: str) -> Suite:
    return junit(name, module, package, set_up='trap "./fusebox cluster down" EXIT; ./fusebox cluster up')


# With -trimpath, the tests reuse the packages that the cluster's build compiled. The linters run go vet.
PLUGIN = go("plugin", "plugin", "-trimpath -vet=off")
ON_LOOPBACK = [go("fusebox-run", "run"), pytest("clients", "agent and not (helm or images or cluster)")]


def run_quick(runner: Runner) -> None:
    sources = pytest("sources", "not (agent or helm or images or cluster or cluster_lifecycle)")
    if "modules" in runner.run([modules(with_images=False)], [sources, PLUGIN]):
        runner.run(ON_LOOPBACK)


def run_all(runner: Runner) -> None:
    # The first build of Kubernetes takes all cores for minutes, so no test runs beside it.
    runner.run([Suite("build-kubernetes", "./fusebox cluster build --controllers jobset,lws")])
    # The cluster's own tests mostly wait, so they run beside the build.
    sources = pytest("sources", "not (agent or images or cluster or cluster_lifecycle)")
    embedded_cluster = pytest("embedded-cluster", "cluster_lifecycle")
    if "modules" not in runner.run([modules(with_images=True)], [sources, PLUGIN, embedded_cluster]):
        print("The build failed, so the tests that need its programs and images are left out.")
        return
    # Two API servers that start at once would starve the agents of the tests on loopback.
    control_plane = junit("control-plane", "testing/measure/load", "dev.fusebox.load")
    runner.run(ON_LOOPBACK, [junit_on_cluster("operator", "operator", "dev.fusebox.operator"), control_plane])
    runner.run([junit_on_cluster("end-to-end", "testing/e2e", "dev.fusebox.e2e")])
    runner.run([pytest("installed", "images or cluster or (agent and helm)")])


def main() -> int:
    folder = ROOT / "target/test-reports"
    shutil.rmtree(folder, ignore_errors=True)
    runner = Runner(ROOT, folder)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda *_: runner.stop())
    if "--quick" in sys.argv:
        run_quick(runner)
    else:
        run_all(runner)
        down = subprocess.run([ROOT / "fusebox", "cluster", "down"], stdout=subprocess.DEVNULL, timeout=600)
        if down.returncode != 0:
            runner.total.failed.append("./fusebox cluster down: the reason is above")
    print(runner.total.summary())
    return 1 if runner.total.failed else 0


if __name__ == "__main__":
    sys.exit(main())
