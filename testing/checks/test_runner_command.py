"""What ./fusebox test does in a second run, and to the machine's cluster. It runs in a checkout of fake tests."""

import os
import re
import subprocess

import pytest
from fake_checkout import JAVA_CASES, Checkout


@pytest.fixture
def checkout(root, tmp_path):
    return Checkout(root, tmp_path)


@pytest.mark.parametrize(
    ("event", "option", "again"),
    [
        ("ab.fails", "--release", ["ab"]),
        ("ab.fails-later", "--release", ["ab"]),
        ("ab.kills", "--release", ["ab", "c"]),
        ("ab.kills", "--failed", ["ab", "c"]),
    ],
)
def test_second_run_goes_on_with_the_tests_that_have_not_passed(checkout, option, event, again):
    checkout.run("long-upgrade", event)
    assert checkout.run(option).endswith(" 0 failed")
    assert checkout.ran() == again
    assert (checkout.folder / "target/test-reports/long-upgrade/log.1").exists()


def test_release_counts_each_test_once_however_many_runs_it_took(checkout):
    at_first_try = checkout.run("--release")
    checkout.run("long-upgrade", "a.fails", "c.fails")
    checkout.run("--release", "c.fails")
    checkout.run("--failed")
    for _ in range(2):
        assert (checkout.run("--release"), checkout.ran()) == (at_first_try, [])


def test_skipped_test_is_not_kept_as_a_pass(checkout):
    checkout.run("long-upgrade", "a.skips", "c.fails")
    checkout.run("--release")
    assert checkout.ran() == ["a", "c"]


def test_changed_product_outdates_the_passes_of_single_tests(checkout):
    checkout.run("long-upgrade", "c.fails")
    checkout.write("core/src/main/A.java")
    checkout.run("--release")
    assert checkout.ran() == ["a", "ab", "c"]


def test_no_test_is_kept_that_passed_while_the_product_changed(checkout):
    checkout.write("cases/conftest.py", "open('pom.xml', 'w').close()")
    checkout.run("long-upgrade", "c.fails")
    for name in "cases/conftest.py", "pom.xml":
        (checkout.folder / name).unlink()
    checkout.run("--release")
    assert checkout.ran() == ["a", "ab", "c"]


@pytest.mark.parametrize(("line", "ci"), [("long-upgrade", ""), ("--release long-upgrade", ""), ("--release", "true")])
def test_no_pass_counts_for_a_named_suite_or_in_ci(checkout, line, ci):
    checkout.run("long-seeds long-upgrade", "c.fails")
    checkout.run(line, ci=ci)
    assert checkout.ran() == ["a", "ab", "c"]
    assert ("long-seeds" in checkout.ran("suites")) == bool(ci)


def test_rest_keeps_no_pass(checkout):
    checkout.run("sources", "y.fails")
    checkout.run("--rest")
    assert checkout.ran() == ["x", "y"]


@pytest.mark.parametrize("signal", ["TERM", "KILL"])
def test_failed_also_runs_the_suites_that_a_stopped_run_never_started(checkout, signal):
    checkout.write("simulator.sh", f"rm simulator.sh; kill -{signal} $PPID; sleep 600")
    checkout.run("modules simulator traces")
    assert checkout.ran("suites") == ["modules", "simulator"]
    checkout.run("--failed")
    assert checkout.ran("suites") == ["simulator", "traces"]
    assert "nothing to repeat" in checkout.run("--failed")


def test_failed_runs_all_tests_of_a_passed_suite_that_a_stopped_run_was_to_repeat(checkout):
    checkout.run("long-upgrade")
    checkout.write("modules.sh", "rm modules.sh; kill $PPID; sleep 600")
    checkout.run("modules long-upgrade")
    checkout.run("--failed")
    assert checkout.ran() == ["a", "ab", "c"]


@pytest.mark.parametrize(
    ("line", "calls"),
    [
        ("build-kubernetes control-plane long-controllers", []),
        ("modules installed", []),
        ("lint operator", ["cluster", "down"]),
        ("--rest", ["cluster", "down"]),
    ],
)
def test_run_takes_down_the_machines_cluster_only_after_a_suite_has_replaced_it(checkout, line, calls):
    checkout.write("modules.sh", "kill $PPID; sleep 600")
    checkout.run(line)
    assert checkout.ran("cluster") == calls


def test_second_run_of_junit_goes_on_with_the_methods_and_classes_that_have_not_passed(checkout, root):
    libraries = root / "core/target/test-classpath"
    if not libraries.exists() or "JAVA_HOME" not in os.environ:
        pytest.skip("JUnit is missing; set JAVA_HOME, and run ./fusebox test build-java")
    jars = libraries.read_text().strip().split(":")
    classpath = ":".join(jar for jar in jars if re.search("/org/(junit|opentest4j|apiguardian|jspecify)/", jar))
    checkout.write("module/target/test-classpath", classpath)
    checkout.write("CasesTest.java", JAVA_CASES)
    javac = [f"{os.environ['JAVA_HOME']}/bin/javac", "-proc:none", "-cp", classpath, "-d", "module/target/test-classes"]
    subprocess.run([*javac, "CasesTest.java"], cwd=checkout.folder, check=True, timeout=600)

    checkout.run("long-modules", "s1.fails", "end.fails")
    assert checkout.run("--failed") == "6 passed, 0 failed"
    assert sorted(checkout.ran()) == ["before", "end", "s1", "s2"]
    assert checkout.run("--release").endswith(" 0 failed")
    assert sorted(checkout.ran()) == ["a", "ab", "c"]
