"""Runs the suites of --quick and then those of --rest, and prints 'N passed, N failed' last.

A suite whose needs this machine does not meet is skipped by name. With CI=true in the environment, it fails instead.
Logs and JUnit reports stay in target/test-reports. The suites on the embedded cluster take down a cluster that is up.
"""

import argparse
import os
import signal
import subprocess
import sys
import textwrap
from pathlib import Path
from typing import NoReturn

import seed
import suites
import tiers
from runner import Runner, Suite

ROOT = Path(__file__).resolve().parents[2]
REPORTS = ROOT / "target/test-reports"
IN_CI = os.environ.get("CI") == "true"


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(2, f"{self.prog}: {message}; see {self.prog} --help\n")


def read_options() -> argparse.Namespace:
    parser = Parser(prog="./fusebox test", description=__doc__, allow_abbrev=False)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=f"run only these: {', '.join(suites.BY_NAME)}")
    mode = parser.add_mutually_exclusive_group().add_argument
    mode("--quick", action="store_true", help="run the unit tests, simulations and agents on loopback; needs no root")
    mode("--rest", action="store_true", help="run what --quick leaves out of CI: linters, browser and Kubernetes")
    mode(
        "--release",
        action="store_true",
        help="run a draw of the long tests, without those that have passed on this code; takes hours",
    )
    mode("--failed", action="store_true", help="run the tests that failed, and the suites that a run left undone")
    draw = parser.add_mutually_exclusive_group().add_argument
    draw("--seed", type=int, metavar="N", help="repeat the draw of long tests for which a run has printed this seed")
    draw("--full", action="store_true", help="run all tests of the long suites instead of a draw; takes many hours")
    parser.add_argument("--list", action="store_true", help="print the chosen suites with their needs, and run none")
    parser.add_argument("--install", action="store_true", help="install missing Debian packages, as root")
    options = parser.parse_intermixed_args()
    for name in options.names:
        if name not in suites.BY_NAME:
            parser.error(f"there is no suite '{name}'")
        if flag := refusing_flag(options, suites.BY_NAME[name]):
            parser.error(f"the suite '{name}' is no part of {flag}")
    if (options.full or options.seed is not None) and not (options.release or options.failed or options.names):
        parser.error("--seed and --full need --release, --failed or the name of a suite")
    return options


def refusing_flag(options: argparse.Namespace, suite: Suite) -> str:
    """Beside a name, --quick allows each suite of CI that needs no root."""
    if options.quick and (suite.name in tiers.names(tiers.RELEASE) or "root" in suite.needs):
        return "--quick"
    if (options.rest or options.release) and suite.name not in tiers.names(stages(options)):
        return "--rest" if options.rest else "--release"
    return ""


def stages(options: argparse.Namespace) -> list[tiers.Stage]:
    tier = tiers.QUICK * options.quick + tiers.REST * options.rest + tiers.RELEASE * options.release
    return list(tier or tiers.QUICK + tiers.REST + tiers.RELEASE * options.failed)


def unmet(needs: set[str]) -> set[str]:
    done = subprocess.run(
        [ROOT / "tools/test/missing", *sorted(needs)], stdout=subprocess.PIPE, text=True, timeout=3600
    )
    if done.returncode != 0:
        sys.exit(done.returncode)
    return set(done.stdout.split())


def use_race_detector(runner: Runner, options: argparse.Namespace) -> None:
    """The suites of go test read the variable."""
    if options.quick and not IN_CI:
        runner.total.skipped.append("Go's race detector: --quick uses it only with CI=true")
    elif unmet({"gcc", "libc6-dev"}):
        runner.total.skipped.append("Go's race detector: it needs gcc, libc6-dev")
    else:
        os.environ["FUSEBOX_GO_TEST_FLAG"] = "-race"


def resumes(options: argparse.Namespace) -> bool:
    """Whether passes of earlier runs count. They never do in CI."""
    is_plain = not (options.names or options.full) and options.seed is None
    return not IN_CI and bool(options.failed or (options.release and is_plain))


def set_seed(chosen: list[Suite], options: argparse.Namespace) -> list[str]:
    """The long suites read the variable. Returns the remark that names the seed, if there is one."""
    os.environ.pop(seed.VARIABLE, None)
    if options.full or not any(suite.name.startswith("long-") for suite in chosen):
        return []
    number = os.environ[seed.VARIABLE] = str(seed.choose(REPORTS, options.seed))
    remark = f"The long tests are drawn with the seed {number}. To repeat that draw, add --seed {number}."
    print(remark, flush=True)
    return [remark]


def run(runner: Runner, chosen: list[Suite], options: argparse.Namespace) -> None:
    if options.release and resumes(options):
        chosen = runner.not_yet_passed(chosen)
        if not any(suite.has_tests for suite in chosen):
            return
    in_turn = bool(options.names or options.failed)
    # A person who names a suite, or tests a release, must not take a skip for a pass.
    must_run = in_turn or options.release or IN_CI
    able = runner.able(chosen, unmet({need for suite in chosen for need in suite.needs}), must_run)
    by_name = {suite.name: suite for suite in able}
    if by_name.keys() & {"plugin", "fusebox-run", "traces"}:
        use_race_detector(runner, options)
    if "build-extras" in by_name and by_name.keys() & {"images", "end-to-end", "installed", "workloads"}:
        by_name["build-extras"] = suites.EXTRAS_WITH_IMAGES
    if in_turn:
        runner.announce(able)
        runner.run(list(by_name.values()))
    elif not runner.total.failed:
        runner.announce(able)
        tiers.run(runner, stages(options), by_name, tiers.usable_cores())
    if runner.has_replaced_cluster:
        down = subprocess.run([ROOT / "fusebox", "cluster", "down"], stdout=subprocess.DEVNULL, timeout=600)
        runner.total.failed += ["./fusebox cluster down: the reason is above"] if down.returncode else []
    if not able and not runner.total.failed:
        runner.total.failed.append("no suite can run on this machine")


def left_out() -> list[str]:
    return [
        *textwrap.wrap(f"--quick has left out: {', '.join(tiers.names(tiers.REST))}.", 100, break_on_hyphens=False),
        "To run those, as root on Debian: ./fusebox test --rest --install",
        "For the long tests, which take hours: ./fusebox test --release --install",
    ]


def main() -> int:
    options = read_options()
    runner = Runner(ROOT, REPORTS, resumes=resumes(options))
    chosen = [suites.BY_NAME[name] for name in options.names or tiers.names(stages(options))]
    if options.failed and not (chosen := runner.failed_parts(chosen)):
        print("target/test-reports records no failure and no undone suite, so there is nothing to repeat.")
    elif options.list:
        print("\n".join(f"{suite.name:22} {' '.join(sorted(suite.needs))}" for suite in chosen))
    else:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, lambda *_: runner.stop())
        remarks = set_seed(chosen, options)
        run(runner, chosen, options)
        if options.release and not options.names and not runner.total.failed:
            seed.forget(REPORTS)
        print(runner.total.summary(left_out() if options.quick and not options.names else remarks))
    return 1 if runner.total.failed else 0


if __name__ == "__main__":
    sys.exit(main())
