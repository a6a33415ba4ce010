"""Runs the linters and the tests without the tag `long`, cheap ones first, and prints 'N passed, N failed' last.

A suite whose needs this machine does not meet is skipped by name. With CI=true in the environment, it fails instead.
Logs and JUnit reports stay in target/test-reports. The suites on the embedded cluster take down a cluster that is up.
"""

import argparse
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import NoReturn

import suites
from runner import Runner, Suite

ROOT = Path(__file__).resolve().parents[2]


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(2, f"{self.prog}: {message}; see {self.prog} --help\n")


def read_options() -> argparse.Namespace:
    parser = Parser(prog="./fusebox test", description=__doc__, allow_abbrev=False)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=f"run only these: {', '.join(suites.BY_NAME)}")
    mode = parser.add_mutually_exclusive_group().add_argument
    mode("--quick", action="store_true", help="run the suites that need no root")
    mode("--release", action="store_true", help="run the suites long-*, which take hours")
    mode("--failed", action="store_true", help="repeat the tests that failed when their suite last ran")
    parser.add_argument("--list", action="store_true", help="print the chosen suites with their needs, and run none")
    parser.add_argument("--install", action="store_true", help="install missing Debian packages, as root")
    options = parser.parse_intermixed_args()
    for name in options.names:
        if name not in suites.BY_NAME:
            parser.error(f"there is no suite '{name}'")
        if (options.quick or options.release) and suites.BY_NAME[name] not in candidates(options):
            parser.error(f"the suite '{name}' is no part of {'--quick' if options.quick else '--release'}")
    return options


def candidates(options: argparse.Namespace) -> list[Suite]:
    if options.quick:
        return [suite for suite in suites.SHORT if "root" not in suite.needs]
    return suites.LONG if options.release else suites.SHORT + suites.LONG * options.failed


def unmet_needs(chosen: list[Suite]) -> set[str]:
    needs = sorted({need for suite in chosen for need in suite.needs})
    done = subprocess.run([ROOT / "tools/test/missing", *needs], stdout=subprocess.PIPE, text=True, timeout=3600)
    if done.returncode != 0:
        sys.exit(done.returncode)
    return set(done.stdout.split())


def run(runner: Runner, chosen: list[Suite], options: argparse.Namespace) -> None:
    # A person who names a suite, or tests a release, must not take a skip for a pass.
    in_turn = bool(options.names or options.release or options.failed)
    able = runner.able(chosen, unmet_needs(chosen), must_run=in_turn or os.environ.get("CI") == "true")
    by_name = {suite.name: suite for suite in able}
    if "modules" in by_name and by_name.keys() & {"images", "end-to-end", "installed"} and not options.failed:
        by_name["modules"] = suites.modules(with_images=True)
    if in_turn:
        runner.run(list(by_name.values()))
    elif not runner.total.failed:
        suites.run_in_stages(runner, by_name)
    if any(suite.needs >= suites.CLUSTER and suite.name in runner.outcomes for suite in able):
        down = subprocess.run([ROOT / "fusebox", "cluster", "down"], stdout=subprocess.DEVNULL, timeout=600)
        runner.total.failed += ["./fusebox cluster down: the reason is above"] if down.returncode else []
    if not able and not runner.total.failed:
        runner.total.failed.append("no suite can run on this machine")


def main() -> int:
    options = read_options()
    runner = Runner(ROOT, ROOT / "target/test-reports")
    chosen = [suites.BY_NAME[name] for name in options.names] or candidates(options)
    if options.failed and not (chosen := runner.failed_parts(chosen)):
        print("target/test-reports records no failure, so there is nothing to repeat.")
    elif options.list:
        print("\n".join(f"{suite.name:22} {' '.join(sorted(suite.needs))}" for suite in chosen))
    else:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, lambda *_: runner.stop())
        run(runner, chosen, options)
        print(runner.total.summary())
    return 1 if runner.total.failed else 0


if __name__ == "__main__":
    sys.exit(main())
