#!/usr/bin/env -S python3 -B
"""Tests the launcher: it installs nothing unasked, it finds each measurement, and no failure gets lost in its counts. Last line: "N passed, N failed"."""

import contextlib
import io
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "testing/cluster"))

import cluster
from embedded import prerequisites
from embedded.failure import Failure


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)


class InstallTest(InFolder):
    """A bare host: the user is root, and apt-get records its arguments and installs nothing."""

    def setUp(self):
        super().setUp()
        for name in ("date", "dirname", "env"):
            (self.folder / name).symlink_to(shutil.which(name))
        self.calls = self.folder / "calls"
        for name, body in {"id": "echo 0", "apt-get": f'echo "$*" >>{self.calls}; [ "$1" = update ]'}.items():
            (self.folder / name).write_text(f"#!/bin/sh\n{body}\n")
            (self.folder / name).chmod(0o755)

    def fusebox(self, *words):
        return subprocess.run(
            [ROOT / "fusebox", *words], env={"PATH": str(self.folder)}, capture_output=True, text=True, timeout=60
        )

    def test_all_missing_tools_are_named_in_one_line(self):
        done = self.fusebox("test", "--quick")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, r"\A.*maven iproute2 nftables python3 python3-venv shellcheck.*--install.*\n\Z")
        self.assertFalse(self.calls.exists())

    def test_install_is_accepted_in_any_place(self):
        for words in (
            ["--install", "test", "--quick"],
            ["test", "--install", "--quick"],
            ["test", "--quick", "--install"],
        ):
            self.fusebox(*words)
            self.assertRegex(self.calls.read_text(), r"\Aupdate.*\ninstall .* maven .* shellcheck\n\Z")
            self.calls.unlink()

    def test_the_cluster_installs_nothing_unasked(self):
        with (
            mock.patch.dict("os.environ", PATH=str(self.folder), FUSEBOX_INSTALL=""),
            self.assertRaisesRegex(Failure, "npm.*--install"),
        ):
            prerequisites.npm()
        self.assertFalse(self.calls.exists())


class MeasureTest(InFolder):
    """A copy of the launcher, in which each measurement prints how it was called and ends with code 3."""

    PROGRAMS = {name: f"{name}/run" for name in ("calm", "cost", "hang", "mesh", "monitoring", "swarm", "training")}
    PROGRAMS |= {"flood": "cost/flood", "life": "calm/run life"}

    def setUp(self) -> None:
        super().setUp()
        for file in ("fusebox", "tools/launch/measure"):
            (self.folder / file).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / file, self.folder / file)
        for program in (command.split()[0] for command in self.PROGRAMS.values()):
            stub = self.folder / "testing" / program
            stub.parent.mkdir(parents=True, exist_ok=True)
            stub.write_text(f'#!/bin/sh\nprintf "%s\\n" {program} "$@"\nexit 3\n')
            stub.chmod((ROOT / "testing" / program).stat().st_mode)

    def measure(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.folder / "fusebox", "measure", *words], capture_output=True, text=True, timeout=60)

    def test_help_lists_each_name_with_a_phrase(self) -> None:
        done = self.measure("--help")
        self.assertEqual(done.returncode, 0)
        self.assertCountEqual(re.findall(r"^  (\w+) +\w", done.stdout, re.MULTILINE), self.PROGRAMS)

    def test_each_name_runs_its_program_with_the_options(self) -> None:
        for name, command in self.PROGRAMS.items():
            done = self.measure(name, "--logs", "two words")
            self.assertEqual(
                (done.stdout.splitlines(), done.returncode), ([*command.split(), "--logs", "two words"], 3)
            )

    def test_an_unknown_name_is_one_line(self) -> None:
        done = self.measure("speed")
        self.assertEqual(
            (done.stderr, done.returncode),
            ("./fusebox measure: unknown measurement 'speed'; see ./fusebox measure --help\n", 2),
        )

    def test_no_name_is_an_error_with_the_list(self) -> None:
        done = self.measure()
        self.assertEqual((done.stdout, done.stderr, done.returncode), ("", self.measure("--help").stdout, 2))


class MeasurementHelpersTest(unittest.TestCase):
    def test_a_table_is_markdown(self) -> None:
        with contextlib.redirect_stdout(io.StringIO()) as out:
            cluster.header("what", "runs")
            cluster.row("a|b", 3)
        self.assertEqual(out.getvalue(), "| what | runs |\n|---|---|\n| a\\|b | 3 |\n")

    def test_a_wait_returns_what_it_found(self) -> None:
        self.assertEqual(cluster.until("a pod", lambda: "pod-1", 60), "pod-1")

    def test_a_wait_that_times_out_ends_the_measurement_with_one_line(self) -> None:
        with self.assertRaisesRegex(SystemExit, r"\Ameasure: waited 0 s for a pod; it is Pending\Z"):
            cluster.run("measure", lambda: cluster.until("a pod", lambda: None, 0, lambda: "it is Pending"))


class CountsTest(InFolder):
    def summary(self, steps):
        script = f'set -eu; . "$1/progress.sh"; . "$1/counts.sh"; root=$2 scratch=$2; {steps}; summary'
        done = subprocess.run(
            ["sh", "-c", script, "sh", ROOT / "tools/launch", self.folder], capture_output=True, text=True, timeout=60
        )
        return done.stdout.splitlines()[-1], done.returncode

    def test_parallel_steps_add_up(self):
        steps = "a() { script echo 2 passed, 0 failed; }; b() { script echo 3 passed, 0 failed; }; in_parallel a b"
        self.assertEqual(self.summary(steps), ("5 passed, 0 failed", 0))

    def test_steps_that_end_early_are_failures(self):
        self.assertEqual(self.summary("a() { exit 3; }; in_parallel a a"), ("0 passed, 2 failed", 1))

    def test_a_script_without_counts_is_a_failure(self):
        self.assertEqual(self.summary("script true"), ("0 passed, 1 failed", 1))

    def test_a_broken_build_is_a_failure(self):
        self.assertEqual(self.summary("junit build false"), ("0 passed, 1 failed", 1))

    def test_failures_count_when_the_build_passes_and_old_reports_do_not(self):
        reports = self.folder / "target/surefire-reports"
        reports.mkdir(parents=True)
        for name in ("old", "new"):
            (reports / f"TEST-{name}.xml").write_text(
                '<?xml?>\n<testsuite name="a" tests="9" errors="1" skipped="3" failures="1">\n</testsuite>'
            )
        self.assertEqual(
            self.summary(f"junit build touch -d tomorrow {reports}/TEST-new.xml"), ("4 passed, 2 failed", 1)
        )


result = unittest.main(exit=False).result
failed = len(result.failures) + len(result.errors)
print(f"{result.testsRun - failed} passed, {failed} failed")
sys.exit(failed > 0)
